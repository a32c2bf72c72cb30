package io.barnabas.net.common.rules;

/** The rule that a group has no lag in a partition if only transaction markers follow its position. The console repeats it. */
public final class MarkerLag {
    /** A larger lag is taken for records: markers in a row are those of transactions that were open at the same time. */
    private static final long MAX_MARKERS = 1_000;

    private MarkerLag() {}

    /** Whether the offsets from a position to the end have to be read to know the lag. */
    public static boolean isPossible(long position, long end) {
        return position < end && position >= end - MAX_MARKERS;
    }
}
