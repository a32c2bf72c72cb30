package io.barnabas.cli.bench.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Plans the order of a comparison: the systems take turns, A B A B, so that slow changes of the machine affect both. */
public final class ComparePlan {

    // Rough times in seconds, from runs on two cores.
    private static final int START = 10;
    private static final int BETWEEN_WORKLOADS = 5;
    private static final int FAULT = 15;
    private static final int JOIN = 120;
    private static final int UNTIMED = 15;

    private ComparePlan() {}

    /**
     * One system's turn.
     *
     * @param round the round, from 1
     */
    public record Turn(int round, String system) {}

    public static List<Turn> turns(int rounds, List<String> systems) {
        List<Turn> turns = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            for (String system : systems) {
                turns.add(new Turn(round, system));
            }
        }
        return turns;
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

        private static Estimate of(WarmUp warmUp) {
            return new Estimate(warmUp.minimum(), warmUp.longest());
        }

        public Estimate plus(Estimate other) {
            return new Estimate(shortest.plus(other.shortest), longest.plus(other.longest));
        }
    }

    /** Returns the expected duration of one turn. */
    public static Estimate estimate(WarmUp first, List<Workload> workloads) {
        return workloads.stream()
                .filter(workload -> workload.kind() != Workload.Kind.START)
                .map(workload -> estimate(workload).plus(Estimate.of(Duration.ofSeconds(BETWEEN_WORKLOADS))))
                .reduce(Estimate::plus)
                .map(all -> all.plus(Estimate.of(first)))
                .orElse(Estimate.ZERO)
                .plus(Estimate.of(Duration.ofSeconds(START)));
    }

    private static Estimate estimate(Workload workload) {
        Duration untimed = Duration.ofSeconds(UNTIMED);
        return switch (workload.kind()) {
            case PRODUCE ->
                Estimate.of(workload.number("records") > 0 ? untimed : workload.seconds("seconds"))
                        .plus(Estimate.of(workload.warmUp()));
            case END_TO_END, TRANSACTIONS, ENCODED, COMPACTED, COMMITS, COMMITTING_CONSUMERS, MIXED, QUEUE ->
                Estimate.of(workload.seconds("seconds")).plus(Estimate.of(workload.warmUp()));
            case FAILOVER -> Estimate.of(Duration.ofSeconds(FAULT).multipliedBy(workload.integer("kills")));
            case CATCH_UP ->
                Estimate.of(untimed.plus(workload.seconds("down").multipliedBy(2)))
                        .plus(Estimate.of(workload.warmUp()));
            case JOIN -> Estimate.of(Duration.ofSeconds(JOIN)).plus(Estimate.of(workload.warmUp()));
            case PARTITIONS -> Estimate.of(untimed.plus(workload.seconds("rest")));
            case START, SCAN, RESTART, STREAMS -> Estimate.of(untimed);
        };
    }
}
