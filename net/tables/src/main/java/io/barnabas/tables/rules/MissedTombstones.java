package io.barnabas.tables.rules;

import io.barnabas.net.feature.table.shared.TableState.Position;
import java.time.Duration;

/**
 * Decides whether compaction may have removed a tombstone before a table of mode latest read it. The tombstone was uploaded after
 * the table last read its partition to the end, and has stayed for {@code delete.retention.ms} after that.
 */
public final class MissedTombstones {
    /** After this time the setting is not trusted, since it may have been lower meanwhile. */
    private static final long TRUSTED_MS = Duration.ofMinutes(10).toMillis();

    public enum Risk {
        NONE,
        /** The rows whose records are no longer in the log belong to deleted keys. */
        IN_LOG,
        /** The same, but some rows are older than the log, so nothing tells whether their keys are deleted. */
        BEYOND_LOG
    }

    private MissedTombstones() {}

    /** @param before the position from which offsets without records were found */
    public static Risk risk(Position before, long logStartOffset, long deleteRetentionMs, long nowMs) {
        // Twice the time, because the nodes' clocks may differ.
        long elapsedMs = 2 * Math.abs(nowMs - before.readMs());
        if (before.nextOffset() == before.firstOffset() || elapsedMs < Math.min(deleteRetentionMs, TRUSTED_MS)) {
            return Risk.NONE;
        }
        return elapsedMs >= deleteRetentionMs && logStartOffset > before.firstOffset() ? Risk.BEYOND_LOG : Risk.IN_LOG;
    }
}
