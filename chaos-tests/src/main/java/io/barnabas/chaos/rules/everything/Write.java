package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;
import org.apache.kafka.common.TopicPartition;

/**
 * A record whose fate its producer knows. Times are milliseconds since the start of the plan.
 *
 * @param key unique among all records of the plan
 * @param topic the topic in which consumers find the record
 * @param partition -1 for a scheduled or aborted record
 * @param offset -1 for a scheduled or aborted record
 */
public record Write(String key, String topic, int partition, long offset, long sentMs, boolean isAborted) {

    public boolean hasOffset() {
        return offset >= 0;
    }

    FinalState.Position position() {
        return new FinalState.Position(new TopicPartition(topic, partition), offset);
    }

    void report(Findings findings, String problem) {
        findings.broken(
                key + " (" + topic + (hasOffset() ? ":" + partition + " at offset " + offset : "") + ", sent at "
                        + sentMs + " ms) " + problem,
                Place.of(topic));
    }
}
