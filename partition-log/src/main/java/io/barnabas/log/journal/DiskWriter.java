package io.barnabas.log.journal;

import io.barnabas.log.FlushMode;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.rules.JournalPace;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the logs of one log directory. One thread takes the small writes of all logs in rounds, and makes each round durable
 * with one fsync of the journal. All else goes to other threads, where each log syncs its own segments.
 *
 * <p>The journal is only ever the faster way. While it is full, has failed, or may not be used, logs sync their segments.
 */
public final class DiskWriter {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWriter.class);

    /** Batches are buffered only while the disk has room for this many times all buffers, so that their write will succeed. */
    private static final int ROOM_FOR_BUFFERS = 8;

    /** The same for the files of their logs, which may not exist yet. */
    private static final int ROOM_FOR_FILES = 4;

    private final Disk disk;
    private final Settings settings;
    private final DiskThreads threads;
    private final LogMetrics metrics;
    private final Runnable afterRound;
    private final DiskDelays delays;
    private final CheckpointQueue checkpoint;
    private final Queue<DiskLog> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong roundTurns = new AtomicLong();
    private final AtomicLong syncTurns = new AtomicLong();
    private final AtomicBoolean isAwake = new AtomicBoolean();

    /** The calls of {@link #wake} since the last round took its logs. */
    private final AtomicInteger arrivals = new AtomicInteger();

    private final Queue<DiskLog> buffering = new LinkedBlockingQueue<>();

    /** The logs whose buffers were left to the checkpoint. */
    private final Set<DiskLog> postponed = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean isWritingBuffers = new AtomicBoolean();
    /** Set at first, since the files of an earlier process may have erased records. */
    private final AtomicBoolean mustErase = new AtomicBoolean(true);

    /** By partition, the logs that were closed while they still needed the journal. */
    private final Map<UUID, Unfinished> unfinished = new ConcurrentHashMap<>();

    private record Unfinished(LogIdentity log, List<JournaledWrite> writes) {}
    /** Whether the journal has failed or ended, so that no round may be written. */
    private volatile boolean suspended;

    private volatile int smallWriteBytes;

    // These belong to the thread of the rounds.
    private final List<DiskLog> inRound = new ArrayList<>();
    private @Nullable JournalRound round;
    private @Nullable Journal journal;
    private CompletableFuture<Void> ending = CompletableFuture.completedFuture(null);
    private int lastArrivals;
    private boolean wasRoundFull;
    private boolean closed;

    /**
     * A log directory.
     *
     * @param journal the directory of the journal's files
     * @param marks stores the journal's mark, outside of that directory
     * @param usableBytes returns the free space beyond the reserve
     * @param usableLogs returns the number of new logs whose files fit beyond the reserves of bytes and inodes
     */
    public record Disk(
            SegmentFiles files,
            Path journal,
            JournalMark.Store marks,
            LongSupplier usableBytes,
            LongSupplier usableLogs) {}

    /**
     * The settings of a writer.
     *
     * @param mayJournal whether a journal may be begun, because no earlier one is still needed
     * @param buffers the memory in which batches that the journal has may wait for their write to a segment
     */
    public record Settings(
            FlushMode flushMode, JournalConfig journal, BooleanSupplier mayJournal, MemoryShare buffers) {}

    /** @param afterRound run when all logs of a round have been told that it has ended */
    public DiskWriter(Disk disk, Settings settings, DiskThreads threads, LogMetrics metrics, Runnable afterRound) {
        this.disk = disk;
        this.settings = settings;
        this.threads = threads;
        this.metrics = metrics;
        this.afterRound = afterRound;
        this.smallWriteBytes = settings.journal().smallWriteBytes();
        this.delays = new DiskDelays(settings.flushMode());
        this.checkpoint =
                new CheckpointQueue(threads.checkpoints(), settings.journal().filesPerStep());
    }

    public DiskDelays delays() {
        return delays;
    }

    /** Updates the {@link #delays}. Called every {@link DiskDelays#SAMPLE_MS}. */
    public void sampleDelays() {
        delays.sample(isAwake.get() ? roundTurns.get() : DiskDelays.IDLE);
    }

    /** Takes a log that has something to write. A round begins only with {@link #wake}, so that it has all logs of a request. */
    public void add(DiskLog log) {
        if (isForRound(log)) {
            log.waitsIn(roundTurns::get);
            waiting.add(log);
        } else {
            syncLater(log);
        }
    }

    private void syncLater(DiskLog log) {
        log.waitsIn(syncTurns::get);
        threads.syncs().execute(() -> {
            syncTurns.incrementAndGet();
            log.writeAndSync();
        });
    }

    private boolean isForRound(DiskLog log) {
        if (!log.hasSmallWrite(smallWriteBytes)) {
            return false;
        }
        if (suspended) {
            metrics.bypassedFailedJournal.increment();
            return false;
        }
        return settings.flushMode() == FlushMode.ASYNC
                || settings.journal().fileBytes() > 0 && settings.mayJournal().getAsBoolean();
    }

    /**
     * Begins a round with the logs that were added, unless one is under way: then they share the next. Called once for all
     * batches that have arrived together.
     */
    public void wake() {
        arrivals.incrementAndGet();
        beginRound();
    }

    private void beginRound() {
        if (!waiting.isEmpty() && !isAwake.getAndSet(true)) {
            threads.rounds().execute(this::runRound);
        }
    }

    /**
     * Whether a log that has more to write should stay on its thread for syncs. Waking another thread for each sync costs more
     * than a small write.
     */
    public boolean mayStay(DiskLog log) {
        return !threads.isSyncWanted() && !isForRound(log);
    }

    /** The threads of logs that sync their own segments, for their further fsyncs and for what follows a wait. */
    public Executor syncs() {
        return threads.syncs();
    }

    /** Returns the memory in which the batches of a round may wait; null when they have to be written at once. */
    public @Nullable MemoryShare buffers() {
        return hasRoomForBuffers() ? settings.buffers() : null;
    }

    private boolean hasRoomForBuffers() {
        return disk.usableBytes().getAsLong() / ROOM_FOR_BUFFERS
                        >= settings.buffers().size()
                && disk.usableLogs().getAsLong() / ROOM_FOR_FILES > buffering.size() + postponed.size();
    }

    /** Not so on a disk that is full already: there a write would stop a replica that can still be read. */
    private boolean isRoomRunningOut() {
        return !hasRoomForBuffers() && disk.usableLogs().getAsLong() > 0;
    }

    /** Has a log's {@link DiskLog#writeBuffered} called by the next {@link #step}. */
    public void hasBuffered(DiskLog log) {
        buffering.add(log);
    }

    /** Notes that a log has written its buffer for a checkpoint. */
    public void checkpointed(DiskLog log) {
        postponed.remove(log);
    }

    /** Goes on with the checkpoint, and begins to write the buffered batches unless that is under way. Called every second. */
    public void step() {
        checkpoint.step();
        boolean hasWork = !buffering.isEmpty() || !postponed.isEmpty() && isRoomRunningOut();
        if (hasWork && !isWritingBuffers.getAndSet(true)) {
            threads.checkpoints().execute(this::writeBuffers);
        }
    }

    /**
     * Leaves most closed files to the checkpoint, which then opens each of them once, and need not read it back. When room on the
     * disk gets short, all are written before others take it.
     */
    private void writeBuffers() {
        try {
            AtomicInteger openings = new AtomicInteger(settings.journal().filesPerStep());
            // A busy log comes again at once, and waits for the next call.
            for (int left = buffering.size(); left > 0; left--) {
                DiskLog log = buffering.remove();
                // Added first, so that a checkpoint which writes the buffer meanwhile removes it.
                postponed.add(log);
                if (log.writeBuffered(() -> openings.getAndDecrement() > 0)) {
                    postponed.remove(log);
                }
            }
            if (isRoomRunningOut()) {
                postponed.removeIf(
                        log -> log.writeBuffered(() -> disk.usableLogs().getAsLong() > 0));
            }
        } finally {
            isWritingBuffers.set(false);
        }
    }

    /**
     * Notes that a log was closed although it could not be synced. It holds up the checkpoints until it is {@linkplain #release
     * released}, so that a crash loses nothing.
     *
     * @param unwritten its durable batches that are in no segment file
     */
    public void keep(LogIdentity log, List<JournaledWrite> unwritten) {
        unfinished.put(log.partition(), new Unfinished(log, unwritten));
    }

    public boolean keeps(UUID partition) {
        return unfinished.containsKey(partition);
    }

    /** Returns what {@link #keep} was given for a partition, if it was for one of the wanted logs. */
    public List<JournaledWrite> keptWrites(UUID partition, Predicate<LogIdentity> wanted) {
        Unfinished kept = unfinished.get(partition);
        return kept != null && wanted.test(kept.log()) ? kept.writes() : List.of();
    }

    /** Notes that a kept log has been opened and synced, or that its replica no longer exists. */
    public void release(UUID partition) {
        unfinished.remove(partition);
    }

    /** Has the next checkpoints overwrite the journal, which may have records of a replica that was removed. */
    public void eraseJournal() {
        mustErase.set(true);
    }

    private void runRound() {
        try {
            if (settings.flushMode() == FlushMode.SYNC) {
                writeDurably();
            } else {
                gather(null, 0);
                inRound.forEach(DiskLog::roundEnded);
            }
        } finally {
            inRound.clear();
            afterRound.run();
            isAwake.set(false);
            beginRound();
        }
    }

    private void writeDurably() {
        Journal open = journal();
        if (open == null) {
            for (DiskLog log = waiting.poll(); log != null; log = waiting.poll()) {
                syncLater(log);
            }
            return;
        }
        awaitBurst(open.pace());
        int roundBytes = open.roundBytes();
        smallWriteBytes = open.pace().smallWriteBytes(settings.journal().smallWriteBytes(), roundBytes);
        JournalRound next = emptyRound();
        wasRoundFull = gather(next, roundBytes);
        if (inRound.isEmpty() || append(open, next)) {
            inRound.forEach(DiskLog::roundEnded);
        } else {
            inRound.forEach(this::syncLater);
        }
    }

    /** Without this, the first of a producer's pipelined requests gets an fsync of its own, and the others wait for two. */
    private void awaitBurst(JournalPace pace) {
        long pauseNs = wasRoundFull ? 0 : pace.pauseNs(arrivals.get(), lastArrivals);
        for (int pauses = 0; pauseNs > 0 && pauses < JournalPace.MAX_PAUSES; pauses++) {
            int before = arrivals.get();
            threads.clock().pause(pauseNs);
            if (!JournalPace.hasPaid(before, arrivals.get())) {
                break;
            }
        }
        lastArrivals = arrivals.getAndSet(0);
    }

    /** Returns whether logs are left for which the round has no room. */
    private boolean gather(@Nullable JournalRound into, int roundBytes) {
        int small = smallWriteBytes;
        while (!waiting.isEmpty()) {
            if (into != null && !into.makeRoomFor(small, roundBytes)) {
                return true;
            }
            DiskLog log = waiting.remove();
            roundTurns.incrementAndGet();
            if (log.writeSmall(into, small)) {
                inRound.add(log);
            } else {
                syncLater(log);
            }
        }
        return false;
    }

    private boolean append(Journal open, JournalRound full) {
        try {
            if (open.append(full, inRound)) {
                return true;
            }
            metrics.bypassedFullJournal.add(inRound.size());
        } catch (IOException e) {
            suspend(e);
        }
        return false;
    }

    private JournalRound emptyRound() {
        if (round == null) {
            round = new JournalRound(settings.journal().roundBytes());
        }
        round.clear();
        return round;
    }

    private void shrinkRound() {
        if (round != null) {
            round.shrink();
        }
    }

    /** Returns the journal, which is begun with the first small write; null when none may be written. */
    private @Nullable Journal journal() {
        if (journal == null && !suspended) {
            try {
                // A new journal erases what it finds in its files.
                mustErase.set(false);
                journal = Journal.begin(disk, settings.journal(), threads, checkpoint, metrics, emptyRound());
            } catch (IOException e) {
                suspend(e);
            }
        }
        return suspended ? null : journal;
    }

    private void suspend(IOException cause) {
        LOG.error(
                "the journal in {} cannot be written: {}. Each log now syncs its own segments, which is"
                        + " slower; the journal will be retried later",
                disk.journal(),
                DiskFault.reasonOf(cause));
        suspended = true;
        ending = end();
    }

    /** Ends the journal. A journal that failed to begin may have stored its mark all the same. */
    private CompletableFuture<Void> end() {
        return journal == null ? disk.marks().store(null) : journal.end();
    }

    /** Begins a checkpoint, or tries a journal again that has failed. Called every {@link JournalConfig#checkpointMs}. */
    public void tick() {
        threads.rounds().execute(() -> {
            if (closed) {
                return;
            }
            shrinkRound();
            if (suspended) {
                resume();
            } else if (journal != null) {
                try {
                    if (mustErase.getAndSet(false)) {
                        journal.erase();
                    }
                    journal.checkpoint(emptyRound());
                } catch (IOException e) {
                    suspend(e);
                }
            } else if (settings.mayJournal().getAsBoolean() && mustErase.getAndSet(false)) {
                deleteEarlierJournal();
            }
        });
    }

    private void deleteEarlierJournal() {
        try {
            JournalFiles.delete(disk.files(), disk.journal());
        } catch (IOException e) {
            LOG.warn("records that were erased may remain in {}: {}", disk.journal(), e.getMessage());
        }
    }

    private void resume() {
        if (ending.isCompletedExceptionally()) {
            ending = end();
        } else if (ending.isDone()) {
            journal = null;
            suspended = false;
            mustErase.set(true);
        }
    }

    /** Ends the journal with a checkpoint; completes when it is not needed any more. Logs sync their segments from now on. */
    public CompletableFuture<Void> close() {
        return CompletableFuture.supplyAsync(
                        () -> {
                            if (!suspended && journal != null || ending.isCompletedExceptionally()) {
                                ending = end();
                            }
                            shrinkRound();
                            closed = true;
                            suspended = true;
                            return ending;
                        },
                        threads.rounds())
                .thenCompose(ended -> ended);
    }
}
