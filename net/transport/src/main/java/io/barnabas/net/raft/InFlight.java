package io.barnabas.net.raft;

import io.barnabas.net.raft.RaftTransportConfig.Window;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * The append requests to one follower that are not answered yet. Not safe for use by several threads at once.
 */
final class InFlight {

    /**
     * The most entries in flight: fewer than Ratis' log takes from one follower's queue without blocking the thread that
     * brings them.
     */
    private static final int MAX_ENTRIES = 3_000;

    private final Window window;
    private final Map<Long, Sent> requests = new LinkedHashMap<>();
    private int bytes;
    private int entries;

    /** When the oldest request was last answered. On a slow link the next one could not arrive before. */
    private @Nullable Timestamp advanced;

    /**
     * An append request in flight.
     *
     * @param first index of its first entry
     * @param count number of its entries
     * @param bytes size of its entries
     */
    record Sent(long first, int count, int bytes, Timestamp time) {}

    InFlight(Window window) {
        this.window = window;
    }

    boolean isEmpty() {
        return requests.isEmpty();
    }

    /** Whether the window has room for another request. */
    boolean hasRoom() {
        return requests.isEmpty()
                || requests.size() < window.requests() && bytes < window.bytes() && entries < MAX_ENTRIES;
    }

    /** The number of entries that the next request may have. */
    int entriesLeft() {
        return MAX_ENTRIES - entries;
    }

    void add(long callId, Sent sent) {
        requests.put(callId, sent);
        bytes += sent.bytes();
        entries += sent.count();
    }

    @Nullable
    Sent remove(long callId) {
        if (!isEmpty() && requests.keySet().iterator().next() == callId) {
            advanced = Timestamp.currentTime();
        }
        Sent sent = requests.remove(callId);
        if (sent != null) {
            bytes -= sent.bytes();
            entries -= sent.count();
        }
        return sent;
    }

    /** The index of the first entry that is not answered, or -1. */
    long first() {
        return isEmpty() ? -1 : requests.values().iterator().next().first();
    }

    void clear() {
        requests.clear();
        bytes = 0;
        entries = 0;
    }

    /** Whether the oldest request has waited for longer than the limit, since the one before it was answered. */
    boolean hasExpired(long limitMs) {
        return !isEmpty()
                && (advanced == null || advanced.elapsedTimeMs() > limitMs)
                && requests.values().iterator().next().time().elapsedTimeMs() > limitMs;
    }
}
