package io.barnabas.net.broker.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.TimeOfDay;
import io.barnabas.net.admin.field.Tags;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClockTest {

    private static final long HOUR_MS = 3_600_000;

    private final ClusterClock clock = new ClusterClock();

    @ParameterizedTest
    @ValueSource(longs = {30 * HOUR_MS, -30 * HOUR_MS})
    void loginsAndExpiryFollowTheMajority(long aheadMs) {
        clock.resize(3, 3);
        answer(2, aheadMs);
        answer(3, aheadMs);

        assertAhead(clock::loginMs, aheadMs);
        assertAhead(clock::expiryMs, aheadMs);
    }

    @Test
    void withoutAMajorityLoginsUseTheOwnClockAndNothingExpires() {
        clock.resize(2, 2);
        answer(2, 30 * HOUR_MS);

        assertAhead(clock::loginMs, 0);
        assertThat(clock.expiryMs()).isEqualTo(TimeOfDay.UNKNOWN);
    }

    private void answer(int node, long aheadMs) {
        long sentMs = ClusterClock.elapsedMs();
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        Tags.CLOCK.put(response, System.currentTimeMillis() + aheadMs);
        clock.answered(node, response, sentMs);
    }

    private static void assertAhead(LongSupplier time, long aheadMs) {
        assertThat(time.getAsLong() - System.currentTimeMillis()).isBetween(aheadMs - 60_000, aheadMs + 60_000);
    }
}
