package io.barnabas.net.broker.clock.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.clock.rules.ClusterTime.State;
import io.barnabas.net.broker.clock.rules.NodeClocks.Reading;
import io.barnabas.seeds.Seeds;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeClocksTest {

    private static final long T = 1_800_000_000_000L;
    private static final long HOUR = 3_600_000;

    private final NodeClocks clocks = new NodeClocks();

    private static Reading reading(long timeMs) {
        return new Reading(timeMs, OptionalLong.empty());
    }

    private static ClusterTime known(long timeMs) {
        return new ClusterTime(timeMs, timeMs, State.KNOWN);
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
            seen.resize(errors.length, errors.length);
            for (int node = 1; node < errors.length; node++) {
                seen.add(node, reading(T + errors[node] + random.nextInt(20)), 0, 20);
            }

            ClusterTime time = seen.time(T + errors[0] + 5_000, 5_000);

            assertThat(time.isKnown()).isTrue();
            assertThat(time.earliestMs()).isBetween(T + 4_980, T + 5_000);
            assertThat(time.latestMs()).isBetween(time.earliestMs(), T + 5_000);
        }
    }

    @Test
    void oneClockMakesTheTimeKnownOnlyInAClusterOfOneNode() {
        assertThat(clocks.time(T, 0).state()).isEqualTo(State.UNCOMPARED);
        clocks.resize(2, 2);
        assertThat(clocks.time(T, 0).state()).isEqualTo(State.UNCOMPARED);
        clocks.resize(1, 2);
        assertThat(clocks.time(T, 0).state()).isEqualTo(State.ALONE);
        clocks.resize(1, 1);
        assertThat(clocks.time(T, 0)).isEqualTo(known(T));
    }

    @Test
    void twoClocksThatHaveNeverAgreedOnlyBoundTheTime() {
        clocks.resize(2, 2);
        clocks.add(2, reading(T), 0, 0);

        assertThat(clocks.time(T + HOUR, 0)).isEqualTo(new ClusterTime(T, T + HOUR, State.DISPUTED));
        assertThat(clocks.time(T - HOUR, 0)).isEqualTo(new ClusterTime(T - HOUR, T, State.DISPUTED));
    }

    @ParameterizedTest
    @ValueSource(longs = {HOUR, -HOUR})
    void theAgreedTimeContinuesWhenOneOfTwoClocksJumps(long jumpMs) {
        clocks.resize(2, 2);
        clocks.add(2, reading(T), 0, 0);
        clocks.time(T, 0);

        assertThat(clocks.time(T + 10 + jumpMs, 10)).isEqualTo(known(T + 10));
        clocks.add(2, reading(T + 20 + jumpMs), 20, 20);
        assertThat(clocks.time(T + 20, 20)).isEqualTo(known(T + 20));

        clocks.resize(1, 2);
        long later = 100 * HOUR;
        assertThat(clocks.time(T + later + jumpMs, later))
                .as("after the other node has gone")
                .isEqualTo(known(T + later));
    }

    @ParameterizedTest
    @ValueSource(longs = {HOUR, -HOUR})
    void aNodeThatStartsWithoutAnAgreeingMajorityTakesTheKnownTimeOfAnother(long errorMs) {
        clocks.resize(3, 3);
        clocks.add(2, new Reading(T, OptionalLong.of(T)), 0, 0);
        assertThat(clocks.time(T + errorMs, 0)).isEqualTo(known(T));

        NodeClocks right = new NodeClocks();
        right.resize(3, 3);
        right.add(2, new Reading(T + errorMs, OptionalLong.of(T)), 0, 0);
        assertThat(right.time(T, 0)).isEqualTo(known(T));
    }

    @ParameterizedTest
    @ValueSource(longs = {HOUR, -HOUR})
    void aJumpOfTheOnlyClockIsTrustedWhenItHasLasted(long jumpMs) {
        clocks.resize(1, 1);
        clocks.time(T, 0);
        ClusterTime bounds = new ClusterTime(T + Math.min(0, jumpMs), T + Math.max(0, jumpMs), State.JUMPED);

        assertThat(clocks.time(T + jumpMs, 0)).isEqualTo(bounds);
        assertThat(clocks.time(T + 10, 10)).isEqualTo(known(T + 10));
        assertThat(clocks.time(T + 20 + jumpMs, 20)).isEqualTo(bounds.plus(20));
        long later = 20 + SteadyClock.DISTRUST_MS;
        assertThat(clocks.time(T + later - 1 + jumpMs, later - 1)).isEqualTo(bounds.plus(later - 1));
        assertThat(clocks.time(T + later + jumpMs, later)).isEqualTo(known(T + later + jumpMs));
    }

    @Test
    void aCorrectionSetsAnEstimateBackButASlowAnswerDoesNot() {
        clocks.add(2, reading(T), 0, 0);
        clocks.add(2, reading(T + 100), 100, 900);
        assertThat(clocks.time(0, 900).latestMs()).isEqualTo(T + 900);

        clocks.add(2, reading(T - HOUR), 900, 900);
        assertThat(clocks.time(0, 900).latestMs()).isEqualTo(T - HOUR);
    }

    @Test
    void aSilentNodeCountsForALimitedTime() {
        long age = NodeClocks.MAX_AGE_MS;
        clocks.resize(1, 1);
        clocks.time(T, 0);
        clocks.add(2, reading(T - 1_000), 0, 0);

        assertThat(clocks.time(T + age, age).earliestMs()).isEqualTo(T + age - 1_000);
        assertThat(clocks.time(T + age + 1, age + 1)).isEqualTo(known(T + age + 1));
    }

    @Test
    void oneOfTwoNodesThatWasSuspendedStampsRecordsByTheTimeOfTheOther() {
        long startMs = 1_800_000_000_000L;
        long laterMs = startMs + 7_200_000;
        NodeClocks suspended = new NodeClocks();
        suspended.resize(2, 2);
        suspended.add(2, new NodeClocks.Reading(startMs, OptionalLong.of(startMs)), 0, 0);
        assertThat(suspended.time(startMs, 0).isKnown()).isTrue();

        suspended.add(2, new NodeClocks.Reading(laterMs, OptionalLong.of(laterMs)), 0, 0);
        assertThat(suspended.time(startMs, 0)).isEqualTo(new ClusterTime(startMs, laterMs, ClusterTime.State.KNOWN));
    }
}
