package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {

    private static final UUID PROCESS = new UUID(1, 1);

    private final FailureDetector watch = new FailureDetector(1_000, 100, 0);

    private void looksUntil(long fromMs, long untilMs) {
        for (long now = fromMs; now <= untilMs; now += 100) {
            assertThat(watch.silent(now)).isEmpty();
        }
    }

    @Test
    void onlyANodeWithVeryManyReplicasWaitsLonger() {
        assertThat(FailureDetector.timeoutMs(1_000, 0)).isEqualTo(1_000);
        assertThat(FailureDetector.timeoutMs(1_000, 20_000)).isEqualTo(1_000);
        FailureDetector detector = new FailureDetector(1_000, 10_000, 0);
        detector.setTimeout(FailureDetector.timeoutMs(1_000, 100_000));
        detector.heard(2, new UUID(1, 1), 0);
        assertThat(detector.silent(5_000)).isEmpty();
        assertThat(detector.silent(5_001)).containsExactly(2);
    }

    @Test
    void aNodeThatIsSilentForTooLongIsGone() {
        watch.heard(2, PROCESS, 0);
        looksUntil(100, 1_000);
        assertThat(watch.silent(1_100)).containsExactly(2);
        assertThat(watch.isAlive(2)).isFalse();
    }

    @Test
    void aNodeWhoseMessagesAreReadLives() {
        watch.heard(2, PROCESS, 0);
        looksUntil(100, 900);
        watch.read(2, 900);
        looksUntil(1_000, 1_900);
        assertThat(watch.silent(2_000)).containsExactly(2);
        watch.read(2, 2_000);
        assertThat(watch.isAlive(2)).isFalse();
    }

    @Test
    void aNodeThatWasPausedSuspectsNoOther() {
        watch.heard(2, PROCESS, 0);
        looksUntil(100, 500);
        assertThat(watch.silent(5_000)).isEmpty();
        assertThat(watch.isAlive(2)).isTrue();
    }

    @Test
    void anotherProcessOfANodeIsNoticed() {
        assertThat(watch.heard(2, PROCESS, 0)).isFalse();
        assertThat(watch.heard(2, PROCESS, 100)).isFalse();
        assertThat(watch.heard(2, new UUID(1, 2), 200)).isTrue();
    }

    @Test
    void aDistantNodeMayBeSilentForLonger() {
        watch.setRoundTrip(2, 150);
        watch.heard(2, PROCESS, 0);
        watch.heard(3, PROCESS, 0);
        looksUntil(100, 1_000);
        assertThat(watch.silent(1_100)).containsExactly(3);
        looksUntil(1_200, 1_900);
        assertThat(watch.silent(2_000)).containsExactly(2);
    }
}
