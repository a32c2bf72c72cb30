package io.barnabas.log.replication;

import io.barnabas.log.replication.rules.ElectionClock;
import java.util.ArrayList;
import java.util.List;

/**
 * Ticks those replicas of a {@link Lane} for which time matters now: they have no leader, or they lead and something is
 * outstanding. An idle replica is not among them, and costs nothing.
 */
final class Ticker {

    /** Ticks take at most one part in so many of the lane's time, however many replicas hold elections. */
    private static final int SHARE = 5;

    private final Lane lane;
    private final long electionTimeoutNs;
    private final ElectionClock electionClock = new ElectionClock(System.nanoTime());
    private List<ReplicaDriver> due = new ArrayList<>();
    /** Whether a replica is due and no tick is under way. */
    private volatile boolean isWanted;

    private volatile long notBeforeNs = System.nanoTime();

    private boolean hasCommitted;
    private long committedNs = System.nanoTime();

    Ticker(Lane lane, long electionTimeoutNs) {
        this.lane = lane;
        this.electionTimeoutNs = electionTimeoutNs;
    }

    /** How long a follower waits for its leader to announce itself again. */
    long electionTimeoutNs() {
        return electionTimeoutNs;
    }

    /** The clock that the elections of this lane share. */
    ElectionClock electionClock() {
        return electionClock;
    }

    /** Notes that a leader of this lane has committed records with its followers. Called on the lane. */
    void committed() {
        hasCommitted = true;
    }

    /** The time of the last tick after {@link #committed}. Called on the lane. */
    long committedNs() {
        return committedNs;
    }

    /** Gives a replica the next tick. Called on the lane, once until that tick. */
    void add(ReplicaDriver driver) {
        if (due.isEmpty()) {
            isWanted = true;
        }
        due.add(driver);
    }

    /** Called by the node's clock. */
    void tick() {
        if (isWanted && System.nanoTime() - notBeforeNs >= 0) {
            isWanted = false;
            lane.execute(this::tickAll);
        }
    }

    private void tickAll() {
        long nowNs = System.nanoTime();
        committedNs = hasCommitted ? nowNs : committedNs;
        hasCommitted = false;
        // With thousands of elections at a time, replicas would else ask again before their requests are read.
        boolean mayAsk = !lane.outbox().isJammed();
        List<ReplicaDriver> drivers = due;
        due = new ArrayList<>();
        for (ReplicaDriver driver : drivers) {
            driver.ticked(nowNs, mayAsk);
        }
        notBeforeNs = nowNs + SHARE * (System.nanoTime() - nowNs);
    }
}
