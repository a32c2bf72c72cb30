package io.barnabas.chaos.rules.everything;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The state of a cluster that has reported good health at the end of a plan.
 *
 * @param records the places at which a new consumer has read each key
 * @param isCommitted whether that consumer read only committed records
 * @param positions the committed offsets of the applications
 * @param inSync the size of each partition's ISR
 * @param failures the requests of new clients that did not succeed
 */
public record FinalState(
        Map<String, List<Position>> records,
        boolean isCommitted,
        Map<TopicPartition, Long> positions,
        Map<TopicPartition, Integer> inSync,
        List<String> failures) {

    /** The prefix of the keys in an application's output. */
    public static final String COPY = "copy-";

    public record Position(TopicPartition partition, long offset) {}

    List<Position> find(String key) {
        return records.getOrDefault(key, List.of());
    }
}
