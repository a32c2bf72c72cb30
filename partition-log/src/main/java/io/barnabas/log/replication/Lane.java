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
 */
final class Lane implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

    /** After so many tasks the loop reads its sockets again: one event may give each of 100,000 replicas a task. */
    private static final int TASKS_PER_ROUND = 1_000;

    private final ReplicaNetwork.Loop loop;
    private final Outbox outbox;
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isRoundDue = new AtomicBoolean();
    private final Runnable round = this::round;

    // These belong to the loop.
    private final List<Runnable> atEnd = new ArrayList<>();
    private final List<DiskWriter> disks = new ArrayList<>();
    /** The thread that runs a task of this lane now. */
    private @Nullable Thread runner;

    Lane(ReplicaNetwork.Loop loop, Outbox outbox) {
        this.loop = loop;
        this.outbox = outbox;
    }

    /** Runs a task after those that were added before; at once when the caller is the lane's loop and nothing waits. */
    @Override
    public void execute(Runnable task) {
        if (loop.isCurrent() && runner == null && inbox.isEmpty()) {
            runner = Thread.currentThread();
            try {
                run(task);
            } finally {
                runner = null;
            }
        } else {
            inbox.add(task);
        }
        startRound();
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
        try {
            for (Runnable task = inbox.poll(); task != null; task = ++ran < TASKS_PER_ROUND ? inbox.poll() : null) {
                run(task);
            }
            endRound();
        } finally {
            runner = null;
        }
        if (ran == TASKS_PER_ROUND) {
            schedule(loop::executeAfterReads);
        } else {
            isRoundDue.set(false);
            wake();
        }
    }

    private void endRound() {
        for (int i = 0; i < atEnd.size(); i++) {
            run(atEnd.get(i));
        }
        atEnd.clear();
        // Followers come first: their way to the disk is the longer one.
        run(outbox::flush);
        disks.forEach(disk -> run(disk::wake));
        disks.clear();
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

    // The methods below are for the lane's tasks.

    /** Runs a task at the end of this round, before frames are sent. */
    void atEndOfRound(Runnable task) {
        atEnd.add(task);
    }

    /** Wakes a disk's writer at the end of this round. */
    void wakeAtEndOfRound(DiskWriter disk) {
        if (!disks.contains(disk)) {
            disks.add(disk);
        }
    }

    Outbox outbox() {
        return outbox;
    }
}
