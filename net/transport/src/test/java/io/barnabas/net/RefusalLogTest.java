package io.barnabas.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;
import org.slf4j.helpers.NOPLogger;

class RefusalLogTest {

    private static final String KIND = "unreadable requests";
    private static final String HOST = "10.0.0.7";

    private final RefusalLog log = new RefusalLog(NOPLogger.NOP_LOGGER, Level.WARN);

    @Test
    void theFirstIsNewsAndTheOthersAreOneLineAMinuteLater() {
        assertThat(log.isNews(KIND, HOST, 0)).isTrue();
        for (int i = 0; i < 499; i++) {
            assertThat(log.isNews(KIND, HOST, i)).isFalse();
        }
        assertThat(log.report(RefusalLog.MINUTE_MS - 1)).isEmpty();
        assertThat(log.report(RefusalLog.MINUTE_MS))
                .containsExactly("... and 499 similar messages from 10.0.0.7 in the last minute: unreadable requests");
    }

    @Test
    void repeatedRefusalsAreOnlyCounted() {
        log.isNews(KIND, HOST, 0);
        log.isNews(KIND, HOST, 1);
        log.report(RefusalLog.MINUTE_MS);

        assertThat(log.isNews(KIND, HOST, RefusalLog.MINUTE_MS + 1)).isFalse();
        assertThat(log.report(2 * RefusalLog.MINUTE_MS)).hasSize(1);
    }

    @Test
    void aRefusalAfterAQuietMinuteIsLoggedAgain() {
        log.isNews(KIND, HOST, 0);
        assertThat(log.report(RefusalLog.MINUTE_MS)).isEmpty();

        assertThat(log.isNews(KIND, HOST, RefusalLog.MINUTE_MS)).isTrue();
    }

    @Test
    void kindsAndHostsAreToldApart() {
        assertThat(log.isNews(KIND, HOST, 0)).isTrue();
        assertThat(log.isNews(KIND, "10.0.0.8", 0)).isTrue();
        assertThat(log.isNews("other", HOST, 0)).isTrue();
    }

    @Test
    void wordsThatVaryAreOneKindAndTheCountHasTheLatest() {
        assertThat(log.isNews(KIND, "no rule for anna", HOST, 0)).isTrue();
        assertThat(log.isNews(KIND, "no rule for bert", HOST, 0)).isFalse();
        assertThat(log.isNews(KIND, "no rule for cleo", HOST, 0)).isFalse();
        assertThat(log.report(RefusalLog.MINUTE_MS))
                .containsExactly("... and 2 similar messages from 10.0.0.7 in the last minute: no rule for cleo");
    }

    @Test
    void manyHostsShareOneCount() {
        int told = 0;
        for (int host = 0; host < 100_000; host++) {
            told += log.isNews(KIND, "host " + host, 0) ? 1 : 0;
        }
        assertThat(told).isEqualTo(RefusalLog.MOST_SOURCES + 1);
        assertThat(log.report(RefusalLog.MINUTE_MS)).singleElement().asString().contains("other hosts");
    }
}
