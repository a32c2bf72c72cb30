package io.barnabas.log.journal;

import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One journal, from the moment its mark is stored until the mark is removed. It writes rounds, and decides when a checkpoint
 * frees a file. It is called on the thread of the rounds.
 */
final class Journal {

    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    private final DiskWriter.Disk disk;
    private final DiskThreads threads;
    private final CheckpointQueue queue;
    private final LogMetrics metrics;
    private final JournalFiles files;
    /** The first round that the mark names. Guarded by this object, so that marks are stored in their order. */
    private long firstRound;

    /** The logs that have entries in the active file. */
    private Set<DiskLog> active = new HashSet<>();
    /** The checkpoint that the idle file waits for; null when the file is free. */
    private @Nullable Checkpoint due;
    /** Completes, never exceptionally, when no checkpoint runs. */
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);

    /**
     * @param logs the logs that have entries in the idle file
     * @param nextRound the first round in the active file
     */
    private record Checkpoint(Set<DiskLog> logs, long nextRound) {}

    private Journal(
            DiskWriter.Disk disk, DiskThreads threads, CheckpointQueue queue, LogMetrics metrics, JournalFiles files) {
        this.disk = disk;
        this.threads = threads;
        this.queue = queue;
        this.metrics = metrics;
        this.files = files;
    }

    /**
     * Begins a journal. No earlier one may be needed any more.
     *
     * @param empty a round without entries
     */
    static Journal begin(
            DiskWriter.Disk disk,
            JournalConfig config,
            DiskThreads threads,
            CheckpointQueue queue,
            LogMetrics metrics,
            JournalRound empty)
            throws IOException {
        JournalFiles files = JournalFiles.begin(disk.files(), disk.journal(), config);
        try {
            Journal journal = new Journal(disk, threads, queue, metrics, files);
            journal.storeMark(files.append(empty)).join();
            return journal;
        } catch (IOException | CompletionException e) {
            files.close();
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Makes a round durable.
     *
     * @param logs the logs that have entries in it
     * @return false when the journal is full; then nothing was written
     * @throws IOException when the disk failed; then no more rounds may be written
     */
    boolean append(JournalRound round, List<DiskLog> logs) throws IOException {
        boolean fits = files.fits(round) || grow();
        if (fits) {
            write(round);
        } else if (due == null) {
            switchFiles(round);
        } else {
            queue.hurry();
            return false;
        }
        if (!fits || files.isHalfUsed()) {
            queue.hurry();
        }
        active.addAll(logs);
        return true;
    }

    private boolean grow() throws IOException {
        if (!files.grow(disk.usableBytes().getAsLong())) {
            return false;
        }
        // A recovery reads the files to their ends, and needs the sizes only to notice that one was cut.
        CompletableFuture<Void> _ = storeMark(0);
        return true;
    }

    private long write(JournalRound round) throws IOException {
        long begunNs = System.nanoTime();
        long sequence = files.append(round);
        metrics.journalSync.recordSince(begunNs);
        metrics.journalRound(round.entries(), round.size());
        return sequence;
    }

    /** Writes a round as the first of the other file, and begins the checkpoint of the file that was active. */
    private void switchFiles(JournalRound first) throws IOException {
        files.switchFiles();
        Checkpoint next = new Checkpoint(active, write(first));
        active = new HashSet<>();
        due = next;
        run(next);
    }

    /**
     * Begins a checkpoint because time has passed, or repeats one that has failed.
     *
     * @param empty a round without entries
     */
    void checkpoint(JournalRound empty) throws IOException {
        if (due == null && !active.isEmpty()) {
            switchFiles(empty);
        } else if (due != null && running.isDone()) {
            run(due);
        }
    }

    private void run(Checkpoint checkpoint) {
        long begunNs = System.nanoTime();
        running = sync(checkpoint.logs(), queue)
                .thenComposeAsync(synced -> storeMark(checkpoint.nextRound()), threads.checkpoints())
                .handleAsync(
                        (stored, error) -> {
                            if (error == null) {
                                metrics.checkpoint.recordSince(begunNs);
                                due = null;
                            } else {
                                InternalErrors.reportIfUnexpected("a checkpoint of " + disk.journal(), error);
                                LOG.warn(
                                        "a checkpoint of {} failed and will be retried: {}",
                                        disk.journal(),
                                        error.getMessage());
                            }
                            return null;
                        },
                        threads.rounds());
        queue.step();
    }

    private static CompletableFuture<Void> sync(Set<DiskLog> logs, Executor on) {
        return CompletableFuture.allOf(logs.stream()
                .map(log -> CompletableFuture.runAsync(
                        () -> {
                            try {
                                log.checkpoint();
                            } catch (IOException e) {
                                throw new UncheckedIOException(e.getMessage(), e);
                            }
                        },
                        on))
                .toArray(CompletableFuture[]::new));
    }

    /** Stores the sizes of the files, and that the rounds before a number are not needed. Also called on checkpoint threads. */
    private synchronized CompletableFuture<Void> storeMark(long neededRound) {
        firstRound = Math.max(firstRound, neededRound);
        return disk.marks().store(files.mark(firstRound).encode());
    }

    /**
     * Ends the journal: syncs all logs that have entries, and removes the mark. No round may be written afterwards. When it has
     * failed, it may be called again.
     */
    CompletableFuture<Void> end() {
        queue.hurry();
        return running.thenComposeAsync(
                idle -> {
                    if (due != null) {
                        active.addAll(due.logs());
                    }
                    closeFiles();
                    return sync(active, threads.checkpoints())
                            .thenCompose(synced -> disk.marks().store(null));
                },
                threads.rounds());
    }

    private void closeFiles() {
        try {
            files.close();
        } catch (IOException e) {
            LOG.warn("closing the journal in {} failed: {}", disk.journal(), e.getMessage());
        }
    }
}
