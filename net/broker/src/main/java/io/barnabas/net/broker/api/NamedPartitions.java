package io.barnabas.net.broker.api;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Collects the partitions that a request names, each once. A request may name the same partition a hundred thousand times,
 * and must not get that many long answers.
 */
public final class NamedPartitions {

    private final Map<String, Set<Integer>> byTopic = new LinkedHashMap<>();

    /** Adds a partition; returns false when it was named before. */
    public boolean add(String topic, int partition) {
        return byTopic.computeIfAbsent(topic, name -> new LinkedHashSet<>()).add(partition);
    }

    /** Adds a topic with partitions, or with none. */
    public void addAll(String topic, Iterable<Integer> partitions) {
        Set<Integer> ofTopic = byTopic.computeIfAbsent(topic, name -> new LinkedHashSet<>());
        partitions.forEach(ofTopic::add);
    }

    /** Whether the request names the partition. */
    public boolean contains(String topic, int partition) {
        return byTopic.getOrDefault(topic, Set.of()).contains(partition);
    }

    /** Passes on each topic with its partitions, in the order in which they were first named. */
    public void forEach(BiConsumer<String, Set<Integer>> reader) {
        byTopic.forEach(reader);
    }

    /** Returns the partitions by topic. */
    public Map<String, Set<Integer>> byTopic() {
        return byTopic;
    }
}
