package io.barnabas.net.admin.health.rules;

import io.barnabas.net.admin.health.rules.Finding.Kind;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The findings about partitions and their replicas. */
final class PartitionFindings {

    private static final int MOST_STOPPED_SHOWN = 10;

    private record Stopped(PartitionHealth partition, ReplicaHealth replica) {}

    private PartitionFindings() {}

    /** Returns one finding for each cause that keeps partitions from committing. */
    static List<Finding> unavailable(Collection<PartitionHealth> partitions) {
        return partitions.stream()
                .filter(partition -> partition.state() != PartitionHealth.State.ONLINE)
                .collect(Collectors.groupingBy(PartitionHealth::cause, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(group -> unavailable(group.getKey(), group.getValue()))
                .toList();
    }

    private static Finding unavailable(Cause cause, List<PartitionHealth> affected) {
        List<String> names = affected.stream().map(PartitionHealth::name).toList();
        List<Integer> nodes = nodes(affected, replica -> switch (cause) {
            case NODES_DOWN -> replica.state() == ReplicaHealth.State.DOWN;
            case NO_ANSWER -> replica.state() == ReplicaHealth.State.SILENT;
            case DISK_FULL -> replica.outOfSpace();
            case WRITES_FAIL -> replica.state() == ReplicaHealth.State.WORKING && replica.failure() != null;
            default -> true;
        });
        String state = cause == Cause.NO_ANSWER
                ? "in an unknown state"
                : cause.lacksMajority() || cause == Cause.NO_LEADER
                        ? "offline, without a leader that can commit"
                        : "offline";
        return new Finding(
                Severity.ERROR,
                cause == Cause.NO_ANSWER ? Kind.UNKNOWN_PARTITIONS : Kind.OFFLINE_PARTITIONS,
                Wording.partitionsAre(names.size()) + " " + state + " (" + Words.some(names) + "): "
                        + cause.description() + ".",
                advice(cause, affected, Wording.nodes(nodes)),
                nodes,
                names);
    }

    /** Whether a finding advises {@code partition recover}. All partitions of such a finding have the same cause. */
    static boolean advisesRecovery(Finding finding, List<PartitionHealth> unavailable) {
        return finding.kind() == Kind.OFFLINE_PARTITIONS
                && !finding.partitions().isEmpty()
                && unavailable.stream()
                        .filter(partition ->
                                partition.cause() == Cause.REPLICAS_STOPPED || partition.cause() == Cause.REPLICAS_LOST)
                        .anyMatch(partition ->
                                partition.name().equals(finding.partitions().getFirst()));
    }

    /** Recovery gives up replicas, so it is advised only when no node that is down and no full disk may hold more records. */
    private static String advice(Cause cause, List<PartitionHealth> affected, String nodes) {
        String first = affected.getFirst().name();
        String recover = "'barnabas partition recover " + (affected.size() == 1 ? first : "--all")
                + "' recovers from the remaining records; it shows what would be lost and asks for confirmation";
        String describe = "'barnabas partition describe " + first + "' shows the replicas";
        return switch (cause) {
            case NODES_DOWN ->
                "Start " + nodes + ". If a node is permanently lost, see docs/operate/recover/partition-offline.md";
            case DISK_FULL -> "No records are lost. Free disk space on " + nodes;
            case REPLICAS_STOPPED ->
                "If the original files or disk still exist, put them back and restart the node; do not use an old copy. Otherwise "
                        + recover;
            case REPLICAS_LOST ->
                "If the former disk or directory still exists, put it back and restart its node. Otherwise " + recover;
            case MIN_INSYNC_REPLICAS ->
                "Writes with acks=all are rejected until enough replicas are in sync. Start the nodes"
                        + " that are down and repair the stopped replicas; " + describe
                        + ". If a node is permanently lost, see docs/operate/recover/partition-offline.md";
            case STALLED -> "Check the disks of " + nodes + " and the network between them; " + describe;
            case UPLOAD_BACKLOG -> "Writes resume when the uploads have caught up";
            case WRITES_FAIL ->
                affected.getFirst().replicas().stream()
                        .filter(replica -> replica.state() == ReplicaHealth.State.WORKING && replica.failure() != null)
                        .findFirst()
                        .map(leader -> "The last error on node " + leader.node() + ": " + leader.failure())
                        .orElse("Check the log of the leader");
            case NO_LEADER ->
                "A leader election usually resolves this within seconds. If it persists, check the logs of " + nodes
                        + " and the network between them. A recovered tiered partition also needs access to remote"
                        + " storage";
            case NO_ANSWER, NONE -> "Check " + nodes;
        };
    }

    /** Returns a finding for each node with many stopped replicas, and for each of the first others. Those on a full disk belong to the disk's finding. */
    static List<Finding> stoppedReplicas(Collection<PartitionHealth> partitions) {
        List<Stopped> stopped = partitions.stream()
                .flatMap(partition -> partition.replicas().stream()
                        .filter(replica -> replica.state() == ReplicaHealth.State.STOPPED && !replica.outOfSpace())
                        .map(replica -> new Stopped(partition, replica)))
                .toList();
        List<Finding> findings = new ArrayList<>();
        List<Stopped> single = new ArrayList<>();
        stopped.stream()
                .collect(Collectors.groupingBy(one -> one.replica().node(), TreeMap::new, Collectors.toList()))
                .forEach((node, there) -> {
                    if (there.size() > MOST_STOPPED_SHOWN) {
                        findings.add(manyStopped(node, there));
                    } else {
                        single.addAll(there);
                    }
                });
        single.stream().limit(MOST_STOPPED_SHOWN).forEach(one -> findings.add(stopped(one.partition(), one.replica())));
        if (single.size() > MOST_STOPPED_SHOWN) {
            List<Stopped> rest = single.subList(MOST_STOPPED_SHOWN, single.size());
            findings.add(new Finding(
                    Severity.DEGRADED,
                    Kind.REPLICA_STOPPED,
                    "Stopped replicas not listed above: " + rest.size() + ".",
                    "'barnabas status --output json' lists all affected partitions",
                    rest.stream()
                            .map(one -> one.replica().node())
                            .distinct()
                            .sorted()
                            .toList(),
                    rest.stream().map(one -> one.partition().name()).distinct().toList()));
        }
        return findings;
    }

    /** A repair deletes the replica's files, so it is advised only while a leader with a majority has all committed records. */
    private static boolean canRepair(PartitionHealth partition) {
        return partition.leader() >= 0
                && !partition.cause().lacksMajority()
                && partition.cause() != Cause.NO_ANSWER
                && partition.cause() != Cause.NO_LEADER;
    }

    private static Finding manyStopped(int node, List<Stopped> stopped) {
        List<String> names = stopped.stream().map(one -> one.partition().name()).toList();
        String failure = stopped.getFirst().replica().failure();
        return new Finding(
                Severity.DEGRADED,
                Kind.REPLICA_STOPPED,
                names.size() + " replicas have stopped on node " + node + " (" + Words.some(names) + ")"
                        + (failure == null ? "" : "; the first error: " + failure) + ".",
                stopped.stream().anyMatch(one -> canRepair(one.partition()))
                        ? "'barnabas partition repair --all --node " + node + "' rebuilds them from the other nodes"
                        : "",
                List.of(node),
                names);
    }

    private static Finding stopped(PartitionHealth partition, ReplicaHealth replica) {
        return new Finding(
                Severity.DEGRADED,
                Kind.REPLICA_STOPPED,
                "The replica of " + partition.name() + " has stopped on node " + replica.node()
                        + (replica.failure() == null ? "" : ": " + replica.failure()) + ".",
                canRepair(partition)
                        ? "'barnabas partition repair " + partition.name() + " --node " + replica.node()
                                + "' rebuilds it from the other nodes"
                        : "",
                List.of(replica.node()),
                List.of(partition.name()));
    }

    static Optional<Finding> underReplicated(Collection<PartitionHealth> partitions) {
        List<PartitionHealth> affected =
                partitions.stream().filter(PartitionHealth::underReplicated).toList();
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = affected.stream().map(PartitionHealth::name).toList();
        List<Integer> behind = affected.stream()
                .flatMap(partition -> partition.replicas().stream()
                        .map(ReplicaHealth::node)
                        .filter(node -> !partition.inSync().contains(node)))
                .distinct()
                .sorted()
                .toList();
        return Optional.of(new Finding(
                Severity.DEGRADED,
                Kind.UNDER_REPLICATED,
                Wording.partitionsAre(names.size()) + " under-replicated (" + Words.some(names) + "): replicas on "
                        + Wording.nodes(behind) + " are not in sync.",
                "Replicas catch up automatically while their nodes are running, unless they have stopped"
                        + " with an error",
                behind,
                names));
    }

    private static List<Integer> nodes(List<PartitionHealth> partitions, Predicate<ReplicaHealth> condition) {
        return partitions.stream()
                .flatMap(partition -> partition.replicas().stream())
                .filter(condition)
                .map(ReplicaHealth::node)
                .distinct()
                .sorted()
                .toList();
    }
}
