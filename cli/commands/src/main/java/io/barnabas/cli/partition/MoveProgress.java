package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.admin.report.ReplicaCondition;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Watches partitions that move to other nodes, and reports changes until all have arrived. */
public final class MoveProgress {

    private static final long POLL_MS = 500;

    private final ClusterClient cluster;
    private final Admin admin;
    private final Progress progress;
    private final ReplicaCopies copies;
    private final Map<TopicPartition, String> said = new HashMap<>();
    private final Map<TopicPartition, List<Integer>> arrived = new HashMap<>();

    /** The state of a new replica, and whether it keeps the move from going on. */
    private record State(String text, boolean isObstacle) {}

    public MoveProgress(ClusterClient cluster, Admin admin, Progress progress) {
        this.cluster = cluster;
        this.admin = admin;
        this.progress = progress;
        this.copies = new ReplicaCopies(cluster, admin);
    }

    /**
     * Waits until none of the partitions moves any more, and returns their replicas.
     *
     * @throws CommandFailedException when the progress cannot be read any more; the message says which partitions still move
     */
    public Map<TopicPartition, List<Integer>> await(Collection<TopicPartition> partitions) {
        Set<TopicPartition> moving = new HashSet<>(partitions);
        try (progress) {
            watch(moving);
            return arrived;
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    e.getMessage() + ". " + (partitions.size() - moving.size()) + " of " + partitions.size()
                            + " partitions have moved, and the others continue in the background; check them with"
                            + " 'barnabas partition describe "
                            + moving.iterator().next().topic() + "'",
                    e);
        }
    }

    private void watch(Set<TopicPartition> moving) {
        String activity = "Moving "
                + (moving.size() == 1
                        ? PartitionRef.name(moving.iterator().next())
                        : Counts.of(moving.size(), "partition"));
        while (!moving.isEmpty()) {
            Map<TopicPartition, PartitionReassignment> ongoing = new TreeMap<>(PartitionRef.ORDER);
            ongoing.putAll(cluster.get(admin.listPartitionReassignments(moving).reassignments()));
            noteArrivals(moving.stream()
                    .filter(partition -> !ongoing.containsKey(partition))
                    .sorted(PartitionRef.ORDER)
                    .toList());
            moving.retainAll(ongoing.keySet());
            if (!moving.isEmpty()) {
                describe(ongoing);
                progress.show(activity, copies.work());
                pause();
            }
        }
    }

    private void noteArrivals(List<TopicPartition> partitions) {
        Map<String, TopicDescription> topics = new HashMap<>();
        for (TopicPartition partition : partitions) {
            List<Integer> replicas = topics
                    .computeIfAbsent(partition.topic(), topic -> cluster.topic(admin, topic))
                    .partitions()
                    .get(partition.partition())
                    .replicas()
                    .stream()
                    .map(Node::id)
                    .toList();
            arrived.put(partition, replicas);
            say(
                    partition,
                    "has the replicas " + replicas.stream().map(String::valueOf).collect(Collectors.joining(",")),
                    true);
        }
    }

    private void describe(Map<TopicPartition, PartitionReassignment> ongoing) {
        Map<TopicPartition, List<Integer>> receivers = new HashMap<>();
        ongoing.forEach((partition, move) -> receivers.put(partition, move.addingReplicas()));
        var conditions = copies.observe(receivers);
        ongoing.forEach((partition, move) -> {
            List<State> states = move.addingReplicas().stream()
                    .map(node -> conditions.containsKey(node)
                            ? state(node, conditions.get(node).get(partition))
                            : new State("node " + node + " is not live", true))
                    .toList();
            say(
                    partition,
                    states.isEmpty()
                            ? "removing the replicas on nodes " + move.removingReplicas()
                            : states.stream().map(State::text).collect(Collectors.joining(", ")),
                    states.stream().anyMatch(State::isObstacle));
        });
    }

    private static State state(int node, @Nullable ReplicaCondition condition) {
        if (condition == null) {
            return new State("node " + node + " is starting to copy", false);
        }
        Optional<String> failure = condition.failure().map(reason -> "failed: " + reason);
        String text = failure.or(() -> condition
                        .copy()
                        .filter(copy -> copy.targetOffset() > copy.fromOffset())
                        .map(copy -> "is copying, at offset " + copy.offset() + " of " + copy.targetOffset()))
                .orElse("joins");
        return new State("node " + node + " " + text, failure.isPresent());
    }

    /** @param isImportant whether it is printed on a terminal too, which has the line of progress */
    private void say(TopicPartition partition, String what, boolean isImportant) {
        if (what.equals(said.put(partition, what))) {
            return;
        }
        String line = PartitionRef.name(partition) + " " + what;
        if (isImportant) {
            progress.out().println(line);
            progress.out().flush();
        } else {
            progress.step(line);
        }
    }

    /** Pauses until the next check. */
    public static void pause() {
        Pause.ofMillis(POLL_MS);
    }
}
