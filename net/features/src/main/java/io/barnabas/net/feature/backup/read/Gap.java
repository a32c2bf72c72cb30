package io.barnabas.net.feature.backup.read;

/**
 * Offsets of a partition that a restore cannot bring back.
 *
 * @param to the offset after the last one; {@link #UNKNOWN} when nothing tells whether there were any
 * @param isLoss whether the store should have them; otherwise they were not uploaded yet, or a recovery has given them up
 */
public record Gap(long from, long to, boolean isLoss, String reason) {
    public static final long UNKNOWN = Long.MAX_VALUE;

    /** The reason for offsets of which a restore of an earlier time brings only the records that compaction has left. */
    public static final String COMPACTED = "compacted after that time";

    @Override
    public String toString() {
        if (to == UNKNOWN) {
            return "any records from offset " + from + " onward: " + reason;
        }
        return (to - from == 1 ? "offset " + from : "offsets " + from + " to " + (to - 1)) + ": " + reason;
    }
}
