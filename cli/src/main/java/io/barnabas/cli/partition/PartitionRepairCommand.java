package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.ReplicaConditions;
import io.barnabas.net.client.ReplicaCondition;
import io.barnabas.net.health.rules.PartitionHealth;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Replaces a failed replica by a new copy from the partition's other replicas. */
@Command(
        name = "repair",
        description = {
            "Make a node's replica of a partition anew from the other replicas, after damage to its files.",
            "A replica that seems well is read first, which takes as long as its disk needs. When its files are damaged"
                    + " they are deleted. Refused when they are undamaged, and while the partition has no leader to copy"
                    + " from. Waits until the new replica is in sync; ending the command does not end the copy."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas partition repair orders:0 --node 2",
            "  barnabas partition repair --all --node 2"
        })
final class PartitionRepairCommand implements Runnable {

    /** How long the repair may show no progress; a node that is busy opens a replica within seconds. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterClient cluster;

    @Parameters(
            paramLabel = "TOPIC:P",
            arity = "0..1",
            converter = PartitionRef.OneConverter.class,
            description = "The partition.")
    private TopicPartition partition;

    @Option(
            names = "--all",
            description =
                    "Instead of one partition: all replicas that have stopped on the node, except those on a full disk.")
    private boolean all;

    @Option(names = "--node", paramLabel = "N", required = true, description = "The node's id.")
    private int node;

    @Option(names = "--no-wait", description = "Return when the copy has begun.")
    private boolean noWait;

    @Override
    public void run() {
        if (all == (partition != null)) {
            throw new ParameterException(spec.commandLine(), "give either a partition, as TOPIC:P, or --all");
        }
        PrintWriter out = spec.commandLine().getOut();
        try (Admin admin = cluster.admin()) {
            if (all) {
                repairAll(admin, out);
                return;
            }
            Availability availability = new Availability(cluster, admin);
            requireReplica(admin);
            requireLiveNode(admin);
            availability.requireSourceForCopy(partition);
            String directory = requireDirectory(partition, cluster.logDirs(admin, node), node);
            TopicPartitionReplica replica = new TopicPartitionReplica(partition.topic(), partition.partition(), node);
            if (isWell(admin, replica, directory)) {
                requireOnline(availability.offline(partition::equals));
                throw new CommandFailedException("the replica of " + PartitionRef.name(partition) + " on node " + node
                        + " is well, all its records were read; there is nothing to repair");
            }
            // Reading the replica may have stopped it, and with it the partition.
            availability.requireSourceForCopy(partition);
            cluster.get(admin.alterReplicaLogDirs(Map.of(replica, directory)).all());
            awaitCopy(admin, out);
            out.println("Partition " + PartitionRef.name(partition) + " on node " + node
                    + (noWait
                            ? " begins anew; 'barnabas partition describe " + PartitionRef.name(partition)
                                    + "' shows how far its copy is"
                            : " was copied anew and is in sync"));
            out.flush();
            requireOnline(availability.awaitOnline(partition::equals, noWait ? Duration.ZERO : STALL_TIMEOUT));
        }
    }

    private void repairAll(Admin admin, PrintWriter out) {
        List<String> failures = new NodeRepair(cluster, admin, requireLiveNode(admin), out).run(noWait, STALL_TIMEOUT);
        out.flush();
        if (!failures.isEmpty()) {
            failures.forEach(failure -> spec.commandLine().getErr().println("barnabas: " + failure));
            throw new CommandFailedException(Counts.of(failures.size(), "replica") + " on node " + node
                    + " could not be repaired; 'barnabas status' says what to do");
        }
    }

    private Node requireLiveNode(Admin admin) {
        return cluster.get(admin.describeCluster().nodes()).stream()
                .filter(live -> live.id() == node)
                .findFirst()
                .orElseThrow(() -> new CommandFailedException("node " + node + " is not live; start it first"));
    }

    private static void requireOnline(List<PartitionHealth> offline) {
        if (!offline.isEmpty()) {
            throw new CommandFailedException(Availability.explain(offline.getFirst()));
        }
    }

    /** Watches the new replica. The node answers the request before the metadata quorum has agreed, or refused. */
    private void awaitCopy(Admin admin, PrintWriter out) {
        String name = "the replica of " + PartitionRef.name(partition) + " on node " + node;
        Optional<ReplicaCondition> last = Optional.empty();
        long progressNs = System.nanoTime();
        boolean hasBegun = false;
        while (true) {
            Optional<ReplicaCondition> now = condition(admin);
            Optional<String> failure = now.flatMap(ReplicaCondition::failure);
            if (hasBegun && failure.isPresent()) {
                throw new CommandFailedException(name + " has failed again: " + failure.get());
            }
            if (now.isPresent() && failure.isEmpty()) {
                hasBegun = true;
                if (noWait
                        || now.get().copy().isEmpty()
                                && nodesOf(admin, TopicPartitionInfo::isr).contains(node)) {
                    return;
                }
            }
            if (!now.equals(last)) {
                last = now;
                progressNs = System.nanoTime();
                now.flatMap(ReplicaCondition::copy)
                        .filter(copy -> copy.targetOffset() > copy.offset())
                        .ifPresent(copy -> out.println(
                                "node " + node + " copies, at offset " + copy.offset() + " of " + copy.targetOffset()));
                out.flush();
            } else if (System.nanoTime() - progressNs > STALL_TIMEOUT.toNanos()) {
                throw new CommandFailedException(name
                        + (hasBegun ? " has made no progress for " : " has not begun anew within ")
                        + STALL_TIMEOUT.toSeconds() + " s"
                        + failure.map(reason -> ": " + reason).orElse("")
                        + ". 'barnabas status' and the node's log show the cause");
            }
            MoveProgress.pause();
        }
    }

    /**
     * Whether a replica is undamaged. The node reads the files of a replica that has not failed, and this waits for the
     * result.
     */
    private boolean isWell(Admin admin, TopicPartitionReplica replica, String directory) {
        Optional<ReplicaCondition> first = condition(admin);
        if (first.isEmpty() || first.get().failure().isPresent()) {
            return false;
        }
        // A replica that is told to move to its own directory is verified.
        cluster.get(admin.alterReplicaLogDirs(Map.of(replica, directory)).all());
        while (true) {
            ReplicaCondition now = condition(admin)
                    .orElseThrow(
                            () -> new CommandFailedException(
                                    "node " + node
                                            + " does not answer any more, so nothing is known of its replica; give the same command again"));
            if (now.failure().isPresent()) {
                return false;
            }
            if (now.verifiedAtMs() > first.get().verifiedAtMs()) {
                return true;
            }
            MoveProgress.pause();
        }
    }

    private Optional<ReplicaCondition> condition(Admin admin) {
        return condition(cluster, admin, partition, node);
    }

    /** Returns the condition of a node's replica; empty when the node does not answer or has none. */
    static Optional<ReplicaCondition> condition(
            ClusterClient cluster, Admin admin, TopicPartition partition, int node) {
        return cluster.get(admin.describeCluster().nodes()).stream()
                .filter(known -> known.id() == node)
                .flatMap(known -> Optional.ofNullable(
                        ReplicaConditions.of(cluster, partition.topic(), List.of(partition.partition()), known)
                                .get(partition.partition()))
                        .stream())
                .findFirst();
    }

    private List<Integer> nodesOf(Admin admin, Function<TopicPartitionInfo, List<Node>> which) {
        return cluster.topic(admin, partition.topic()).partitions().stream()
                .filter(known -> known.partition() == partition.partition())
                .flatMap(known -> which.apply(known).stream())
                .map(Node::id)
                .toList();
    }

    private void requireReplica(Admin admin) {
        if (!nodesOf(admin, TopicPartitionInfo::replicas).contains(node)) {
            throw new CommandFailedException("node " + node + " has no replica of " + PartitionRef.name(partition));
        }
    }

    static String requireDirectory(TopicPartition partition, Map<String, LogDirDescription> directories, int node) {
        return directory(partition, directories)
                .orElseThrow(() -> new CommandFailedException("no log directory of node " + node
                        + " works; 'barnabas node log-dirs " + node + "' shows them"));
    }

    /** Where the replica lives; when that directory is offline, the one that the node would choose for a new replica. */
    static Optional<String> directory(TopicPartition partition, Map<String, LogDirDescription> directories) {
        return directories.entrySet().stream()
                .filter(directory -> directory.getValue().error() == null)
                .min(Comparator.comparing((Map.Entry<String, LogDirDescription> directory) ->
                                !isHome(partition, directory.getValue()))
                        .thenComparing(
                                directory -> directory.getValue().replicaInfos().size())
                        .thenComparing(
                                directory -> -directory.getValue().usableBytes().orElse(0)))
                .map(Map.Entry::getKey);
    }

    private static boolean isHome(TopicPartition partition, LogDirDescription directory) {
        ReplicaInfo replica = directory.replicaInfos().get(partition);
        return replica != null && !replica.isFuture();
    }
}
