package io.barnabas.metadata.group;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The shards that have just left this node. A client asks the nodes for their lists of groups or transactions at different
 * times. If a shard moves in between, neither node would list it, so the former coordinator does so a little longer.
 *
 * <p>A client that cannot reach a node keeps the answers of the others, and tries again. So the shards that a node has lost while
 * it was absent stay listed until such clients have noticed its return.
 */
final class DepartedShards {

    static final long LISTED_MS = 1_000;

    /** Several times the pause of Kafka's client between attempts to connect. */
    static final long LISTED_AFTER_ABSENCE_MS = 5_000;

    private final Map<Integer, Long> leftMs = new HashMap<>();
    private long keptUntilMs = Long.MIN_VALUE;

    void left(int shard, long nowMs) {
        leftMs.put(shard, nowMs);
    }

    /** Notes that clients may not get a list from this node now. */
    void absent(long nowMs) {
        keptUntilMs = nowMs + LISTED_AFTER_ABSENCE_MS;
    }

    void expire(long nowMs) {
        if (nowMs > keptUntilMs) {
            leftMs.values().removeIf(atMs -> nowMs - atMs > LISTED_MS);
        }
    }

    /** Returns the shards' numbers. Some may have come back since. */
    Set<Integer> numbers() {
        return Set.copyOf(leftMs.keySet());
    }
}
