package io.barnabas.net.feature.backup.read;

/**
 * Offsets of a partition that a restore cannot bring back.
 *
 * @param to the offset after the last one; {@link #UNKNOWN} when nothing tells whether there were any
 */
public record Gap(long from, long to, Kind kind, String reason) {
    public static final long UNKNOWN = Long.MAX_VALUE;

    /** The causes that a restore tells apart. */
    public enum Kind {
        /** The records were not uploaded yet, or a recovery has given them up. */
        EXPECTED,
        /** The store should have the records. */
        LOST,
        /** A restore of an earlier time brings only the records that compaction has left. */
        COMPACTED
    }

    public boolean isLoss() {
        return kind != Kind.EXPECTED;
    }

    @Override
    public String toString() {
        if (to == UNKNOWN) {
            return "any records from offset " + from + " onward: " + reason;
        }
        return (to - from == 1 ? "offset " + from : "offsets " + from + " to " + (to - 1)) + ": " + reason;
    }
}
