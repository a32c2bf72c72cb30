package io.barnabas.chaos.rules.everything;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The state of a cluster that has reported good health at the end of a plan. After a failover, it is the new primary.
 *
 * @param records the places at which a new consumer has read each key
 * @param isCommitted whether that consumer read only committed records
 * @param saved the keys that a reverse has saved on the old cluster
 * @param positions the committed offsets of the applications
 * @param inSync the size of each partition's ISR
 * @param schemas the schemas that the registry has for the ids that it has given
 * @param failures the requests of clients that did not succeed
 */
public record FinalState(
        Map<String, List<Position>> records,
        boolean isCommitted,
        Set<String> saved,
        Map<TopicPartition, Long> positions,
        Map<TopicPartition, Integer> inSync,
        Map<Integer, String> schemas,
        List<Copy> copies,
        List<String> failures) {

    /** The prefix of the keys in an application's output. */
    public static final String COPY = "copy-";

    public record Position(TopicPartition partition, long offset) {}

    /**
     * A standby that is said to be current, or a topic that is said to be restored.
     *
     * @param records the places of its keys, under the names of the original topics
     * @param ends the offsets below which it must have all records of these partitions
     */
    public record Copy(String name, Map<String, List<Position>> records, Map<TopicPartition, Long> ends) {}

    List<Position> find(String key) {
        return records.getOrDefault(key, List.of());
    }
}
