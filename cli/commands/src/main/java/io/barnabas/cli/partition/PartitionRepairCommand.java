package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.admin.health.rules.PartitionHealth;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Replaces a replica that has failed or differs by a new copy from the partition's other replicas. */
@Command(
        name = "repair",
        description = {
            "Rebuild a node's damaged replica of a partition from the other replicas.",
            "A replica that appears healthy is first read in full, which can take a long time. Its files"
                    + " are deleted only if they are damaged. The repair is rejected if the files are undamaged or"
                    + " the partition has no leader to copy from. The command waits until the new replica is in"
                    + " sync. Interrupting the command does not stop the repair.",
            "If you specify a topic, all its replicas on the node are read, and the damaged replicas are"
                    + " repaired. A dry run does not read any replica.",
            "With --source, the command compares the replicas of one partition, also in a dry run. It makes that node the leader,"
                    + " replaces each replica that differs from it, and sets the replaced files aside. If it is interrupted, run it again."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas partition repair orders:0 --node 2",
            "  barnabas partition repair orders --node 2 --dry-run",
            "  barnabas partition repair --all --node 2",
            "  barnabas partition repair orders:0 --source 1"
        })
final class PartitionRepairCommand extends ClientCommand implements Runnable {

    private static final String IF_REPLICAS_DIFFER =
            "If the replicas differ from each other, use --source instead of --node";

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(
            paramLabel = "TOPIC[:P]",
            arity = "0..1",
            converter = PartitionRef.Converter.class,
            description = "A topic, or a single partition as TOPIC:PARTITION.")
    private @Nullable PartitionRef wanted;

    @Option(
            names = "--all",
            description = "Repair all replicas that have stopped on the node, except those on a full disk.")
    private boolean all;

    @Option(names = "--node", paramLabel = "N", description = "The node whose replicas are repaired.")
    private int node;

    @Option(
            names = "--source",
            paramLabel = "N",
            description =
                    "Instead of --node: the node with the right records, if 'barnabas partition verify' shows that replicas differ.")
    private @Nullable Integer source;

    @Option(names = "--no-wait", description = "Return as soon as the rebuild has started.")
    private boolean noWait;

    @Override
    public void run() {
        boolean hasNode = spec.commandLine().getParseResult().hasMatchedOption("--node");
        if (hasNode == (source != null)) {
            throw new ParameterException(spec.commandLine(), "give either --node or --source");
        } else if (source != null) {
            repairFrom(source);
        } else {
            repairNode();
        }
    }

    private void repairFrom(int sourceNode) {
        if (all || noWait || single().isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--source needs one partition, as TOPIC:P, and cannot be combined with --all or --no-wait");
        }
        PartitionResults results = new PartitionResults(true);
        try (Admin admin = cluster.admin();
                Progress progress = new Progress(spec.commandLine())) {
            new SourceRepair(cluster, admin, progress, results).run(single().orElseThrow(), sourceNode, confirmation);
        }
        results.print(spec.commandLine(), output);
    }

    private void repairNode() {
        if (all == (wanted != null)) {
            throw new ParameterException(
                    spec.commandLine(), "give either a topic or a partition, as TOPIC[:P], or --all");
        }
        PartitionResults results = new PartitionResults(single().isPresent());
        try (Admin admin = cluster.admin();
                Progress progress = new Progress(spec.commandLine())) {
            NodeReplicas replicas = new NodeReplicas(cluster, admin, node);
            List<TopicPartition> named = wanted == null ? List.of() : replicas.requireHeld(wanted);
            replicas.requireLive();
            NodeRepair repair = new NodeRepair(replicas, results, progress);
            List<TopicPartition> selected = all ? repair.stopped() : named;
            if (selected.isEmpty()) {
                progress.out()
                        .println("There is nothing to repair: no replica has stopped on node " + node
                                + ". Replicas on a full disk need free space, not a repair");
            } else {
                repair(selected, replicas, repair, results, progress.out());
            }
        }
        results.print(spec.commandLine(), output);
        results.requireNoFailures(
                spec.commandLine(),
                count -> Counts.of(count, "replica") + " on node " + node
                        + " could not be repaired; run 'barnabas status' to see what to do");
    }

    private Optional<TopicPartition> single() {
        return Optional.ofNullable(wanted).flatMap(PartitionRef::single);
    }

    private void repair(
            List<TopicPartition> selected,
            NodeReplicas replicas,
            NodeRepair repair,
            PartitionResults results,
            PrintWriter out) {
        Availability availability = new Availability(cluster, replicas.admin());
        List<TopicPartition> sourced = availability.withSourceForCopy(selected, results);
        repair.requireDirectory(sourced);
        List<TopicPartition> failed = new ArrayList<>(all ? sourced : repair.failedAmong(sourced));
        List<TopicPartition> unread = sourced.stream()
                .filter(Predicate.not(Set.copyOf(failed)::contains))
                .toList();
        if (!confirmation.proceed(() -> losses(replicas, failed, unread))) {
            results.set(failed, "planned");
            results.set(unread, "unread");
            return;
        }
        // Reading a replica may have stopped it, and with it the partition.
        failed.addAll(availability.withSourceForCopy(repair.verify(unread), results));
        Optional<TopicPartition> single = single();
        if (single.isPresent() && failed.isEmpty()) {
            requireOnline(availability.offline(single.get()::equals));
            throw new CommandFailedException(repair.name(single.get())
                    + " is healthy: all its records were read, and there is nothing to repair. " + IF_REPLICAS_DIFFER);
        }
        int repaired = repair.awaitCopies(repair.begin(failed), noWait).size();
        if (single.isPresent()) {
            out.println("Partition " + wanted + " on node " + node
                    + (noWait
                            ? " is being rebuilt; 'barnabas partition describe " + wanted + "' shows the progress"
                            : " was rebuilt and is in sync"));
            out.flush();
            requireOnline(
                    availability.awaitOnline(single.get()::equals, noWait ? Duration.ZERO : NodeRepair.STALL_TIMEOUT));
        } else if (failed.isEmpty() && results.failures().isEmpty()) {
            out.println(
                    "There is nothing to repair: node " + node + " has read its " + Counts.of(unread.size(), "replica")
                            + " of " + wanted + ", and found no damage. " + IF_REPLICAS_DIFFER);
        } else {
            out.println("Node " + node + (noWait ? " has started to copy " : " has copied ")
                    + Counts.of(repaired, "replica") + " from the other nodes");
        }
    }

    /** A dry run reads no replica, since one that is found damaged stops. */
    private List<String> losses(NodeReplicas replicas, List<TopicPartition> failed, List<TopicPartition> unread) {
        new Permissions(cluster, replicas.admin()).requireAlterCluster();
        List<String> losses = new ArrayList<>(replicas.deletionOf(failed));
        if (!unread.isEmpty()) {
            losses.add("This reads all files of " + PartitionRef.names(unread) + " on node " + node
                    + ". A replica that is damaged is deleted and copied again from the leader.");
        }
        return losses;
    }

    private static void requireOnline(List<PartitionHealth> offline) {
        if (!offline.isEmpty()) {
            throw new CommandFailedException(Availability.explain(offline.getFirst()));
        }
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
