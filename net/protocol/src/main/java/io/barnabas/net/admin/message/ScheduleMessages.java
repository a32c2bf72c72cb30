package io.barnabas.net.admin.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request for the waiting records of a schedule topic, and its answer. */
public final class ScheduleMessages {

    public record Request(String scheduleTopic, Query query) {}

    /**
     * Asks for waiting records in the order of their delivery.
     *
     * @param key null for the records of all keys
     * @param after the last record of the page before; null for the first page
     */
    public record Query(@Nullable String key, @Nullable Position after, int limit) {}

    /** The place of a record in the order of delivery. */
    public record Position(long attemptMs, long offset) {}

    /**
     * A part of the waiting records; it may have fewer than were asked for, and is empty only after the last one.
     *
     * @param waiting the number of all waiting records
     * @param refused the number of those that are due, and that the topic has refused
     * @param matching the number of those that the query selects
     * @param isIncomplete whether an open transaction hides the newest records
     */
    public record Page(long waiting, long refused, long matching, List<Entry> records, boolean isIncomplete) {}

    /**
     * A waiting record. Key and value are {@link BytesText texts}.
     *
     * @param isCut whether only the beginning of the value is given
     * @param refusal the reason for which the topic has refused the record; empty if it has not
     */
    public record Entry(
            Position position,
            long dueMs,
            @Nullable String key,
            @Nullable String value,
            boolean isCut,
            String refusal) {}

    private ScheduleMessages() {}
}
