package io.barnabas.cli.bench.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WarmUpTest {

    private static final WarmUp TWO_TO_FIVE = new WarmUp(Duration.ofSeconds(2), Duration.ofSeconds(5));

    /** Returns the usage of nodes that use one core, and compile for that percentage of each second. */
    private static List<NodeUsage> compiling(double... percents) {
        List<NodeUsage> bySecond = new ArrayList<>(List.of(new NodeUsage(50, 0, 0, 0, 30, 0, 0)));
        for (double percent : percents) {
            bySecond.add(bySecond.getLast().plus(new NodeUsage(1, 0, 0, 0, percent / 100, 0, 0)));
        }
        return bySecond;
    }

    @Test
    void itEndsWhenTheLastSecondsHadLittleCompiling() {
        assertThat(TWO_TO_FIVE.isOver(compiling(0))).isFalse();
        assertThat(TWO_TO_FIVE.isOver(compiling(40, 40, 1))).isFalse();
        assertThat(TWO_TO_FIVE.isOver(compiling(40, 40, 1, 2))).isTrue();
        assertThat(TWO_TO_FIVE.isOver(compiling(40, 4.5, 4.5))).isTrue();
        assertThat(TWO_TO_FIVE.isOver(compiling(40, 5.5, 5.5))).isFalse();
    }

    @Test
    void atItsLimitItEndsAndReportsTheShareReached() {
        List<NodeUsage> cold = compiling(40, 30, 20, 10, 5);

        assertThat(TWO_TO_FIVE.isOver(cold.subList(0, 5))).isFalse();
        assertThat(TWO_TO_FIVE.isOver(cold)).isTrue();
        assertThat(TWO_TO_FIVE.outcome(cold).figures())
                .extracting(figure -> Math.round(10 * figure.value()))
                .containsExactly(50L, 75L);
    }

    @Test
    void aMeasurementIsColdByWhatWasCompiledDuringIt() {
        assertThat(WarmUp.wasCold(measured(compiling(4.5)))).isFalse();
        assertThat(WarmUp.wasCold(measured(compiling(5.5)))).isTrue();
    }

    private static Measurement measured(List<NodeUsage> usage) {
        return new Measurement(
                "commits",
                Map.of(),
                List.of(WarmUp.compiling(usage.getFirst(), usage.getLast())),
                List.of(),
                List.of());
    }

    @Test
    void theRoundsShareTheLimitButEachHasTheMinimum() {
        Workload workload = Workload.parse("commits:warm-up=4:warm-up-limit=30", Map.of());

        assertThat(workload.afterWarmUpOf(20).warmUp().longest()).hasSeconds(10);
        assertThat(workload.afterWarmUpOf(34).warmUp().longest()).hasSeconds(4);
    }

    @Test
    void aLimitBelowTheMinimumDoesNotShortenIt() {
        WarmUp warmUp = new WarmUp(Duration.ofSeconds(2), Duration.ZERO);

        assertThat(warmUp.isOver(compiling(40))).isFalse();
        assertThat(warmUp.isOver(compiling(40, 40))).isTrue();
    }

    @Test
    void theExpectedDurationLiesBetweenTheShortestAndTheLongestWarmUps() {
        List<Workload> workloads = List.of(
                Workload.parse("produce:seconds=60:warm-up=5:warm-up-limit=30", Map.of()),
                Workload.parse("end-to-end:seconds=20:warm-up=0", Map.of()));

        ComparePlan.Estimate estimate = ComparePlan.estimate(TWO_TO_FIVE, workloads, 3);

        assertThat(estimate.shortest().toSeconds()).isBetween(3 * 85L, 3 * 110L);
        assertThat(estimate.longest().minus(estimate.shortest())).hasSeconds(25 + 3);
    }
}
