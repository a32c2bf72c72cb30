package io.barnabas.log.replication;

import io.barnabas.log.journal.DiskWriter;
import io.barnabas.tasks.InternalErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One event loop, and the replicas that it owns. All decisions about a replica are made on its lane, one after the other and
 * without locks. A lane works in rounds:
 *
 * <pre>
 *   read all sockets --> handle requests, frames and tasks --> one frame to each node --> one wake-up of each disk
 * </pre>
 *
 * <p>Lanes whose rounds overlap share that wake-up; see {@link Wakeups}.
 */
final class Lane implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

    /** After so many tasks the loop reads its sockets again: one event may give each of 100,000 replicas a task. */
    private static final int TASKS_PER_ROUND = 1_000;

    private final ReplicaNetwork.Loop loop;
    private final Outbox outbox;
    private final Wakeups wakeups;
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isRoundDue = new AtomicBoolean();
    private final Runnable round = this::round;

    // These belong to the loop.
    private final List<Runnable> atEnd = new ArrayList<>();
    private final List<DiskWriter> disks = new ArrayList<>();
    /** Whether the loop has given tasks to other lanes, and not woken them yet. */
    private boolean hasPosted;
    /** The thread that runs a task of this lane now. */
    private @Nullable Thread runner;

    Lane(ReplicaNetwork.Loop loop, Outbox outbox, Wakeups wakeups) {
        this.loop = loop;
        this.outbox = outbox;
        this.wakeups = wakeups;
    }

    /**
     * Runs a task after those that were added before; at once when the caller is the lane's loop and nothing waits. The loop of
     * another lane wakes this one only when it has read all its sockets.
     */
    @Override
    public void execute(Runnable task) {
        if (loop.isCurrent() && runner == null && inbox.isEmpty()) {
            runner = Thread.currentThread();
            try {
                run(task);
            } finally {
                runner = null;
            }
            startRound();
            return;
        }
        inbox.add(task);
        Lane caller = wakeups.caller();
        if (caller == null || caller.equals(this)) {
            startRound();
        } else {
            caller.hasPosted = true;
            caller.startRound();
        }
    }

    /** Adds a task that may wait for the next {@link #wake}, so that the tasks of many replicas share a round. */
    void post(Runnable task) {
        inbox.add(task);
    }

    /** Lets the tasks run that were {@linkplain #post posted}. */
    void wake() {
        if (!inbox.isEmpty()) {
            startRound();
        }
    }

    private void startRound() {
        if (!isRoundDue.get() && !isRoundDue.getAndSet(true)) {
            schedule(loop);
        }
    }

    private void schedule(Executor on) {
        try {
            on.execute(round);
        } catch (RejectedExecutionException e) {
            // The node stops and the loop has ended. Callers may still wait for their answers.
            round.run();
        }
    }

    private void round() {
        runner = Thread.currentThread();
        int ran = 0;
        List<Runnable> written;
        try {
            wakeOthers();
            for (Runnable task = inbox.poll(); task != null; task = ++ran < TASKS_PER_ROUND ? inbox.poll() : null) {
                run(task);
            }
            written = endRound();
        } finally {
            runner = null;
        }
        if (ran == TASKS_PER_ROUND) {
            schedule(loop::executeAfterReads);
        } else {
            isRoundDue.set(false);
            wake();
        }
        // After the flag is cleared: a lane that has seen it set waits for this call.
        wakeups.roundEnded(this, written).forEach(Lane::run);
    }

    private void wakeOthers() {
        if (hasPosted) {
            hasPosted = false;
            run(wakeups::wakeLanes);
        }
    }

    /** Returns the wake-ups of the disks that have something to write. */
    private List<Runnable> endRound() {
        for (int i = 0; i < atEnd.size(); i++) {
            run(atEnd.get(i));
        }
        atEnd.clear();
        // Followers come first: their way to the disk is the longer one.
        run(outbox::flush);
        wakeOthers();
        List<Runnable> written = new ArrayList<>(disks.size());
        disks.forEach(disk -> written.add(disk::wake));
        disks.clear();
        return written;
    }

    /** Lets nothing escape: a round that ended early would be the lane's last, while the node's heartbeats go on. */
    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            if (!InternalErrors.reportIfUnexpected("a lane", e)) {
                LOG.error("a task of a lane failed", e);
            }
        }
    }

    /** Whether the caller is a task of this lane. */
    boolean isCurrent() {
        return Thread.currentThread().equals(runner);
    }

    /** Whether the caller runs on this lane's loop, in a task of the lane or not. */
    boolean isOnLoop() {
        return loop.isCurrent();
    }

    /** Whether a round is under way, or will begin without another wake-up. */
    boolean isRoundDue() {
        return isRoundDue.get();
    }

    // The methods below are for the lane's tasks.

    /** Runs a task at the end of this round, before frames are sent. */
    void atEndOfRound(Runnable task) {
        atEnd.add(task);
    }

    /** Wakes a disk's writer at the end of this round, or of those that other lanes have due by then. */
    void wakeAtEndOfRound(DiskWriter disk) {
        if (!disks.contains(disk)) {
            disks.add(disk);
        }
    }

    Outbox outbox() {
        return outbox;
    }
}
