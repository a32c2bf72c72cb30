package io.barnabas.net.node.simulation;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.PartitionMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An operation with faults. After the operation the partition must be available, also when a slow machine then fails. After the
 * faults have ended it must be complete. {@link Guarantees} checks the records throughout.
 */
record Scenario(Setup setup, Operation operation, List<Injection> faults) {

    /** The time for which the partition runs before the operation. */
    private static final long WARM_UP_MS = 9_000;

    private static final long OLD_SNAPSHOT_MS = 2_000;
    private static final long RECENT_SNAPSHOT_AGE_MS = 2_000;

    /** Long enough for two followers to leave the ISR for their lag, one after the other. */
    private static final long SLOWNESS_MS = 50_000;

    private static final long TIMEOUT_MS = 40_000;

    /** A slow leader has to send its whole backlog before another can lead. */
    private static final long BACKLOG_TIMEOUT_MS = 150_000;

    /**
     * @param hasOwnVoters as in {@link SimulatedQuorum}
     * @param allowsOneCopy whether the topic has {@code min.insync.replicas=1}, and not the defaults
     */
    record Setup(long seed, boolean hasOwnVoters, boolean allowsOneCopy, Mistake mistake) {}

    record Injection(Fault fault, int node, long atMs) {}

    /** A scenario that has broken a guarantee. */
    record Failure(Scenario scenario, Violation.Kind kind, String report) {}

    /** Returns this operation with each single fault of each node, just after each of its steps. */
    static List<Scenario> withEachFault(Setup setup, Operation operation) {
        Setup faultless = new Setup(setup.seed(), setup.hasOwnVoters(), setup.allowsOneCopy(), Mistake.NONE);
        SimulatedCluster cluster = new SimulatedCluster(faultless);
        new Scenario(faultless, operation, List.of()).operate(cluster);
        List<Long> times = Stream.concat(
                        Stream.of(WARM_UP_MS - 1_000), cluster.stepsMs.stream().filter(atMs -> atMs >= WARM_UP_MS))
                .distinct()
                .toList();
        int nodes = cluster.machine(4).node == null ? 3 : 4;
        List<Scenario> all = new ArrayList<>();
        for (long atMs : times) {
            for (int node = 1; node <= nodes; node++) {
                for (Fault fault : Fault.values()) {
                    all.add(new Scenario(setup, operation, List.of(new Injection(fault, node, atMs + 1))));
                }
            }
        }
        return all;
    }

    Optional<Failure> run() {
        SimulatedCluster cluster = new SimulatedCluster(setup);
        try {
            operate(cluster);
            endure(cluster);
            heal(cluster);
            return Optional.empty();
        } catch (Violation violation) {
            String report =
                    violation.getMessage() + " at " + cluster.time.nowMs() + " ms in " + this + "\n" + cluster.trace();
            return Optional.of(new Failure(this, violation.kind, report));
        }
    }

    private void operate(SimulatedCluster cluster) {
        faults.forEach(injection -> schedule(cluster, injection));
        List<Integer> replicas = List.of(1, 2, 3).subList(0, operation.replicationFactor());
        List.of(1, 2, 3).forEach(id -> cluster.machine(id).start());
        cluster.time.run(1_000);
        cluster.quorum.apply(new MetadataCommand.CreateTopic(
                SimulatedCluster.TOPIC,
                "orders",
                -1,
                -1,
                List.of(replicas),
                setup.allowsOneCopy() ? Map.of("min.insync.replicas", "1") : Map.of()));
        cluster.time.run(WARM_UP_MS - 1_000);
        operation.steps().accept(new Operator(cluster));
    }

    private static void schedule(SimulatedCluster cluster, Injection injection) {
        Machine machine = cluster.machine(injection.node());
        long snapshotMs =
                injection.fault() == Fault.OLD_DISK ? OLD_SNAPSHOT_MS : injection.atMs() - RECENT_SNAPSHOT_AGE_MS;
        cluster.time.after(snapshotMs, () -> {
            Disk snapshot = machine.disk.snapshot();
            cluster.time.after(injection.atMs() - snapshotMs, () -> {
                cluster.note(injection::toString);
                injection.fault().begin(cluster, machine, snapshot);
            });
        });
    }

    private void endure(SimulatedCluster cluster) {
        for (Injection injection : faults) {
            runTo(cluster, injection.atMs() + 2_000);
        }
        if (faults.size() != 1 || cluster.partition().wanted().size() < 3 || operation.replicationFactor() < 3) {
            cluster.time.run(15_000);
            return;
        }
        Injection only = faults.getFirst();
        if (only.fault().isSlowness()) {
            runTo(cluster, only.atMs() + SLOWNESS_MS);
            boolean wasFast = awaitWrites(cluster, 4, BACKLOG_TIMEOUT_MS);
            cluster.note(() -> "node " + only.node() + " fails");

            Fault.breakDown(cluster.machine(only.node()));
            requireAvailable(cluster);
            if (!wasFast) {
                throw new Violation(Violation.Kind.STAYS_SLOW, "records wait for more than two seconds");
            }
        } else {
            requireAvailable(cluster);
        }
    }

    private static void runTo(SimulatedCluster cluster, long atMs) {
        cluster.time.run(Math.max(0, atMs - cluster.time.nowMs()));
    }

    private void requireAvailable(SimulatedCluster cluster) {
        if (!awaitWrites(cluster, Integer.MAX_VALUE, TIMEOUT_MS)) {
            throw stopped(cluster, Violation.Kind.UNAVAILABLE);
        }
    }

    private Violation stopped(SimulatedCluster cluster, Violation.Kind kind) {
        PartitionMembers members = cluster.partition().members();
        boolean waits = !setup.allowsOneCopy()
                && cluster.hadLearnerToTakeIn
                && members.current().size() == 1
                && faults.stream()
                        .anyMatch(injection ->
                                injection.node() == members.current().getFirst().node());
        return new Violation(waits ? Violation.Kind.WAITS_FOR_ONLY_VOTER : kind, members.toString());
    }

    /** Waits until a few new records are acknowledged, and at most so many wait. */
    private static boolean awaitWrites(SimulatedCluster cluster, int mostWaiting, long timeoutMs) {
        int first = cluster.produced();
        return cluster.time.runUntil(timeoutMs, () -> hasWritten(cluster, first, mostWaiting));
    }

    private static boolean hasWritten(SimulatedCluster cluster, int first, int mostWaiting) {
        return cluster.guarantees.newest() > first + 2
                && cluster.produced() - cluster.guarantees.newest() <= mostWaiting;
    }

    private void heal(SimulatedCluster cluster) {
        cluster.note(() -> "the faults end");
        faults.forEach(injection -> Fault.heal(cluster.machine(injection.node())));
        Operator operator = new Operator(cluster);
        // A slow link has booked its frames ahead.
        boolean hasBacklog = faults.size() > 1 && faults.stream().anyMatch(one -> one.fault() == Fault.SLOW_SENDER);
        int first = cluster.produced();
        boolean isHealed = cluster.time.runUntil(hasBacklog ? BACKLOG_TIMEOUT_MS : TIMEOUT_MS, () -> {
            operator.repair();
            return operator.isSettled() && !operator.isRepairDue() && hasWritten(cluster, first, 4);
        });
        if (!isHealed) {
            throw stopped(cluster, Violation.Kind.NOT_HEALED);
        }
    }
}
