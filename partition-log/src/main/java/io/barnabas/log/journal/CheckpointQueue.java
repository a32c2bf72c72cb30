package io.barnabas.log.journal;

import io.barnabas.log.rules.JournalPace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The logs that a checkpoint has yet to sync. Syncing tens of thousands at once takes the disk and the processors from
 * acknowledgements and elections. So they are synced in steps on a few threads, and faster only as the journal fills.
 */
final class CheckpointQueue {

    private final Executor threads;
    private final int logsPerStep;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int logs;

    /** The number of waiting logs whose time has not come. */
    private int held;

    private int wantedWorkers;
    private int workers;

    CheckpointQueue(Executor threads, int logsPerStep) {
        this.threads = threads;
        this.logsPerStep = logsPerStep;
    }

    /** Holds the logs of a checkpoint, after the last one has ended. Completes when each is synced or has failed. */
    synchronized CompletableFuture<Void> hold(Set<DiskLog> due) {
        logs = due.size();
        held = logs;
        wantedWorkers = JournalPace.MIN_SYNCS;
        return CompletableFuture.allOf(due.stream()
                .map(log -> CompletableFuture.runAsync(() -> sync(log), waiting::add))
                .toArray(CompletableFuture[]::new));
    }

    private static void sync(DiskLog log) {
        try {
            log.checkpoint();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Begins the next few syncs. */
    synchronized void step() {
        held = Math.max(0, held - logsPerStep);
        addWorkers();
    }

    /** Begins the syncs that are due when a part of the active file is used, at most {@code maxSyncs} at a time. */
    synchronized void keepUp(long usedBytes, long fileBytes, int maxSyncs) {
        int due = JournalPace.dueLogs(logs, usedBytes, fileBytes);
        held = Math.min(held, logs - due);
        int synced = logs - waiting.size() - workers;
        wantedWorkers = Math.clamp(due - synced, JournalPace.MIN_SYNCS, maxSyncs);
        addWorkers();
    }

    /** Begins all syncs, at most {@code maxSyncs} at a time. */
    void hurry(int maxSyncs) {
        keepUp(1, 1, maxSyncs);
    }

    /** The number of logs that are being synced. */
    synchronized int syncs() {
        return workers;
    }

    private void addWorkers() {
        for (int more = Math.min(wantedWorkers - workers, waiting.size() - held); more > 0; more--) {
            workers++;
            threads.execute(this::work);
        }
    }

    private void work() {
        for (Runnable sync = next(); sync != null; sync = next()) {
            sync.run();
        }
    }

    /** Returns null when the worker has to end. */
    private synchronized @Nullable Runnable next() {
        if (workers > wantedWorkers || waiting.size() <= held) {
            workers--;
            return null;
        }
        return waiting.remove();
    }
}
