package io.barnabas.log.journal;

import io.barnabas.log.metrics.LogMetrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One journal, from the moment its mark is stored until the mark is removed. It writes rounds, and decides when a checkpoint
 * frees a file. All methods are called on the thread of the rounds.
 */
final class Journal {

    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    private final DiskWriter.Disk disk;
    private final DiskThreads threads;
    private final LogMetrics metrics;
    private final JournalFiles files;
    /** The logs that have entries in the active file. */
    private Set<DiskLog> active = new HashSet<>();
    /** The checkpoint that the idle file waits for; null when the file is free. */
    private @Nullable Checkpoint due;
    /** Completes, never exceptionally, when no checkpoint runs. */
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);

    /**
     * @param logs the logs that have entries in the idle file
     * @param nextRound the first round in the active file
     * @param wasFull whether the idle file was filled before its time was up
     */
    private record Checkpoint(Set<DiskLog> logs, long nextRound, boolean wasFull) {}

    private Journal(DiskWriter.Disk disk, DiskThreads threads, LogMetrics metrics, JournalFiles files) {
        this.disk = disk;
        this.threads = threads;
        this.metrics = metrics;
        this.files = files;
    }

    /**
     * Begins a journal. No earlier one may be needed any more.
     *
     * @param empty a round without entries
     */
    static Journal begin(
            DiskWriter.Disk disk, JournalConfig config, DiskThreads threads, LogMetrics metrics, Round empty)
            throws IOException {
        JournalFiles files = JournalFiles.begin(disk.files(), disk.journal(), config);
        try {
            disk.marks().store(files.mark(files.append(empty)).encode()).join();
            return new Journal(disk, threads, metrics, files);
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
    boolean append(Round round, List<DiskLog> logs) throws IOException {
        if (files.fits(round)) {
            write(round);
        } else if (due == null) {
            switchFiles(round, true);
        } else {
            return false;
        }
        active.addAll(logs);
        return true;
    }

    private long write(Round round) throws IOException {
        long begunNs = System.nanoTime();
        long sequence = files.append(round);
        metrics.journalSync.recordSince(begunNs);
        metrics.journalRound(round.entries(), round.size());
        return sequence;
    }

    /** Writes a round as the first of the other file, and begins the checkpoint of the file that was active. */
    private void switchFiles(Round first, boolean isFull) throws IOException {
        files.switchFiles();
        Checkpoint next = new Checkpoint(active, write(first), isFull);
        active = new HashSet<>();
        due = next;
        run(next);
    }

    /**
     * Begins a checkpoint because time has passed, or repeats one that has failed.
     *
     * @param empty a round without entries
     */
    void checkpoint(Round empty) throws IOException {
        if (due == null && !active.isEmpty()) {
            switchFiles(empty, false);
        } else if (due != null && running.isDone()) {
            run(due);
        }
    }

    private void run(Checkpoint checkpoint) {
        long begunNs = System.nanoTime();
        running = sync(checkpoint.logs())
                .thenComposeAsync(synced -> storeMark(checkpoint), threads.checkpoints())
                .handleAsync(
                        (stored, error) -> {
                            if (error == null) {
                                metrics.checkpoint.recordSince(begunNs);
                                due = null;
                            } else {
                                LOG.warn(
                                        "a checkpoint of {} failed and will be retried: {}",
                                        disk.journal(),
                                        error.getMessage());
                            }
                            return null;
                        },
                        threads.rounds());
    }

    private CompletableFuture<Void> sync(Set<DiskLog> logs) {
        return CompletableFuture.allOf(logs.stream()
                .map(log -> CompletableFuture.runAsync(
                        () -> {
                            try {
                                log.checkpoint();
                            } catch (IOException e) {
                                throw new UncheckedIOException(e.getMessage(), e);
                            }
                        },
                        threads.checkpoints()))
                .toArray(CompletableFuture[]::new));
    }

    /** Called on a checkpoint thread. The files are not switched before the checkpoint has ended. */
    private CompletableFuture<Void> storeMark(Checkpoint checkpoint) {
        if (checkpoint.wasFull()) {
            try {
                files.growIdle(disk.usableBytes().getAsLong());
            } catch (IOException e) {
                LOG.warn("the journal in {} cannot grow: {}", disk.journal(), e.getMessage());
            }
        }
        return disk.marks().store(files.mark(checkpoint.nextRound()).encode());
    }

    /**
     * Ends the journal: syncs all logs that have entries, and removes the mark. No round may be written afterwards. When it has
     * failed, it may be called again.
     */
    CompletableFuture<Void> end() {
        return running.thenComposeAsync(
                idle -> {
                    if (due != null) {
                        active.addAll(due.logs());
                    }
                    closeFiles();
                    return sync(active).thenCompose(synced -> disk.marks().store(null));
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
