package io.barnabas.net.feature.balance.rules;

import static io.barnabas.net.feature.balance.rules.ModelCluster.GB;
import static io.barnabas.net.feature.balance.rules.ModelCluster.MB;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.feature.balance.rules.ModelCluster.Figures;
import io.barnabas.seeds.Seeds;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plans for 100 nodes and 100,000 partitions of three replicas, whose sizes and traffic differ by orders of magnitude. */
@Tag("search")
class PlannerAtScaleTest {

    private static final int NODES = 100;
    private static final int PARTITIONS = 100_000;

    /** What has happened to a cluster that was even. */
    enum Event {
        A_TENTH_JOINED(NODES / 10),
        HALF_JOINED(NODES / 2),
        SOME_LOST(0),
        SOME_DECOMMISSIONED_AND_A_TENTH_JOINED(NODES / 10);

        private final int joined;

        Event(int joined) {
            this.joined = joined;
        }
    }

    @EnabledIfSystemProperty(
            named = "search.full",
            matches = "true",
            disabledReason = "takes several seconds; runs in the second tier")
    @ParameterizedTest
    @EnumSource
    void aPlanKeepsTheRulesAndMovesLittleMoreThanItHasTo(Event event) {
        ModelCluster cluster = after(event, new SplittableRandom(Seeds.draw()));
        BalanceInput input = cluster.input();
        long beforeNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        BalancePlan plan = BalancePlanner.plan(input);
        long millis = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beforeNs) / 1_000_000;

        plan.steps().forEach(step -> PlanChecks.keepsTheRules(input, step));
        List<Integer> open = input.image().nodes().keySet().stream()
                .filter(node -> input.stateOf(node) == BalanceReport.NodeState.OPEN)
                .toList();
        plan.after()
                .forEach((node, load) ->
                        assertThat(open.contains(node) || load.replicas() == 0).isTrue());
        assertThat(deviation(plan.after(), open, BalanceReport.Load::replicas)).isLessThanOrEqualTo(0.1);
        assertThat(deviation(plan.after(), open, BalanceReport.Load::leaders)).isLessThanOrEqualTo(0.1);
        assertThat(deviation(plan.after(), open, BalanceReport.Load::bytes)).isLessThanOrEqualTo(0.1);
        assertThat(deviation(plan.after(), open, BalanceReport.Load::bytesPerSecond))
                .isLessThanOrEqualTo(0.1);
        double ratio = (double) plan.bytes() / lowerBound(plan, open);
        System.out.printf(
                Locale.ROOT,
                "%s: %d moves in %d ms, %.3f times the lower bound%n",
                event,
                plan.steps().size(),
                millis,
                ratio);
        assertThat(ratio).isBetween(1.0, 1.1);
    }

    private static ModelCluster after(Event event, SplittableRandom random) {
        ModelCluster cluster = new ModelCluster();
        int first = NODES - event.joined;
        IntStream.range(0, first).forEach(node -> join(cluster, node));
        for (int left = PARTITIONS, topic = 0; left > 0; topic++) {
            int partitions = Math.min(left, 1 + random.nextInt(200));
            double size = Math.exp(random.nextGaussian());
            double busy = size * Math.exp(random.nextGaussian() / 2);
            cluster.topic("topic-" + topic, partitions, 3, () -> {
                double share = Math.exp(random.nextGaussian() / 2);
                return new Figures((long) (500 * MB * size * share), (long) (5_000 * busy * share), (long)
                        (10_000 * busy * share));
            });
            left -= partitions;
        }
        switch (event) {
            case SOME_LOST -> IntStream.of(0, 5, 10).forEach(cluster::kill);
            case SOME_DECOMMISSIONED_AND_A_TENTH_JOINED ->
                IntStream.range(0, 5).forEach(node -> cluster.set(node, NodeOverrides.DECOMMISSIONED, "true"));
            case A_TENTH_JOINED, HALF_JOINED -> {}
        }
        IntStream.range(first, NODES).forEach(node -> join(cluster, node));
        return cluster.after(ModelCluster.HOUR_MS);
    }

    private static void join(ModelCluster cluster, int node) {
        cluster.node(node, Optional.of("rack-" + node % 5), 10_000 * GB);
    }

    private static double mean(
            Map<Integer, BalanceReport.Load> loads, List<Integer> open, ToLongFunction<BalanceReport.Load> measure) {
        return open.stream().map(loads::get).mapToLong(measure).average().orElseThrow();
    }

    /** Returns the largest distance of a node from the mean, as a share of the mean. */
    private static double deviation(
            Map<Integer, BalanceReport.Load> loads, List<Integer> open, ToLongFunction<BalanceReport.Load> measure) {
        double mean = mean(loads, open, measure);
        return open.stream()
                .mapToDouble(node -> Math.abs(measure.applyAsLong(loads.get(node)) - mean) / mean)
                .max()
                .orElseThrow();
    }

    /**
     * Returns the bytes that any plan has to copy to get the disks as even as this one does, even if it could split partitions
     * and ignore racks, counts and traffic: what nodes above that band have to give, or nodes below it have to get.
     */
    private static double lowerBound(BalancePlan plan, List<Integer> open) {
        double mean = mean(plan.after(), open, BalanceReport.Load::bytes);
        double band = mean * deviation(plan.after(), open, BalanceReport.Load::bytes);
        double given = 0;
        double taken = 0;
        for (Map.Entry<Integer, BalanceReport.Load> node : plan.before().entrySet()) {
            long bytes = node.getValue().bytes();
            given += open.contains(node.getKey()) ? Math.max(0, bytes - mean - band) : bytes;
            taken += open.contains(node.getKey()) ? Math.max(0, mean - band - bytes) : 0;
        }
        return Math.max(given, taken);
    }
}
