package io.barnabas.log.replication;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets the {@link Lane}s of a node wake each other and the disks together. On the leader, a request with batches for many lanes
 * then takes one round on each, and one round of the journal.
 */
final class Wakeups {

    /** Complete before the first task. */
    private final List<Lane> lanes = new ArrayList<>();

    /** The wake-ups of disks that wait for other lanes. Guarded by this. */
    private final List<Runnable> waiting = new ArrayList<>();

    /** The lanes that had a round due when the first of those began to wait, and have not ended it. Guarded by this. */
    private final List<Lane> awaited = new ArrayList<>();

    /** The lanes that were still awaited at a tick, and have not ended a round since. Guarded by this. */
    private final List<Lane> late = new ArrayList<>();

    Lane newLane(ReplicaNetwork.Loop loop, Outbox outbox) {
        Lane lane = new Lane(loop, outbox, this);
        lanes.add(lane);
        return lane;
    }

    /** The lane on whose loop the caller runs; null for other threads. */
    @Nullable
    Lane caller() {
        for (Lane lane : lanes) {
            if (lane.isOnLoop()) {
                return lane;
            }
        }
        return null;
    }

    /** Wakes the lanes that have tasks. */
    void wakeLanes() {
        lanes.forEach(Lane::wake);
    }

    /**
     * Notes that a lane has ended a round, and returns the wake-ups that it has to run. They wait for at most one round of each
     * other lane.
     *
     * @param disks the wake-ups that this round has made necessary
     */
    synchronized List<Runnable> roundEnded(Lane lane, List<Runnable> disks) {
        if (waiting.isEmpty() && !disks.isEmpty()) {
            for (Lane other : lanes) {
                if (other.isRoundDue() && !late.contains(other)) {
                    awaited.add(other);
                }
            }
        }
        waiting.addAll(disks);
        awaited.remove(lane);
        late.remove(lane);
        return awaited.isEmpty() ? takeWaiting() : List.of();
    }

    /** Ends the wait, so that a lane which is held up delays the writes of the others once, and only until the next tick. */
    void tick() {
        List<Runnable> due;
        synchronized (this) {
            late.addAll(awaited);
            due = takeWaiting();
        }
        due.forEach(Runnable::run);
    }

    private List<Runnable> takeWaiting() {
        List<Runnable> due = List.copyOf(waiting);
        waiting.clear();
        awaited.clear();
        return due;
    }
}
