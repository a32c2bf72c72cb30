package io.barnabas.cli.partition.rules;

import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The replicas that {@code partition move} gives to partitions.
 *
 * @param nodes the nodes as the user has listed them
 * @param isWholeTopic whether the list is for all partitions of a topic, and not for one that was named
 */
public record MoveTargets(List<Integer> nodes, boolean isWholeTopic) {

    /** Returns a partition's replicas. The first is the preferred leader, so the partitions of a topic take turns with it. */
    public List<Integer> of(int partition) {
        List<Integer> replicas = new ArrayList<>(nodes);
        if (isWholeTopic) {
            Collections.rotate(replicas, -partition);
        }
        return List.copyOf(replicas);
    }

    /**
     * Returns why the cluster would refuse the list for a partition, in the cluster's words.
     *
     * @param present the nodes that have a replica of the partition now, which may keep it in any case
     */
    public Optional<String> validationError(
            List<Integer> present, Set<Integer> registered, Set<Integer> decommissioned) {
        if (nodes.isEmpty() || new HashSet<>(nodes).size() != nodes.size()) {
            return Optional.of("the replica list " + nodes + " is empty or contains a node twice");
        }
        return nodes.stream()
                .filter(node ->
                        !present.contains(node) && (!registered.contains(node) || decommissioned.contains(node)))
                .findFirst()
                .map(node -> "node " + node
                        + (registered.contains(node)
                                ? " is being decommissioned and cannot take new replicas"
                                : " is not registered"));
    }

    /**
     * Returns a sentence for each replication factor that the move lowers.
     *
     * @param factors the number of replicas of each partition by its name, without those that another move is adding
     */
    public List<String> losses(Map<String, Integer> factors) {
        Map<Integer, List<String>> lowered = new TreeMap<>();
        factors.forEach((partition, factor) -> {
            if (factor > nodes.size()) {
                lowered.computeIfAbsent(factor, _ -> new ArrayList<>()).add(partition);
            }
        });
        return lowered.entrySet().stream()
                .map(some -> "This reduces the number of replicas of " + Words.some(some.getValue()) + " from "
                        + some.getKey() + " to " + nodes.size() + ", and deletes the other replicas. The loss of "
                        + Words.count(nodes.size(), "disk") + " then loses all records.")
                .toList();
    }
}
