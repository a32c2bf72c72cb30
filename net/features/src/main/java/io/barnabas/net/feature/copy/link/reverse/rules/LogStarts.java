package io.barnabas.net.feature.copy.link.reverse.rules;

/**
 * The log start offsets of a partition on both clusters. They show which records a reverse cannot save, or does not.
 *
 * @param fork the fork offset; 0 if it is unknown
 */
public record LogStarts(long old, long primary, long fork) {

    /** Whether the old cluster has deleted records beyond the fork offset. */
    public boolean isTailDeleted() {
        return fork > 0 && old > fork;
    }

    /** Whether the old cluster has offsets below the fork offset that the new primary has deleted. */
    public boolean hasOlderRecords() {
        return hasOlderRecordsFrom(0);
    }

    /** Whether a truncation to an offset removes such offsets. */
    public boolean hasOlderRecordsFrom(long offset) {
        return Math.max(old, offset) < Math.min(primary, fork);
    }
}
