package io.barnabas.net.clock.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.clock.rules.NodeClocks.Reading;
import io.barnabas.seeds.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NodeClocksTest {

    private static final long T = 1_800_000_000_000L;
    private static final long HOUR = 3_600_000;

    private final NodeClocks clocks = new NodeClocks();

    private static Reading reading(long timeMs) {
        return new Reading(timeMs, timeMs);
    }

    @Test
    void aMinorityOfWrongClocksHasNoEffect() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        for (int run = 0; run < 1_000; run++) {
            long[] errors = new long[random.nextInt(3, 9)];
            for (int wrong = 0; wrong < (errors.length - 1) / 2; wrong++) {
                errors[random.nextInt(errors.length)] =
                        random.nextLong(1_000, 100 * HOUR) * (random.nextBoolean() ? 1 : -1);
            }
            NodeClocks seen = new NodeClocks();
            for (int node = 1; node < errors.length; node++) {
                seen.add(node, reading(T + errors[node] + random.nextInt(20)), 0, 20);
            }

            ClusterTime time = seen.time(reading(T + errors[0] + 5_000), 5_000);

            assertThat(time.earliestMs()).isBetween(T + 4_980, T + 5_000);
            assertThat(time.latestMs()).isBetween(time.earliestMs(), T + 5_000);
        }
    }

    @Test
    void twoClocksThatDisagreeMakeNothingEarly() {
        clocks.add(2, reading(T), 0, 0);
        assertThat(clocks.time(reading(T + HOUR), 0)).isEqualTo(new ClusterTime(T, T + HOUR, HOUR));
        assertThat(clocks.time(reading(T - HOUR), 0)).isEqualTo(new ClusterTime(T - HOUR, T, HOUR));
    }

    @Test
    void aJumpOfAllClocksIsNotTrustedAtOnce() {
        Reading jumped = new Reading(T + HOUR, T);
        clocks.add(2, jumped, 0, 0);
        clocks.add(3, jumped, 0, 0);
        assertThat(clocks.time(jumped, 0)).isEqualTo(new ClusterTime(T, T + HOUR, 0));
    }

    @Test
    void aCorrectionSetsAnEstimateBackButASlowAnswerDoesNot() {
        clocks.add(2, reading(T), 0, 0);
        clocks.add(2, reading(T + 100), 100, 900);
        assertThat(clocks.systemMsOf(2, 0, 900)).isEqualTo(T + 900);
        clocks.add(2, reading(T - HOUR), 900, 900);
        assertThat(clocks.systemMsOf(2, 0, 900)).isEqualTo(T - HOUR);
    }

    @Test
    void aSilentNodeCountsForALimitedTime() {
        long age = NodeClocks.MAX_AGE_MS;
        clocks.add(2, reading(T - HOUR), 0, 0);
        clocks.expire(age);
        assertThat(clocks.time(reading(T), age).isDisputed()).isTrue();
        clocks.expire(age + 1);
        assertThat(clocks.time(reading(T), age + 1).isDisputed()).isFalse();
    }

    @Test
    void theClockFollowsAJumpBackAtOnceAndAJumpForwardOnlyWhenItLasts() {
        SteadyClock clock = new SteadyClock();
        assertThat(clock.nowMs(T, 0)).isEqualTo(T);
        assertThat(clock.nowMs(T + 10 - HOUR, 10)).isEqualTo(T + 10 - HOUR);
        assertThat(clock.nowMs(T + 20, 20)).isEqualTo(T + 20);
        assertThat(clock.nowMs(T + 30 + HOUR, 30)).isEqualTo(T + 30);
        long later = 30 + SteadyClock.DISTRUST_MS;
        assertThat(clock.nowMs(T + later - 1 + HOUR, later - 1)).isEqualTo(T + later - 1);
        assertThat(clock.nowMs(T + later + HOUR, later)).isEqualTo(T + later + HOUR);
    }
}
