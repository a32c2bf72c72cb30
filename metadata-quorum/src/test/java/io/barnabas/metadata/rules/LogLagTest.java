package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.NodeInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The leader commits one entry each millisecond, so an index is also a time. */
class LogLagTest {

    private static final long TIMEOUT = 3_000;
    private static final NodeInfo LIVE = node(false);
    private static final NodeInfo FENCED = node(true);

    private final LogLag lag = new LogLag(TIMEOUT);
    private long term = 1;
    private long now = 100_000;

    private static NodeInfo node(boolean fenced) {
        return new NodeInfo(
                1, new UUID(0, 1), 1, List.of(), "h:1", "h:2", Optional.empty(), new UUID(0, 0), !fenced, fenced);
    }

    private void pass(long ms, long behindMs) {
        for (long end = now + ms; now < end; ) {
            now += 100;
            lag.observe(term, now, Map.of(1, now - behindMs), now);
        }
    }

    @Test
    void aNodeLosesItsDutiesAtThreeTimeoutsAndGetsThemBackAtOne() {
        pass(20_000, 3 * TIMEOUT);
        assertThat(lag.refuses(LIVE, now)).isFalse();
        pass(100, 3 * TIMEOUT + 1);
        assertThat(lag.refuses(LIVE, now)).isTrue();
        pass(100, TIMEOUT + 1);
        assertThat(lag.refuses(FENCED, now)).isTrue();
        pass(100, TIMEOUT);
        assertThat(lag.refuses(FENCED, now)).isFalse();
    }

    @Test
    void aNewLeaderNeitherFencesNorUnfencesBeforeItKnows() {
        assertThat(lag.refuses(LIVE, now)).isFalse();
        assertThat(lag.refuses(FENCED, now)).isTrue();
        pass(20_000, 0);
        term++;
        pass(TIMEOUT, 50_000);
        assertThat(lag.refuses(LIVE, now)).isFalse();
        assertThat(lag.refuses(FENCED, now)).isTrue();
        pass(100, 0);
        assertThat(lag.refuses(FENCED, now)).isFalse();
    }

    @Test
    void aFencedNodeOutsideTheConfigurationWaitsForTheLogWhileItSendsHeartbeats() {
        lag.observe(term, now, Map.of(), now);
        assertThat(lag.refuses(LIVE, now)).isFalse();
        assertThat(lag.isWaiting(1)).isFalse();
        assertThat(lag.refuses(FENCED, now)).isTrue();
        assertThat(lag.isWaiting(1)).isTrue();
        pass(TIMEOUT + 100, 0);
        assertThat(lag.isWaiting(1)).isFalse();
    }
}
