package io.barnabas.metadata.rules.group;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Set operations on partitions by topic id, or on tasks by subtopology; a topic without partitions is never in a result. */
final class PartitionSets {

    private PartitionSets() {}

    static <K> boolean contains(Map<K, Set<Integer>> all, K topic, int partition) {
        return all.getOrDefault(topic, Set.of()).contains(partition);
    }

    /** Returns the partitions that are in both. */
    static <K> Map<K, Set<Integer>> common(Map<K, Set<Integer>> one, Map<K, Set<Integer>> other) {
        Map<K, Set<Integer>> result = new HashMap<>();
        one.forEach((topic, partitions) -> {
            Set<Integer> both = new TreeSet<>(partitions);
            both.retainAll(other.getOrDefault(topic, Set.of()));
            putUnlessEmpty(result, topic, both);
        });
        return result;
    }

    /** Returns the partitions that are in the first and not in the second. */
    static <K> Map<K, Set<Integer>> without(Map<K, Set<Integer>> all, Map<K, Set<Integer>> taken) {
        Map<K, Set<Integer>> result = new HashMap<>();
        all.forEach((topic, partitions) -> {
            Set<Integer> left = new TreeSet<>(partitions);
            left.removeAll(taken.getOrDefault(topic, Set.of()));
            putUnlessEmpty(result, topic, left);
        });
        return result;
    }

    /** Returns the partitions that are in either. */
    static <K> Map<K, Set<Integer>> union(Map<K, Set<Integer>> one, Map<K, Set<Integer>> other) {
        Map<K, Set<Integer>> result = new HashMap<>();
        one.forEach((topic, partitions) -> putUnlessEmpty(result, topic, new TreeSet<>(partitions)));
        other.forEach((topic, partitions) -> {
            if (!partitions.isEmpty()) {
                result.computeIfAbsent(topic, any -> new TreeSet<>()).addAll(partitions);
            }
        });
        return result;
    }

    /** Returns the partitions of these topics. */
    static <K> Map<K, Set<Integer>> ofTopics(Map<K, Set<Integer>> all, Set<K> topics) {
        Map<K, Set<Integer>> result = new HashMap<>();
        all.forEach((topic, partitions) -> {
            if (topics.contains(topic)) {
                putUnlessEmpty(result, topic, new TreeSet<>(partitions));
            }
        });
        return result;
    }

    private static <K> void putUnlessEmpty(Map<K, Set<Integer>> result, K topic, Set<Integer> partitions) {
        if (!partitions.isEmpty()) {
            result.put(topic, partitions);
        }
    }
}
