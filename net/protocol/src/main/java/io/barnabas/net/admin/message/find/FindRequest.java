package io.barnabas.net.admin.message.find;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A search for the records of a topic that have a key and all of some headers. Its constructors throw {@link
 * IllegalArgumentException} with a message for the user.
 *
 * @param key the key as it was typed; null for any key
 * @param sinceMs the lowest timestamp that matches
 * @param untilMs the highest timestamp that matches
 */
public record FindRequest(
        String topic,
        @Nullable String key,
        KeyFormat keyFormat,
        List<Match.Header> headers,
        long sinceMs,
        long untilMs,
        Options options) {

    public static final int DEFAULT_LIMIT = 50;
    public static final int MAX_LIMIT = 10_000;
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    public static final Duration MAX_TIMEOUT = Duration.ofMinutes(5);

    private static final int MAX_KEY_CHARS = 64 << 10;
    private static final int MAX_HEADERS = 16;

    public FindRequest {
        Objects.requireNonNull(topic, "the search specifies no topic");
        Objects.requireNonNull(keyFormat, "the search specifies no key format");
        Objects.requireNonNull(options, "the search has no options");
        headers = List.copyOf(headers);
        require(key != null || !headers.isEmpty(), "a search needs a key or a header");
        require(
                key == null || key.length() <= MAX_KEY_CHARS,
                "a key may have at most " + MAX_KEY_CHARS + " characters");
        require(headers.size() <= MAX_HEADERS, "a search may specify at most " + MAX_HEADERS + " headers");
        require(sinceMs <= untilMs, "the time range of the search ends before it begins");
        if (key != null) {
            keyFormat.bytes(key);
        }
    }

    /** Creates a search for a key at any time. */
    public FindRequest(String topic, String key, KeyFormat keyFormat, Options options) {
        this(topic, key, keyFormat, List.of(), Long.MIN_VALUE, Long.MAX_VALUE, options);
    }

    /**
     * The extent of a search.
     *
     * @param limit the most records to return
     * @param cursor the {@link Cursor} of an earlier answer; null to search all partitions from their ends
     * @param fullScan whether key filters are ignored, to compare with a search that uses them
     */
    public record Options(
            int limit, long timeoutMs, @Nullable String cursor, boolean fullScan) {
        public Options {
            require(limit >= 1 && limit <= MAX_LIMIT, "the limit must be from 1 to " + MAX_LIMIT + ", not " + limit);
            require(
                    timeoutMs >= 1 && timeoutMs <= MAX_TIMEOUT.toMillis(),
                    "the timeout must be from 1 ms to " + MAX_TIMEOUT.toMinutes() + " minutes");
            if (cursor != null) {
                Cursor.parse(cursor);
            }
        }
    }

    /** Returns the same search for the partitions of a cursor. */
    public FindRequest at(String cursor) {
        Options moved = new Options(options.limit(), options.timeoutMs(), cursor, options.fullScan());
        return new FindRequest(topic, key, keyFormat, headers, sinceMs, untilMs, moved);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
