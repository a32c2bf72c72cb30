package io.barnabas.cli.group.rules;

/** The new position of a group on a partition. */
public sealed interface OffsetReset {

    /** The first record that is kept. */
    record ToEarliest() implements OffsetReset {}

    /** The end of the partition. */
    record ToLatest() implements OffsetReset {}

    /** An offset. */
    record ToOffset(long offset) implements OffsetReset {}

    /** A number of records forward, or back if negative. */
    record ShiftBy(long records) implements OffsetReset {}

    /** The first record at or after a time. */
    record ToTime(long epochMs) implements OffsetReset {}

    /**
     * The offsets of a partition that a new position is computed from.
     *
     * @param committed the position now, or -1
     * @param earliest the first offset kept
     * @param latest the end offset
     * @param atTime the first offset at or after the time of a {@link ToTime}, or -1 when there is none
     */
    record Bounds(long committed, long earliest, long latest, long atTime) {}

    /**
     * Returns the new position, never outside of the partition. A time after the last record gives the end.
     *
     * @throws IllegalArgumentException for a shift without a position
     */
    default long target(Bounds bounds) {
        long wanted = switch (this) {
            case ToEarliest earliest -> bounds.earliest();
            case ToLatest latest -> bounds.latest();
            case ToOffset to -> to.offset();
            case ShiftBy shift -> shifted(bounds, shift.records());
            case ToTime time -> bounds.atTime() < 0 ? bounds.latest() : bounds.atTime();
        };
        return Math.clamp(wanted, bounds.earliest(), bounds.latest());
    }

    private static long shifted(Bounds bounds, long records) {
        long from = bounds.committed();
        if (from < 0) {
            throw new IllegalArgumentException("there is no committed offset to shift");
        }
        // Saturates rather than wraps around.
        return records > 0 && from > Long.MAX_VALUE - records ? Long.MAX_VALUE : from + records;
    }
}
