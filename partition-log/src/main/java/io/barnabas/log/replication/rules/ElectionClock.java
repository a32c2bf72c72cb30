package io.barnabas.log.replication.rules;

/**
 * The time by which replicas wait for votes and leaders. It nearly stops while thousands of elections are under way, since each
 * then takes as long as all of them. By the real time, every candidate would start again before its votes arrive, which adds to
 * the load, and none would win. A few elections do not slow it, and it runs again soon after the last message. Safety does not
 * depend on it.
 */
public final class ElectionClock {

    /** The backlog grows by this with each step of an election, and shrinks with the real time. */
    private static final long STEP_NS = 500_000;

    /** The clock is slow while the backlog is above this. */
    private static final long FREE_NS = 250_000_000;

    private static final long MOST_BACKLOG_NS = 750_000_000;

    /** The clock never stops entirely, so that the elections of other nodes cannot hold up those of this one for ever. */
    private static final int SLOWDOWN = 100;

    private long realNs;
    private long backlogNs;
    private long timeNs = 1;

    public ElectionClock(long realNs) {
        this.realNs = realNs;
    }

    /** Notes a step of an election: a replica has begun one, or has handled one of its messages. */
    public void step() {
        backlogNs += STEP_NS;
    }

    /** Returns the time of this clock at a real time. It is positive, and never goes back. */
    public long at(long nowNs) {
        long elapsedNs = nowNs - realNs;
        if (elapsedNs > 0) {
            long slowNs = Math.clamp(backlogNs - FREE_NS, 0, elapsedNs);
            timeNs += elapsedNs - slowNs + slowNs / SLOWDOWN;
            backlogNs = Math.clamp(backlogNs - elapsedNs, 0, MOST_BACKLOG_NS);
            realNs = nowNs;
        }
        return timeNs;
    }
}
