package io.barnabas.log.replication.rules;

/**
 * The end of a log, as elections compare it (Raft thesis, 3.6.1). A later epoch counts more than any number of records of
 * earlier ones, even if its leader has written nothing.
 *
 * @param epoch the last epoch in the log's history
 * @param endOffset the offset of the next record
 */
public record LogPosition(int epoch, long endOffset) {

    /**
     * Whether a log at this position is at least as up to date as one at the other, so that its replica may get the other's
     * vote.
     */
    public boolean isAtLeast(LogPosition other) {
        return epoch != other.epoch ? epoch > other.epoch : endOffset >= other.endOffset;
    }
}
