package io.barnabas.net.broker.objectstore.rules;

import java.util.List;
import java.util.Objects;

/**
 * One renewal of the ownership of a directory. It is the content of the object {@link #KEY}.
 *
 * @param counter grows with each renewal, whichever cluster makes it
 * @param token random, so that two copies of a cluster never draw the same
 * @param periodMs the time until the next renewal
 * @param nodes addresses of the owner's nodes, for messages; at least that of the writer
 * @param index the owner's metadata index when it drew the token. Nodes that had registered by then may write
 * @param holds the counters of the starts and take-overs whose writes can still be undone, oldest first. Nothing is deleted
 *     while there are any
 */
public record OwnerRecord(
        long counter, String token, long renewedMs, long periodMs, String nodes, long index, List<Long> holds) {

    public static final String KEY = "owner";
    public static final OwnerRecord NONE = new OwnerRecord(0, "", 0, 0, "", -1, List.of());

    /** The time by which a renewal may be late. */
    public static final long LATE_MS = 5_000;

    /** A younger record proves nothing by its time, since it comes from another machine's clock. */
    private static final long OLD_MS = 86_400_000;

    public OwnerRecord {
        Objects.requireNonNull(token);
        holds = List.copyOf(holds);
    }

    public boolean exists() {
        return counter > 0;
    }

    /** Returns how long this record must stay unchanged to show that its cluster has stopped. */
    public long msUntilSilent(long nowMs) {
        return nowMs - renewedMs > OLD_MS ? 0 : 2 * periodMs + LATE_MS;
    }

    /** Returns this record for a cluster with other metadata indexes. */
    OwnerRecord inherited() {
        return new OwnerRecord(counter, token, renewedMs, periodMs, nodes, -1, holds);
    }
}
