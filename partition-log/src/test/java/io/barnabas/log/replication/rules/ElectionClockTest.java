package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionClockTest {

    private static final long TICK_MS = 25;

    private long nowNs = -5;
    private final ElectionClock clock = new ElectionClock(nowNs);

    /** Lets real time pass, with so many steps before each tick; returns the milliseconds that pass by the clock. */
    private long pass(long realMs, int stepsPerTick) {
        long before = clock.at(nowNs);
        for (long ms = 0; ms < realMs; ms += TICK_MS) {
            for (int step = 0; step < stepsPerTick; step++) {
                clock.step();
            }
            nowNs += TimeUnit.MILLISECONDS.toNanos(TICK_MS);
            clock.at(nowNs);
        }
        return TimeUnit.NANOSECONDS.toMillis(clock.at(nowNs) - before);
    }

    @Test
    void aFewElectionsDoNotSlowIt() {
        assertThat(pass(TICK_MS, 400)).isEqualTo(TICK_MS);
        assertThat(pass(10_000, 10)).isEqualTo(10_000);
    }

    @Test
    void itNearlyStopsDuringManyElectionsAndRunsAgainSoonAfter() {
        assertThat(pass(10_000, 1_000)).isEqualTo(100);

        assertThat(pass(1_000, 0)).isBetween(500L, 600L);
        assertThat(pass(1_000, 0)).isEqualTo(1_000);
    }

    @Test
    void aLongRoundFullOfElectionsDoesNotCount() {
        for (int step = 0; step < 30_000; step++) {
            clock.step();
        }

        assertThat(clock.at(nowNs + TimeUnit.SECONDS.toNanos(5))).isLessThan(TimeUnit.MILLISECONDS.toNanos(100));
    }

    @Test
    void itNeverGoesBack() {
        long later = clock.at(nowNs + 1_000);

        assertThat(clock.at(nowNs)).isEqualTo(later).isPositive();
    }
}
