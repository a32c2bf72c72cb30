package io.barnabas.net.admin.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The admin request that reads the audit trail. */
public final class AuditMessages {

    /** The most entries in an answer. */
    public static final int MAX_ENTRIES = 1_000;

    private AuditMessages() {}

    /**
     * Selects entries. Gaps are selected by their time alone.
     *
     * @param user a principal; null for all
     * @param topic null for all
     */
    public record Query(
            long sinceMs,
            long untilMs,
            @Nullable String user,
            @Nullable String topic) {}

    /**
     * An entry of the trail.
     *
     * @param kind {@code change}, {@code rejection} or {@code gap}
     * @param count how often it has happened within a minute
     */
    public record Entry(long timeMs, String kind, String user, String address, int node, String text, long count) {}

    /**
     * The newest entries that match, the oldest first.
     *
     * @param warnings why others may be missing
     */
    public record Trail(List<Entry> entries, List<String> warnings) {}
}
