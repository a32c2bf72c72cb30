package io.barnabas.cli.partition;

import io.barnabas.cli.balance.BalancerClient;
import io.barnabas.cli.partition.rules.MoveTargets;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reassigns the replicas of a partition, or of all partitions of a topic. */
@Command(
        name = "move",
        description = {
            "Move a partition to other nodes, or change its number of replicas.",
            "The partition stays available, because new replicas are added before old replicas are"
                    + " removed. The first node in the list is the preferred leader. The command waits until the"
                    + " move is complete. Interrupting the command does not cancel the move.",
            "If you specify a topic, each of its partitions is assigned to all listed nodes, and the"
                    + " preferred leader rotates among them. If this reduces the number of replicas, scripts must"
                    + " pass --yes."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas partition move orders:0 --to 2,3,4",
            "  barnabas partition move orders --to 2,3,4 --dry-run"
        })
final class PartitionMoveCommand extends ClientCommand implements Runnable {

    private static final Duration BALANCER_TIMEOUT = Duration.ofSeconds(5);

    /** The time by which the node that describes a topic may be behind the one that has ended its move. */
    private static final Duration METADATA_LAG = Duration.ofSeconds(5);

    private static final String REPLICAS = "replicas";
    private static final String TARGET = "target";

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(
            paramLabel = "TOPIC[:P]",
            converter = PartitionRef.Converter.class,
            description = "A topic, or a single partition as TOPIC:PARTITION.")
    private PartitionRef wanted;

    @ArgGroup(multiplicity = "1")
    private Destination destination;

    /** The options for the new replicas. */
    static final class Destination {

        @Option(
                names = "--to",
                paramLabel = "N",
                split = ",",
                description = "The ids of the nodes that should have a replica.")
        private @Nullable List<Integer> nodes;

        @Option(
                names = "--cancel",
                description = "Cancel a move that is in progress, and return to the previous replicas.")
        @SuppressWarnings("UnusedVariable") // It makes picocli require one of the two options.
        private boolean cancel;
    }

    @Option(names = "--no-wait", description = "Do not wait until the partition has moved.")
    private boolean noWait;

    @Override
    public void run() {
        boolean isSingle = wanted.single().isPresent();
        PartitionResults results = new PartitionResults(isSingle, TARGET, REPLICAS);
        Optional<MoveTargets> targets =
                Optional.ofNullable(destination.nodes).map(nodes -> new MoveTargets(nodes, !isSingle));
        try (Admin admin = cluster.admin()) {
            List<TopicPartition> partitions = wanted.expand(cluster, admin);
            confirmation.watchTopics(cluster, admin, List.of(wanted.topic()));
            if (isSingle && !confirmation.isDryRun()) {
                // A script needs no checks here: the cluster makes them for the one partition.
                confirmation.ask(() -> check(admin, targets).losses());
                move(admin, partitions, targets, results);
            } else {
                Plan plan = check(admin, targets);
                if (confirmation.isDryRun()) {
                    describe(plan, targets, results);
                } else {
                    confirmation.demand(plan::losses);
                    move(admin, List.copyOf(plan.replicas().keySet()), targets, results);
                }
            }
            results.print(spec.commandLine(), output);
            results.requireNoFailures(
                    spec.commandLine(),
                    count -> count + " of " + Counts.of(partitions.size(), "partition")
                            + " failed; run the same command to retry them");
        }
    }

    /** @param replicas the partitions that the command changes, in order, with their present replicas */
    private record Plan(Map<TopicPartition, List<Integer>> replicas, List<String> losses) {}

    /** Makes the cluster's checks for all partitions, and changes nothing. */
    private Plan check(Admin admin, Optional<MoveTargets> targets) {
        List<TopicPartitionInfo> partitions = wanted.describe(cluster, admin);
        new Permissions(cluster, admin).requireAlterCluster();
        Map<TopicPartition, PartitionReassignment> moves =
                cluster.get(admin.listPartitionReassignments().reassignments());
        Map<TopicPartition, List<Integer>> replicas = new LinkedHashMap<>();
        Map<String, Integer> factors = new LinkedHashMap<>();
        for (TopicPartitionInfo described : partitions) {
            TopicPartition partition = new TopicPartition(wanted.topic(), described.partition());
            PartitionReassignment move = moves.get(partition);
            List<Integer> present = move != null
                    ? move.replicas()
                    : described.replicas().stream().map(Node::id).toList();
            if (targets.isPresent() || move != null) {
                replicas.put(partition, present);
                factors.put(
                        PartitionRef.name(partition),
                        present.size()
                                - (move == null ? 0 : move.addingReplicas().size()));
            }
        }
        if (replicas.isEmpty()) {
            throw new CommandFailedException("no move of " + wanted + " is in progress");
        }
        targets.ifPresent(target -> requireValid(admin, target, replicas.values()));
        return new Plan(replicas, targets.map(target -> target.losses(factors)).orElse(List.of()));
    }

    private void requireValid(Admin admin, MoveTargets targets, Collection<List<Integer>> replicas) {
        Set<Integer> registered =
                cluster
                        .get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                                .nodes())
                        .stream()
                        .map(Node::id)
                        .collect(Collectors.toSet());
        Set<Integer> decommissioned = new BalancerClient(cluster, admin)
                .statusIfAny(BALANCER_TIMEOUT).stream()
                        .flatMap(report -> report.nodes().stream())
                        .filter(node -> node.state() == NodeState.DECOMMISSIONED)
                        .map(BalanceReport.Node::id)
                        .collect(Collectors.toSet());
        for (List<Integer> present : replicas) {
            targets.validationError(present, registered, decommissioned).ifPresent(error -> {
                throw new CommandFailedException(error);
            });
        }
    }

    private void describe(Plan plan, Optional<MoveTargets> targets, PartitionResults results) {
        plan.replicas().forEach((partition, present) -> {
            Optional<List<Integer>> target = targets.map(all -> all.of(partition.partition()));
            results.put(partition, TARGET, target.orElse(null));
            results.put(partition, REPLICAS, present);
            if (!output.isJson()) {
                output.messages()
                        .println(PartitionRef.name(partition)
                                + target.map(nodes -> " would move from nodes " + present + " to " + nodes)
                                        .orElse(" would return to its previous nodes"));
            }
        });
        results.set(plan.replicas().keySet(), "planned");
        confirmation.proceed(plan::losses);
    }

    private void move(
            Admin admin, List<TopicPartition> partitions, Optional<MoveTargets> targets, PartitionResults results) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> changes = new HashMap<>();
        for (TopicPartition partition : partitions) {
            Optional<List<Integer>> target = targets.map(all -> all.of(partition.partition()));
            changes.put(partition, target.map(NewPartitionReassignment::new));
            results.put(partition, TARGET, target.orElse(null));
        }
        List<TopicPartition> moving = results.send(
                cluster,
                partitions,
                batch -> admin.alterPartitionReassignments(
                                batch.stream().collect(Collectors.toMap(partition -> partition, changes::get)))
                        .values(),
                targets.isPresent() ? "was not moved" : "was not moved back");
        results.set(moving, noWait ? "moving" : "moved");
        if (noWait) {
            moving.forEach(partition -> output.messages()
                    .println(PartitionRef.name(partition)
                            + targets.map(all -> " is moving to nodes " + all.of(partition.partition()))
                                    .orElse(" is returning to its previous nodes")));
        } else {
            new MoveProgress(cluster, admin, new Progress(spec.commandLine()))
                    .await(moving)
                    .forEach((partition, replicas) -> results.put(partition, REPLICAS, replicas));
            targets.ifPresent(all -> checkArrivals(admin, moving, all, results));
        }
    }

    /** A move also ends when another request cancels or replaces it. */
    private void checkArrivals(Admin admin, List<TopicPartition> moved, MoveTargets targets, PartitionResults results) {
        Map<TopicPartition, List<Integer>> elsewhere = elsewhere(admin, moved, targets);
        long deadline = System.nanoTime() + METADATA_LAG.toNanos();
        while (!elsewhere.isEmpty() && System.nanoTime() - deadline < 0) {
            MoveProgress.pause();
            elsewhere = elsewhere(admin, moved, targets);
        }
        elsewhere.forEach((partition, replicas) -> {
            if (results.isSingle()) {
                // Released scripts expect exit code 0 and the line that names the replicas.
                results.set(List.of(partition), "overridden");
            } else {
                results.fail(
                        partition,
                        PartitionRef.name(partition) + " is on nodes " + replicas
                                + ": another request has cancelled or replaced its move");
            }
        });
    }

    /** Returns the replicas of the partitions that are not on the target nodes. */
    private Map<TopicPartition, List<Integer>> elsewhere(Admin admin, List<TopicPartition> moved, MoveTargets targets) {
        Map<TopicPartition, List<Integer>> elsewhere = new HashMap<>();
        if (!moved.isEmpty()) {
            wanted.describe(cluster, admin)
                    .forEach(described -> elsewhere.put(
                            new TopicPartition(wanted.topic(), described.partition()),
                            described.replicas().stream().map(Node::id).toList()));
        }
        elsewhere.keySet().retainAll(Set.copyOf(moved));
        elsewhere.values().removeIf(replicas -> Set.copyOf(replicas).equals(Set.copyOf(targets.nodes())));
        return elsewhere;
    }
}
