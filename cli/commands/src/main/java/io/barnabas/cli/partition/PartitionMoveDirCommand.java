package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.admin.report.ReplicaCondition;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves a replica to another log directory of its node. */
@Command(
        name = "move-dir",
        description = {
            "Move a node's replicas of a partition or topic to another log directory on the same node.",
            "The command returns as soon as the move has started, and the partition stays available. A"
                    + " failed replica is deleted and copied again from the leader."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas partition move-dir orders:0 --node 1 --to /disk2/barnabas"})
final class PartitionMoveDirCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(
            paramLabel = "TOPIC[:P]",
            converter = PartitionRef.Converter.class,
            description = "A topic, or a single partition as TOPIC:PARTITION.")
    private PartitionRef wanted;

    @Option(names = "--node", paramLabel = "N", required = true, description = "The node's id.")
    private int node;

    @Option(
            names = "--to",
            paramLabel = "DIR",
            required = true,
            description = "The target log directory, as shown by 'node log-dirs'.")
    private String directory;

    @Override
    public void run() {
        boolean isSingle = wanted.single().isPresent();
        PartitionResults results = new PartitionResults(isSingle);
        try (Admin admin = cluster.admin()) {
            NodeReplicas replicas = new NodeReplicas(cluster, admin, node);
            // For one partition the node's own checks suffice.
            List<TopicPartition> partitions = isSingle ? wanted.expand(cluster, admin) : check(replicas);
            Map<TopicPartition, ReplicaCondition> conditions =
                    replicas.conditions(partitions).orElse(Map.of());
            List<TopicPartition> failed = partitions.stream()
                    .filter(partition -> Optional.ofNullable(conditions.get(partition))
                            .flatMap(ReplicaCondition::failure)
                            .isPresent())
                    .toList();
            new Availability(cluster, admin).withSourceForCopy(failed, results);
            if (results.failures().isEmpty()) {
                move(partitions, failed, replicas, results);
            }
        }
        results.print(spec.commandLine(), output);
        results.requireNoFailures(
                spec.commandLine(), count -> Counts.of(count, "replica") + " of " + wanted + " cannot move");
    }

    private void move(
            List<TopicPartition> partitions,
            List<TopicPartition> failed,
            NodeReplicas replicas,
            PartitionResults results) {
        if (confirmation.isDryRun()) {
            if (wanted.single().isPresent()) {
                check(replicas);
            }
            results.set(partitions, "planned");
            output.messages()
                    .println(Counts.of(partitions.size(), "replica") + " of " + wanted + " would move to " + directory
                            + " on node " + node);
        }
        if (!confirmation.proceed(() -> replicas.deletionOf(failed))) {
            return;
        }
        List<TopicPartition> moving =
                results.send(cluster, partitions, batch -> replicas.place(batch, _ -> directory), "was not moved");
        results.set(moving, "moving");
        String subject = wanted.single().isPresent()
                ? "Partition " + wanted
                : Counts.of(moving.size(), "replica") + " of " + wanted;
        output.messages()
                .println(subject + (moving.size() == 1 ? " is moving to " : " are moving to ") + directory + " on node "
                        + node + "; 'barnabas node log-dirs " + node + " --replicas' shows the progress");
    }

    /** Makes the checks of the node for all replicas together, and returns those that have to move. */
    private List<TopicPartition> check(NodeReplicas replicas) {
        List<TopicPartition> held = replicas.requireHeld(wanted);
        replicas.requireLive();
        new Permissions(cluster, replicas.admin()).requireAlterCluster();
        Map<String, LogDirDescription> directories = replicas.directories();
        LogDirDescription target =
                directories.get(Path.of(directory).normalize().toString());
        if (target == null || target.error() != null) {
            throw new CommandFailedException("node " + node + " has no log directory " + directory
                    + " that is online; 'barnabas node log-dirs " + node + "' shows them");
        }
        // A replica that is there and moves away has a copy in another directory, and the request cancels that move.
        Map<TopicPartition, ReplicaInfo> elsewhere = new HashMap<>();
        directories.values().stream()
                .filter(other -> !other.equals(target))
                .forEach(other -> elsewhere.putAll(other.replicaInfos()));
        List<TopicPartition> moving = held.stream()
                .filter(partition -> elsewhere.containsKey(partition)
                        || !target.replicaInfos().containsKey(partition))
                .toList();
        long bytes = moving.stream()
                .filter(partition -> !target.replicaInfos().containsKey(partition))
                .flatMap(partition -> Optional.ofNullable(elsewhere.get(partition)).stream())
                .mapToLong(ReplicaInfo::size)
                .sum();
        long usable = target.usableBytes().orElse(Long.MAX_VALUE);
        if (bytes > usable) {
            throw new CommandFailedException(wanted + " has " + Sizes.inWords(bytes) + " to move, but " + directory
                    + " has room for only " + Sizes.inWords(usable));
        }
        return moving;
    }
}
