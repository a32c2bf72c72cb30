package io.barnabas.cli.node;

import io.barnabas.cli.aside.LeavingNodes;
import io.barnabas.cli.partition.Availability;
import io.barnabas.cli.partition.MoveProgress;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.shared.Progress;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Removes nodes from a cluster whose feature level has no balancer yet, as has to be done with a lost node before an upgrade
 * can be finished. The command itself plans the moves.
 */
final class DecommissionByMoves {

    private final ClusterClient cluster;
    private final List<Integer> nodes;
    private final boolean keepsRunning;
    private final Progress progress;

    DecommissionByMoves(ClusterClient cluster, List<Integer> nodes, boolean keepsRunning, Progress progress) {
        this.progress = progress;
        this.cluster = cluster;
        this.nodes = List.copyOf(nodes);
        this.keepsRunning = keepsRunning;
    }

    /** Makes all checks, and returns the new replicas of the partitions that would move. */
    Map<TopicPartition, List<Integer>> check(Admin admin) {
        return check(admin, new ClusterReplicas(cluster, admin), drainings(admin));
    }

    private List<Draining> drainings(Admin admin) {
        return nodes.stream().map(node -> new Draining(cluster, admin, node)).toList();
    }

    /** Returns the moves that were planned at the beginning. */
    Map<TopicPartition, List<Integer>> run(Admin admin, PrintWriter out, boolean dryRun) {
        ClusterReplicas replicas = new ClusterReplicas(cluster, admin);
        List<Draining> drainings = drainings(admin);
        Map<TopicPartition, List<Integer>> moves = check(admin, replicas, drainings);
        if (dryRun) {
            moves.forEach((partition, to) -> out.println(line(partition, to)));
            if (moves.isEmpty()) {
                nodes.forEach(node -> out.println("node " + node + " has no replicas to move"));
            }
            return moves;
        }
        drainings.forEach(draining -> draining.set(true));
        List<Integer> unfinished = new ArrayList<>(nodes);
        try {
            empty(admin, replicas, out);
            for (Integer node : nodes) {
                unregister(admin, replicas, node, out);
                unfinished.remove(/* element */ node);
            }
            return moves;
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    e.getMessage()
                            + unfinished.stream()
                                    .map(DecommissionByMoves::advice)
                                    .collect(Collectors.joining()),
                    e);
        }
    }

    private static String advice(int node) {
        return ". Node " + node
                + " is still part of the cluster, but leads no partitions. Run the same command to continue,"
                + " or 'barnabas node drain " + node + " --undo' to let the node lead again";
    }

    /** Makes every check that can refuse the command, for the dry run and the real one, and returns the moves. */
    private Map<TopicPartition, List<Integer>> check(Admin admin, ClusterReplicas replicas, List<Draining> drainings) {
        nodes.forEach(replicas::node);
        nodes.forEach(node -> requireNoVoter(admin, node));
        new Permissions(cluster, admin).requireAlterCluster();
        drainings.forEach(Draining::validate);
        Map<TopicPartition, List<Integer>> moves = plan(replicas);
        requireLeaders(cluster, admin, nodes, moves::containsKey);
        return moves;
    }

    /**
     * Fails for a partition that lacks a majority without the nodes that leave, since its move would wait for ever. One that
     * waits for another node goes on when that is started.
     */
    static void requireLeaders(
            ClusterClient cluster, Admin admin, List<Integer> leaving, Predicate<TopicPartition> moves) {
        new Availability(cluster, admin)
                .offline(moves).stream()
                        .filter(partition ->
                                partition.cause().lacksMajority() && leaving.containsAll(Availability.down(partition)))
                        .findFirst()
                        .ifPresent(partition -> {
                            throw new CommandFailedException(
                                    "a partition cannot move without a leader. " + Availability.explain(partition));
                        });
    }

    private void empty(Admin admin, ClusterReplicas replicas, PrintWriter out) {
        // Topics that are created meanwhile may have come to the nodes all the same.
        for (Map<TopicPartition, List<Integer>> moves = plan(replicas); !moves.isEmpty(); moves = plan(replicas)) {
            move(admin, out, moves);
        }
        LeavingNodes.requireNoSetAsideLogs(cluster, nodes, out);
        nodes.forEach(node -> out.println("node " + node + " has no replicas"));
    }

    private void unregister(Admin admin, ClusterReplicas replicas, int node, PrintWriter out) {
        if (!keepsRunning || replicas.node(node).isFenced()) {
            awaitStopped(replicas, node, out);
            cluster.get(admin.unregisterBroker(node).all());
            out.println("node " + node + " is no longer part of the cluster");
        }
    }

    private Map<TopicPartition, List<Integer>> plan(ClusterReplicas replicas) {
        Map<Integer, String> live = replicas.nodes().stream()
                .filter(known -> !known.isFenced())
                .collect(Collectors.toMap(Node::id, known -> known.rack() == null ? "" : known.rack()));
        Map<TopicPartition, List<Integer>> present = new HashMap<>();
        replicas.partitions()
                .forEach((partition, info) -> present.put(
                        partition, info.replicas().stream().map(Node::id).toList()));
        // A partition that moves lists its old and its new replicas. One that already leaves the nodes keeps its
        // target.
        Map<TopicPartition, List<Integer>> moves = new TreeMap<>(PartitionRef.ORDER);
        replicas.reassignments().forEach((partition, move) -> {
            List<Integer> target = move.replicas().stream()
                    .filter(id -> !move.removingReplicas().contains(id))
                    .toList();
            present.put(partition, target);
            if (move.removingReplicas().stream().anyMatch(nodes::contains)) {
                moves.put(partition, target);
            }
        });
        moves.putAll(new Evacuation(Set.copyOf(nodes), live).plan(present));
        return moves;
    }

    private void requireNoVoter(Admin admin, int node) {
        QuorumInfo quorum = cluster.get(admin.describeMetadataQuorum().quorumInfo());
        if (quorum.voters().stream().anyMatch(voter -> voter.replicaId() == node)) {
            String successor = quorum.observers().stream()
                    .map(QuorumInfo.ReplicaState::replicaId)
                    .filter(other -> !nodes.contains(other))
                    .min(Comparator.naturalOrder())
                    .map(other ->
                            "Make another node a voter with 'barnabas quorum add-voter " + other + "', and then remove")
                    .orElse("Add a node that can replace it as a voter, or continue with fewer voters: remove");
            throw new CommandFailedException("node " + node + " is a voter in the metadata quorum. " + successor
                    + " this voter with 'barnabas quorum remove-voter " + node + "'");
        }
    }

    private void move(Admin admin, PrintWriter out, Map<TopicPartition, List<Integer>> moves) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> wanted = new HashMap<>();
        moves.forEach((partition, to) -> {
            out.println(line(partition, to));
            wanted.put(partition, Optional.of(new NewPartitionReassignment(to)));
        });
        out.flush();
        cluster.get(admin.alterPartitionReassignments(wanted).all());
        new MoveProgress(cluster, admin, progress).await(moves.keySet());
    }

    private static String line(TopicPartition partition, List<Integer> to) {
        return PartitionRef.name(partition) + " moves to nodes " + to;
    }

    /** Waits until the node is stopped, since a node that runs would register again at once. */
    private void awaitStopped(ClusterReplicas replicas, int node, PrintWriter out) {
        boolean said = false;
        while (!replicas.node(node).isFenced()) {
            if (!said) {
                said = true;
                out.println("stop node " + node + " now; waiting until it has stopped");
                out.flush();
            }
            MoveProgress.pause();
        }
    }
}
