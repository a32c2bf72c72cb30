package io.barnabas.log.compact;

/** Decides which of the expired tombstones and transaction markers in a group of segments are removed. */
final class Removals {

    private long limit;
    private long removedTo;
    private long firstKept = Long.MAX_VALUE;

    /** Begins a group of segments, with the log's {@link CleanableLog#removalLimit}. */
    void begin(long removalLimit) {
        limit = removalLimit;
        removedTo = 0;
    }

    /** Returns whether the expired tombstone or marker at an offset is removed, and notes the answer. */
    boolean removes(long offset) {
        if (offset >= limit) {
            firstKept = Math.min(firstKept, offset);
            return false;
        }
        removedTo = Math.max(removedTo, offset + 1);
        return true;
    }

    /** The offset after the last one that the group loses; 0 if it loses none. */
    long removedTo() {
        return removedTo;
    }

    /** The first offset of all groups that is kept only because of the limit; {@link Long#MAX_VALUE} if there is none. */
    long firstKept() {
        return firstKept;
    }
}
