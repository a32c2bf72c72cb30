package io.barnabas.net.raft;

import java.util.concurrent.TimeUnit;

/**
 * Decides when one follower gets the {@link io.barnabas.metadata.UnawaitedEntries}, and when it learns that they are committed.
 * Under load it then syncs and applies many of them at once. Any other entry goes at once, and takes those before it along.
 * Times are in nanoseconds.
 */
final class Pacing {

    /** The least time between requests to a voter that the majority does not need. A stalled voter delays a commit by as much. */
    static final long SEND_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The least time between requests to a listener. */
    static final long LISTENER_SEND_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The least time between requests that raise the follower's commit index. A heartbeat does it after twice as long. */
    static final long COMMIT_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private long sentNs;
    private long toldNs;

    /** The commit index that was last sent. */
    private long told = -1;

    /** The commit index for which a heartbeat was last requested. Unlike a request with entries, it does not wait for the disk. */
    private long announced = -1;

    /** The last entry that the follower's node may wait to apply. */
    private long awaited = -1;

    Pacing(long nowNs) {
        sentNs = nowNs - LISTENER_SEND_NS;
        toldNs = nowNs - 2 * COMMIT_NS;
    }

    /** Notes that the follower's node waits for the entries up to an index, although they are marked as unawaited. */
    synchronized void await(long index) {
        awaited = Math.max(awaited, index);
    }

    /** Returns how long unawaited entries from an index on wait if the majority does not need this follower. */
    synchronized long sendDelayNs(long first, boolean isListener, long nowNs) {
        return first <= awaited ? 0 : Math.max(0, (isListener ? LISTENER_SEND_NS : SEND_NS) - (nowNs - sentNs));
    }

    /**
     * Notes a request with entries, and returns the commit index that it carries.
     *
     * @param lastAwaited the index of its last entry that is awaited, or -1
     * @param committed the highest commit index that it may carry
     */
    synchronized long sending(long lastAwaited, long committed, long nowNs) {
        sentNs = nowNs;
        awaited = Math.max(awaited, lastAwaited);
        if (told < awaited || nowNs - toldNs >= COMMIT_NS) {
            told(committed, nowNs);
        }
        return Math.min(committed, told);
    }

    /** Notes the commit index in a heartbeat. */
    synchronized void told(long committed, long nowNs) {
        if (committed > told) {
            told = committed;
            toldNs = nowNs;
        }
    }

    /**
     * Returns whether a heartbeat has to be sent at once, and takes it for sent.
     *
     * @param committed the last committed entry that the follower has
     */
    synchronized boolean announces(long committed) {
        boolean isDue = announced < Math.min(committed, awaited);
        if (isDue) {
            announced = committed;
        }
        return isDue;
    }

    /** Whether the follower needs a heartbeat, since no request with entries has brought it the commit index. */
    synchronized boolean isOverdue(long committed, long nowNs) {
        return committed > told && nowNs - toldNs >= 2 * COMMIT_NS;
    }
}
