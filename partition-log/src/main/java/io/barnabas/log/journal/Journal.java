package io.barnabas.log.journal;

import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.rules.JournalPace;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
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
 * frees a file. It is called on the thread of the rounds.
 */
final class Journal {

    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    private final DiskWriter.Disk disk;
    private final JournalConfig config;
    private final DiskThreads threads;
    private final CheckpointQueue queue;
    private final LogMetrics metrics;
    private final JournalFiles files;
    private final JournalPace pace = new JournalPace();
    /** The first round that the mark names. Guarded by this object, so that marks are stored in their order. */
    private long firstRound;

    /** The logs that have entries in the active file. */
    private Set<DiskLog> active = new HashSet<>();
    /** The checkpoint that the idle file waits for; null when the file is free. */
    private @Nullable Checkpoint due;
    /** Completes, never exceptionally, when no checkpoint runs. */
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);
    /** The number of further checkpoints that overwrite their file. */
    private int erasures;

    /**
     * @param logs the logs that have entries in the idle file
     * @param nextRound the first round in the active file
     * @param erases whether the idle file is overwritten with zeros
     */
    private record Checkpoint(Set<DiskLog> logs, long nextRound, boolean erases) {}

    private Journal(
            DiskWriter.Disk disk,
            JournalConfig config,
            DiskThreads threads,
            CheckpointQueue queue,
            LogMetrics metrics,
            JournalFiles files) {
        this.disk = disk;
        this.config = config;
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
            Journal journal = new Journal(disk, config, threads, queue, metrics, files);
            files.write(empty, config.roundBytes());
            files.sync();
            journal.storeMark(0).join();
            // The earlier process may have ended during an erasure.
            if (files.hadRounds()) {
                journal.erase();
            }
            return journal;
        } catch (IOException | CompletionException e) {
            files.close();
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Lets the next two checkpoints overwrite all that has been written so far. */
    void erase() {
        erasures = 2;
    }

    JournalPace pace() {
        return pace;
    }

    /** Returns the size to which the next round may be filled. It exceeds the usual one only if the journal has the room. */
    int roundBytes() {
        long usableBytes = disk.usableBytes().getAsLong();
        long room = Math.max(activeEnd(usableBytes) - files.used(), due == null ? files.idleEnd(usableBytes) : 0);
        return Math.clamp(room, config.roundBytes(), pace.roundBytes(config.roundBytes(), config.maxRoundBytes()));
    }

    /** While the idle file is not free, the active one grows further: bypassing the journal would slow the checkpoint down. */
    private long activeEnd(long usableBytes) {
        return files.activeEnd(
                due == null ? config.fileBytes() : config.limits().fileBytes(), usableBytes);
    }

    /**
     * Makes a round durable.
     *
     * @param logs the logs that have entries in it
     * @return false when the journal is full; then nothing was written
     * @throws IOException when the disk failed; then no more rounds may be written
     */
    boolean append(JournalRound round, List<DiskLog> logs) throws IOException {
        long usableBytes = disk.usableBytes().getAsLong();
        long end = activeEnd(usableBytes);
        if (files.used() + round.size() <= end) {
            write(round, end);
        } else if (due == null && round.size() <= files.idleEnd(usableBytes)) {
            switchFiles(round, usableBytes);
        } else {
            queue.hurry(pace.maxSyncs());
            return false;
        }
        if (due != null) {
            queue.keepUp(files.used(), files.activeEnd(config.fileBytes(), usableBytes), pace.maxSyncs());
        }
        active.addAll(logs);
        return true;
    }

    private void write(JournalRound round, long end) throws IOException {
        int syncs = queue.syncs();
        long begunNs = threads.clock().nanos();
        files.write(round, end);
        long writtenNs = threads.clock().nanos();
        boolean hasGrown = files.sync();
        long syncedNs = threads.clock().nanos();
        pace.roundEnded(writtenNs - begunNs, syncedNs - writtenNs, syncs);
        metrics.journalSync.record(syncedNs - begunNs);
        metrics.journalRound(round.entries(), round.size());
        if (hasGrown) {
            // A recovery reads the files to their ends, and needs the sizes only to notice that one was cut.
            CompletableFuture<Void> _ = storeMark(0);
        }
    }

    /** Writes a round as the first of the other file, and begins the checkpoint of the file that was active. */
    private void switchFiles(JournalRound first, long usableBytes) throws IOException {
        long end = files.idleEnd(usableBytes);
        Checkpoint next = new Checkpoint(active, files.nextRound(), erasures > 0);
        erasures = Math.max(0, erasures - 1);
        files.switchFiles();
        write(first, end);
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
        if (due == null && (!active.isEmpty() || erasures > 0)) {
            switchFiles(empty, disk.usableBytes().getAsLong());
        } else if (due != null && running.isDone()) {
            run(due);
        }
    }

    private void run(Checkpoint checkpoint) {
        long begunNs = System.nanoTime();
        running = queue.hold(checkpoint.logs())
                .thenComposeAsync(synced -> storeMark(checkpoint.nextRound()), threads.checkpoints())
                .thenCompose(stored -> checkpoint.erases()
                        ? CompletableFuture.runAsync(this::eraseIdleFile, threads.checkpoints())
                        : CompletableFuture.completedFuture(null))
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

    /** A file that cannot be overwritten is free all the same, and the next round in it finds out whether the disk has failed. */
    private void eraseIdleFile() {
        try {
            files.eraseIdle();
        } catch (IOException e) {
            LOG.warn("records that were erased may remain in {}: {}", disk.journal(), e.getMessage());
        }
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
        queue.hurry(JournalPace.MAX_SYNCS);
        return running.thenComposeAsync(
                idle -> {
                    if (due != null) {
                        active.addAll(due.logs());
                    }
                    closeFiles();
                    CompletableFuture<Void> synced = queue.hold(active);
                    queue.hurry(JournalPace.MAX_SYNCS);
                    return synced.thenCompose(_ -> disk.marks().store(null));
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
