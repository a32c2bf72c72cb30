package io.barnabas.cli.node;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.PartitionRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Plans new places for the replicas of nodes that leave: each moves to the node with the fewest replicas that has none of
 * the partition, on a rack that the partition does not use yet where there is one. The new replica takes the place of the
 * old one in the list, so that preferred leadership moves with it.
 */
final class Evacuation {

    private final Set<Integer> leaving;
    private final Map<Integer, String> racks;
    private final Map<Integer, Integer> loads = new HashMap<>();

    /**
     * Creates the plan for the nodes that leave.
     *
     * @param racks live nodes and their racks; a node without a rack is one of its own
     */
    Evacuation(Set<Integer> leaving, Map<Integer, String> racks) {
        this.leaving = Set.copyOf(leaving);
        this.racks = Map.copyOf(racks);
    }

    /**
     * Returns the new replicas of every partition that has one on those nodes.
     *
     * @param replicas the replicas of all partitions
     * @throws CommandFailedException when there is no other node for a partition's replica
     */
    Map<TopicPartition, List<Integer>> plan(Map<TopicPartition, List<Integer>> replicas) {
        replicas.values().forEach(list -> list.forEach(id -> loads.merge(id, 1, Integer::sum)));
        Map<TopicPartition, List<Integer>> ordered = new TreeMap<>(PartitionRef.ORDER);
        ordered.putAll(replicas);
        Map<TopicPartition, List<Integer>> moves = new HashMap<>();
        ordered.forEach((partition, present) -> {
            if (present.stream().anyMatch(leaving::contains)) {
                moves.put(partition, replaced(partition, present));
            }
        });
        return moves;
    }

    private List<Integer> replaced(TopicPartition partition, List<Integer> present) {
        List<Integer> replicas = new ArrayList<>(present);
        for (int i = 0; i < replicas.size(); i++) {
            if (leaving.contains(replicas.get(i))) {
                int to = successor(replicas)
                        .orElseThrow(() -> new CommandFailedException(
                                "partition " + PartitionRef.name(partition) + " has replicas on nodes " + present
                                        + " and there is no other live node to move it to; add a node"
                                        + fewerReplicas(partition, present)));
                loads.merge(to, 1, Integer::sum);
                replicas.set(i, to);
            }
        }
        return List.copyOf(replicas);
    }

    private Optional<Integer> successor(List<Integer> replicas) {
        Set<String> used = new HashSet<>();
        replicas.stream().filter(id -> !leaving.contains(id)).map(this::rack).forEach(used::add);
        return racks.keySet().stream()
                .filter(id -> !leaving.contains(id) && !replicas.contains(id))
                .min(Comparator.<Integer, Boolean>comparing(id -> used.contains(rack(id)))
                        .thenComparing(id -> loads.getOrDefault(id, 0))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private String fewerReplicas(TopicPartition partition, List<Integer> present) {
        String staying = present.stream()
                .filter(id -> !leaving.contains(id))
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        return staying.isEmpty()
                ? ""
                : ", or reduce its replicas with 'barnabas partition move " + PartitionRef.name(partition) + " --to "
                        + staying + "'";
    }

    private String rack(int id) {
        return racks.getOrDefault(id, "").isEmpty() ? "node " + id : "rack " + racks.get(id);
    }
}
