package io.barnabas.log.journal;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * The logs that a checkpoint has yet to sync. Syncing tens of thousands at once takes the disk and the processors from
 * acknowledgements and elections, so they are synced in steps while the journal has room.
 */
final class CheckpointQueue implements Executor {

    private final Executor threads;
    private final int logsPerStep;
    private final Queue<Runnable> held = new ConcurrentLinkedQueue<>();

    CheckpointQueue(Executor threads, int logsPerStep) {
        this.threads = threads;
        this.logsPerStep = logsPerStep;
    }

    /** Holds the sync of a log until {@link #step} or {@link #hurry}. */
    @Override
    public void execute(Runnable sync) {
        held.add(sync);
    }

    /** Begins the next few syncs. */
    void step() {
        begin(logsPerStep);
    }

    /** Begins all syncs. */
    void hurry() {
        begin(Integer.MAX_VALUE);
    }

    private void begin(int most) {
        for (int begun = 0; begun < most; begun++) {
            Runnable sync = held.poll();
            if (sync == null) {
                return;
            }
            threads.execute(sync);
        }
    }
}
