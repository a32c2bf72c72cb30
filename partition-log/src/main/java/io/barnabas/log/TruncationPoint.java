package io.barnabas.log;

/** A leader's answer to the question where its log can be truncated; see {@link PartitionReplica#truncationPoint}. */
public sealed interface TruncationPoint {

    /**
     * The log is closed, and all of it is committed.
     *
     * @param generation the generation of members in which that holds. If the metadata has begun this generation while the
     *     topic was closed, no client's record is ever committed at or above {@code endOffset}
     * @param offset the greatest offset at which the log can be truncated; 0 when it has to begin anew
     */
    record Found(long generation, long endOffset, long offset) implements TruncationPoint {

        /** Whether there is anything to truncate. */
        public boolean removesRecords() {
            return offset < endOffset;
        }
    }

    /** The replica cannot answer yet. */
    record NotReady(String reason) implements TruncationPoint {}
}
