package io.barnabas.tables.rules;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.LocalDate;

/**
 * What the manifests say about a data file.
 *
 * @param size the result of {@link #size(long, int)}
 * @param deleted the rows that have position deletes
 * @param badRows the rows that have an error
 */
public record FileFacts(FileName name, long size, long rows, long deleted, long badRows, Times times, Keys keys) {
    /** The size at which a file is full. */
    public static final long TARGET_BYTES = 32 << 20;

    /** Each row group takes heap until its file is finished, however well it is compressed. */
    private static final long BYTES_PER_ROW_GROUP = 2 << 20;

    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    /** All earlier timestamps count as one day, and so do all later ones. They come from a wrong clock or unit. */
    private static final long FIRST_DAY = LocalDate.of(2000, 1, 1).toEpochDay();

    private static final long LAST_DAY = LocalDate.of(2100, 1, 1).toEpochDay();

    /** The timestamps of the rows, with -1 for a row that has none. */
    public record Times(long oldestMs, long newestMs) {
        /** Those of a file from release 0.4.0, which lacks some statistics. */
        public static final Times UNKNOWN = new Times(-1, Long.MAX_VALUE);
    }

    /**
     * The keys of the rows.
     *
     * @param nulls the rows without one
     * @param lowest in mode latest, the first sort key; empty otherwise
     */
    public record Keys(long nulls, ByteString lowest, ByteString highest) {}

    /** Returns the size by which a file is judged. */
    public static long size(long bytes, int rowGroups) {
        return Math.max(bytes, (rowGroups - 1) * BYTES_PER_ROW_GROUP);
    }

    /** Returns the day in UTC by which a row is filed; -1 without a timestamp. */
    public static long dayOf(long timestampMs) {
        return timestampMs < 0 ? -1 : Math.clamp(timestampMs / DAY_MS, FIRST_DAY, LAST_DAY);
    }

    public boolean hasSeveralDays() {
        return dayOf(times.oldestMs()) != dayOf(times.newestMs());
    }

    public boolean hasKeys() {
        return keys.nulls() < rows;
    }

    /** Returns the time by which a row of this file expires. Without a timestamp, that is the end of the day of its conversion. */
    public long ageOf(long timestampMs) {
        return timestampMs < 0 ? (name.day() + 1) * DAY_MS : timestampMs;
    }
}
