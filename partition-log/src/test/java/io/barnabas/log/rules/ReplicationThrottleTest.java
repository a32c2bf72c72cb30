package io.barnabas.log.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.ThrottledReplicas.Limit;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicationThrottleTest {

    private static final UUID LISTED = new UUID(0, 1);
    private static final int FRAME = 1 << 20;
    private static final long TENTH_NS = 100_000_000;

    private final ReplicationThrottle throttle = new ReplicationThrottle();

    private void limit(long leader, long follower) {
        throttle.configure(new ThrottledReplicas(
                new Limit(leader, Set.of(LISTED)), Map.of(2, new Limit(follower, Set.of(LISTED)))));
    }

    @ParameterizedTest
    @CsvSource({"1000, 9000, 10", "9000, 1000, 10", "1000, 9000, 7000", "9000, 1000, 7000"})
    void theLowerRateHoldsForBatchesOfAnySize(long leader, long follower, int batch) {
        limit(leader, follower);
        int sent = 0;
        for (long now = 0; now <= 1_000 * TENTH_NS; now += TENTH_NS) {
            while (throttle.allowed(LISTED, 2, FRAME, now) > 0) {
                throttle.sent(LISTED, 2, batch, now);
                sent += batch;
            }
        }
        assertThat(sent).isBetween(100_000, 100_000 + batch);
    }

    @Test
    void followersShareTheLeadersRateAndOtherPartitionsAreFree() {
        limit(1_000, 1_000_000);
        throttle.sent(LISTED, 2, FRAME, 0);

        assertThat(throttle.allowed(LISTED, 3, FRAME, TENTH_NS)).isZero();
        assertThat(throttle.allowed(new UUID(0, 2), 2, FRAME, TENTH_NS)).isEqualTo(FRAME);
    }

    @Test
    void aRaisedRatePaysOldDebtsAndIdleTimeIsNotSavedUp() {
        limit(1, 1);
        throttle.sent(LISTED, 2, 1_000, 0);
        limit(40_000, 40_000);

        assertThat(throttle.allowed(LISTED, 2, FRAME, TENTH_NS)).isEqualTo(3_000);
        assertThat(throttle.allowed(LISTED, 2, FRAME, 1_000 * TENTH_NS)).isEqualTo(10_000);
    }
}
