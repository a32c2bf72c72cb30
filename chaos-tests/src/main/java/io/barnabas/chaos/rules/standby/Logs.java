package io.barnabas.chaos.rules.standby;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The records that a {@code read_committed} consumer found in one cluster.
 *
 * @param partitions the records of each partition, in the order of their offsets
 * @param compactedTopics the topics in which a record may be gone if a later one has its key
 */
public record Logs(Map<TopicPartition, List<Entry>> partitions, Set<String> compactedTopics) {

    public static final Logs EMPTY = new Logs(Map.of(), Set.of());

    /** One record. */
    public record Entry(long offset, RecordId id, String key, long timestamp) {}

    public List<Entry> of(TopicPartition partition) {
        return partitions.getOrDefault(partition, List.of());
    }

    boolean isCompacted(TopicPartition partition) {
        return compactedTopics.contains(partition.topic());
    }

    Map<String, Entry> newestByKey(TopicPartition partition) {
        Map<String, Entry> newest = new HashMap<>();
        of(partition).forEach(entry -> newest.put(entry.key(), entry));
        return newest;
    }
}
