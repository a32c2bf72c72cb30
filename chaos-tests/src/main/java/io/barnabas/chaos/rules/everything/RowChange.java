package io.barnabas.chaos.rules.everything;

/**
 * A new value or a tombstone for a key in partition 0 of a compacted topic. A key gets no change after a tombstone.
 *
 * @param offset -1 unless the record was acknowledged
 */
public record RowChange(String key, String topic, boolean isTombstone, long sentMs, long offset, Outcome outcome) {

    /** The outcome of the transaction. A change without one is committed as soon as it is stored. */
    public enum Outcome {
        UNKNOWN,
        COMMITTED,
        ABORTED
    }

    public RowChange storedAt(long stored) {
        return new RowChange(key, topic, isTombstone, sentMs, stored, outcome);
    }

    public RowChange with(Outcome known) {
        return new RowChange(key, topic, isTombstone, sentMs, offset, known);
    }
}
