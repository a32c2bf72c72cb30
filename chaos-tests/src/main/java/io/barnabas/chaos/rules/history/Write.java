package io.barnabas.chaos.rules.history;

import org.apache.kafka.common.TopicPartition;

/**
 * A record as its producer knows it. It is recorded before it is sent, and again whenever the producer learns more.
 *
 * @param number unique within the run, and growing with each record of a producer
 * @param offset -1 until it is acknowledged, and for a scheduled record
 * @param changedMs the time at which the producer learned the outcome
 */
public record Write(
        long number,
        Content content,
        Origin origin,
        int partition,
        long offset,
        Outcome outcome,
        long sentMs,
        long changedMs)
        implements Fact {

    /** The partition of a record that the producer has yet to choose, or that the scheduler chooses. */
    public static final int UNKNOWN_PARTITION = -1;

    /** The kind and the key of a record, and the topic in which consumers find it. */
    public record Content(Kind kind, String topic, String key) {}

    public enum Kind {
        /** A record that compaction must keep. */
        PLAIN,
        /** Such a record that arrives later than its neighbors, and apart from its transaction. */
        SCHEDULED,
        /** A value of a key in a compacted topic. */
        ROW,
        /** The last record of such a key. */
        TOMBSTONE
    }

    /**
     * The sender of a record.
     *
     * @param client the transactional id, or a name that no other instance of a producer has
     * @param session the instance of the producer, whose records keep their order
     * @param transaction the number of the session's transaction, or 0 outside of one
     */
    public record Origin(String client, long session, int transaction) {}

    public enum Outcome {
        /** Acknowledged, and so is the commit of its transaction, if it has one. */
        COMMITTED,
        /** The producer has not asked to commit its transaction. */
        ABORTED,
        UNKNOWN
    }

    public Write storedAt(int newPartition, long newOffset) {
        return new Write(number, content, origin, newPartition, newOffset, outcome, sentMs, changedMs);
    }

    public Write with(Outcome known, long nowMs) {
        return new Write(number, content, origin, partition, offset, known, sentMs, nowMs);
    }

    public String key() {
        return content.key();
    }

    public String topic() {
        return content.topic();
    }

    public TopicPartition topicPartition() {
        return new TopicPartition(topic(), partition);
    }

    public boolean is(Kind kind) {
        return content.kind() == kind;
    }

    /** Whether compaction may remove the record. */
    public boolean isRow() {
        return is(Kind.ROW) || is(Kind.TOMBSTONE);
    }

    public boolean isCommitted() {
        return outcome == Outcome.COMMITTED;
    }

    public boolean isAborted() {
        return outcome == Outcome.ABORTED;
    }

    public boolean hasOffset() {
        return offset >= 0;
    }

    @Override
    public String toString() {
        return (is(Kind.TOMBSTONE) ? "the tombstone of " : "") + key() + " (" + topic()
                + (hasOffset() ? ":" + partition + " at offset " + offset : "") + ", sent at " + sentMs + " ms)";
    }
}
