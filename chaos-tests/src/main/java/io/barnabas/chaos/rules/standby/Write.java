package io.barnabas.chaos.rules.standby;

import org.apache.kafka.common.TopicPartition;

/**
 * A record that a client sent to the source, with its outcome as the client knows it.
 *
 * @param session the instance of the producer, unique within the run
 * @param key a key that no other round uses
 * @param offset the acknowledged offset, or -1
 * @param acknowledgedNs the time at which the client learned that the record is committed, if it did
 */
public record Write(
        RecordId id,
        long session,
        TopicPartition partition,
        String key,
        Outcome outcome,
        long offset,
        long acknowledgedNs) {

    /** The outcome of a write. */
    public enum Outcome {
        /** Acknowledged, and so is the commit of its transaction, if it has one. */
        COMMITTED,
        /** The client never asked to commit its transaction. */
        ABORTED,
        UNKNOWN
    }

    public boolean isCommitted() {
        return outcome == Outcome.COMMITTED;
    }

    @Override
    public String toString() {
        return "record " + id + " at " + partition + "@" + offset;
    }
}
