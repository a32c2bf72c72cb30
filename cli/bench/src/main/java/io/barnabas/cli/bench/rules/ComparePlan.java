package io.barnabas.cli.bench.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Plans a comparison: the systems take turns in each round of a workload, so that slow changes of the machine affect all. */
public final class ComparePlan {

    // Rough times in seconds, from runs on two cores.
    private static final int START_PER_NODE = 5;
    private static final int BETWEEN_TURNS = 3;
    private static final int FAULT = 15;
    private static final int JOIN = 120;
    private static final int UNTIMED = 20;

    private ComparePlan() {}

    /**
     * Returns the turns in the order of a round. Each round begins with another one.
     *
     * @param round the round, from 1
     */
    public static <T> List<T> order(List<T> turns, int round) {
        List<T> order = new ArrayList<>(turns);
        Collections.rotate(order, 1 - round);
        return order;
    }

    /** Returns the workloads in their order: each alone, or with the other one of its pair. */
    public static List<List<Workload>> groups(List<Workload> workloads) {
        return List.copyOf(workloads.stream()
                .collect(Collectors.groupingBy(Workload::group, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /**
     * The expected duration of turns.
     *
     * @param shortest if the nodes are warm at once
     * @param longest if every warm-up reaches its limit
     */
    public record Estimate(Duration shortest, Duration longest) {

        public static final Estimate ZERO = of(Duration.ZERO);

        private static Estimate of(Duration time) {
            return new Estimate(time, time);
        }

        public Estimate plus(Estimate other) {
            return new Estimate(shortest.plus(other.shortest), longest.plus(other.longest));
        }
    }

    /**
     * Returns the expected duration of all turns on the clusters of one system.
     *
     * @param workloads the workload of each turn of a round
     */
    public static Estimate estimate(WarmUp first, List<Workload> workloads, int rounds) {
        Estimate all = Estimate.ZERO;
        Set<Shape> started = new HashSet<>();
        Set<Shape> warmed = new HashSet<>();
        Set<String> seen = new HashSet<>();
        for (Workload workload : workloads) {
            if (started.add(workload.shape())) {
                all = all.plus(Estimate.of(Duration.ofSeconds(START_PER_NODE)
                        .multipliedBy(workload.shape().nodes())));
            }
            if (!workload.countsWaits() && workload.kind() != Workload.Kind.START && warmed.add(workload.shape())) {
                all = all.plus(new Estimate(first.minimum(), first.longest()));
            }
            WarmUp warmUp = workload.parameters().containsKey("warm-up") ? workload.warmUp() : WarmUp.NONE;
            all = all.plus(Estimate.of(measuring(workload)
                    .plus(warmUp.minimum())
                    .plusSeconds(BETWEEN_TURNS)
                    .multipliedBy(rounds)));
            if (seen.add(workload.name())) {
                all = all.plus(new Estimate(Duration.ZERO, warmUp.longest().minus(warmUp.minimum())));
            }
        }
        return all;
    }

    private static Duration measuring(Workload workload) {
        Duration untimed = Duration.ofSeconds(UNTIMED);
        return switch (workload.kind()) {
            case PRODUCE -> workload.number("records") > 0 ? untimed : workload.seconds("seconds");
            case END_TO_END, BURST, TRANSACTIONS, ENCODED, COMPACTED, COMMITS, COMMITTING_CONSUMERS, MIXED, QUEUE ->
                workload.seconds("seconds");
            case FAILOVER -> Duration.ofSeconds(FAULT).multipliedBy(workload.integer("kills"));
            case CATCH_UP -> untimed.plus(workload.seconds("down").multipliedBy(2));
            case JOIN -> Duration.ofSeconds(JOIN);
            case PARTITIONS -> untimed.plus(workload.seconds("rest"));
            case START, SCAN, RESTORE, RESTART, STREAMS -> untimed;
        };
    }
}
