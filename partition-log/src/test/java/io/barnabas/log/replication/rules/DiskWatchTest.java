package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DiskWatchTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final DiskWatch watch = new DiskWatch();

    @Test
    void aDiskThatOthersOvertakeForLongStandsStillUntilItWrites() {
        assertThat(watch.standsStill(5, 9, 0, 0)).isFalse();
        assertThat(watch.standsStill(5, 9, 0, 3 * SECOND)).isFalse();
        assertThat(watch.standsStill(5, 9, 0, 3 * SECOND + 1)).isTrue();
        assertThat(watch.standsStill()).isTrue();
        watch.moves();
        assertThat(watch.standsStill()).isFalse();
    }

    @Test
    void neitherASlowDiskNorAnIdleOneStandsStill() {
        for (int i = 0; i < 10; i++) {
            assertThat(watch.standsStill(i, 100, 0, 2 * i * SECOND)).isFalse();
        }
        assertThat(watch.standsStill(100, 100, 0, 30 * SECOND)).isFalse();
        assertThat(watch.standsStill(100, 100, 0, 90 * SECOND)).isFalse();
    }

    @Test
    void aLogWaitsInAQueueThatMovesQuicklyUntilThatStops() {
        for (int second = 0; second <= 10; second++) {
            assertThat(watch.standsStill(5, 9, 1_000 * second, second * SECOND)).isFalse();
        }
        assertThat(watch.standsStill(5, 9, 10_000, 13 * SECOND)).isFalse();
        assertThat(watch.standsStill(5, 9, 10_000, 13 * SECOND + 1)).isTrue();
    }

    @Test
    void aQueueThatMovesSlowlyExcusesNoWait() {
        for (int second = 0; second <= 3; second++) {
            assertThat(watch.standsStill(5, 9, 5_000 + 100 * second, second * SECOND))
                    .isFalse();
        }
        assertThat(watch.standsStill(5, 9, 5_400, 4 * SECOND)).isTrue();
    }
}
