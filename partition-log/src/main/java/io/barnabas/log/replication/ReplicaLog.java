package io.barnabas.log.replication;

import io.barnabas.log.FlushMode;
import io.barnabas.log.LostDataException;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.journal.DiskWriter;
import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.journal.LogIdentity;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.producer.EvictedProducers;
import io.barnabas.log.producer.ProducerMemory;
import io.barnabas.log.producer.ProducerThreads;
import io.barnabas.log.replication.rules.Effect;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.segment.AbortedTransactions;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import io.barnabas.tasks.Callbacks;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;

/**
 * A replica's log. In memory it grows at once. The batches that have gathered are handed to its {@link LogWriter}, which makes
 * all of them durable together while more gather.
 *
 * <p>{@link #append}, {@link #truncateTo}, {@link #resetTo} and {@link #trim} are called by one thread at a time, the others by
 * any.
 */
final class ReplicaLog implements Closeable {

    /** At a gigabyte per second, 200 replicas with half of it each are checked in about three seconds after a crash. */
    private static final long SNAPSHOT_EVERY_BYTES = 32L << 20;

    /** Counts an evicted producer as so many bytes of log, since replaying small batches takes longer than their size implies. */
    private static final int EVICTION_BYTES = 1 << 10;

    private final Setting setting;
    private final SegmentLog segments;
    private final LogFiles files;
    private final RemovedOffset removed;
    private final LogWriter writer;
    private final Owner owner;
    private final ProducerMemory.Account heap;
    private final WriteQueue queue = new WriteQueue();

    private volatile ProducerLedger producers;
    private volatile long endOffset;
    private volatile long wantedStart;
    private volatile boolean omitsShutdownFiles;
    private long bytesSinceSnapshot;

    /**
     * The location and the settings of a log.
     *
     * @param files the file system
     * @param directory the directory of the segments
     * @param incarnation the incarnation of the replica
     * @param recoveryPoint what is known of the log outside of its directory
     * @param disk runs writes and syncs
     */
    record Setting(
            SegmentFiles files,
            Path directory,
            UUID partition,
            long incarnation,
            RecoveryPoint recoveryPoint,
            IndexSink index,
            FlushMode flushMode,
            Producers producers,

            DiskWriter disk,
            LongSupplier clockMs,
            LogMetrics metrics) {

        /** The identity that the log's entries in the journal have now. */
        LogIdentity identity() {
            return new LogIdentity(partition, incarnation, recoveryPoint.truncations());
        }
    }

    /**
     * The limits of producer state.
     *
     * @param idleMs {@code producer.id.expiration.ms}
     */
    record Producers(ProducerMemory memory, ProducerThreads threads, LongSupplier idleMs) {}

    /** The journal that a crash has left. */
    interface Replay {
        /** For a log directory that was left without one. */
        Replay NOTHING = log -> List.of();

        /** Returns the writes that a log may lack, oldest first. */
        List<JournaledWrite> writesOf(LogIdentity log);

        /** Notes that a partition's log does not need the journal any more. */
        default void done(UUID partition) {}
    }

    /** The replica that has the log, and is told what happens to it. */
    interface Owner {

        /** The log is durable between two offsets, after a number of truncations. May take effect only with {@link #wake}. */
        void flushed(long startOffset, long endOffset, int truncations);

        /** Lets {@link #flushed} take effect. A round does that once for all its logs. */
        void wake();

        /** The disk failed, or the files are damaged. Nothing more is written. */
        void failed(String reason, Throwable cause);

        /** Runs a task on the thread that appends, when it may append; does nothing once the replica has stopped. */
        void runInOrder(Runnable task);

        /** The replica's high watermark. */
        long highWatermark();

        /** Whether anything reads the records soon after they are written, so that they should stay in the page cache. */
        boolean hasReaders();
    }

    private ReplicaLog(
            Setting setting,
            SegmentLog segments,
            StartOffsetFile startOffset,
            AbortedTransactions aborted,
            EvictedProducers evicted,
            ProducerLedger producers,
            Owner owner)
            throws IOException {
        this.setting = setting;
        this.segments = segments;
        this.removed = RemovedOffset.open(setting.files(), setting.directory(), segments.logEndOffset());
        this.files = new LogFiles(setting, segments, startOffset, aborted, evicted, new InMemory());
        this.writer = new LogWriter(setting, files, queue, owner);
        this.producers = producers;
        this.owner = owner;
        this.endOffset = segments.logEndOffset();
        this.wantedStart = startOffset.offset();
        this.heap = setting.producers().memory().open(kept -> owner.runInOrder(() -> evict(kept)));
    }

    /**
     * A log that was opened.
     *
     * @param highWatermark the one that was stored last; it may have advanced since
     */
    record Opened(ReplicaLog log, long highWatermark) {}

    /**
     * Opens a log, or creates one. A tail that a crash may have torn is cut off, and what the journal has beyond that is
     * appended; all is durable on return.
     *
     * @throws IOException when the files lack records that were durable
     */
    static Opened open(Setting setting, SegmentLogConfig config, Replay replay, Owner owner) throws IOException {
        SegmentFiles files = setting.files();
        Path directory = setting.directory();
        // Opening truncates at the first hole. Without the journal, the batches after it may be the last copies.
        setting.recoveryPoint().requireNoLoss();
        Optional<String> fault = RepairMark.read(files, directory);
        if (fault.isPresent()) {
            throw new LostDataException("it was stopped earlier because it " + fault.get());
        }
        CompletableFuture<LogWriter> writer = new CompletableFuture<>();
        EvictedProducers evicted = EvictedProducers.open(
                files,
                directory,
                setting.producers().threads(),
                new EvictedProducers.Log(
                        owner::highWatermark,
                        () -> setting.clockMs().getAsLong()
                                - setting.producers().idleMs().getAsLong(),
                        cause -> Callbacks.watch(writer.thenAccept(opened -> opened.failUnlessClosed(cause)))));
        try {
            Opened opened = open(setting, config, replay, evicted, owner);
            writer.complete(opened.log().writer);
            opened.log().countProducers();
            setting.disk().release(setting.partition());
            return opened;
        } catch (IOException | RuntimeException e) {
            evicted.close();
            throw e;
        }
    }

    private static Opened open(
            Setting setting, SegmentLogConfig config, Replay replay, EvictedProducers evicted, Owner owner)
            throws IOException {
        SegmentFiles files = setting.files();
        Path directory = setting.directory();
        LogReplay state = new LogReplay(setting, evicted);
        ProducerSnapshot.Header snapshot = state.snapshot();
        RecoveryPoint known = setting.recoveryPoint();
        SegmentLog segments = SegmentLog.open(
                files,
                directory,
                config,
                setting.index(),
                snapshot.offset(),
                Math.max(snapshot.offset(), known.endOffset()));
        try {
            StartOffsetFile start = StartOffsetFile.read(files, directory);
            start.recover(known.startOffset());
            List<JournaledWrite> writes = new ArrayList<>(replay.writesOf(setting.identity()));
            writes.addAll(setting.disk().keptWrites(setting.partition(), setting.identity()::equals));
            boolean isWhole = JournaledWrite.replay(
                    writes, segments, start.offset(), setting.clockMs().getAsLong());
            if (!isWhole) {
                throw new LostDataException("its segments end at offset " + segments.logEndOffset()
                        + " but later offsets were durable, and the offsets in between are missing from the journal");
            }
            replay.done(setting.partition());
            known.require(Math.max(segments.logEndOffset(), start.offset()));
            if (segments.logEndOffset() < start.offset()) {
                // A crash may have come between the last segment's deletion and the creation of the next one.
                segments.trimTo(start.offset());
            }
            if (segments.logStartOffset() > start.offset()) {
                throw new IOException("its segments start at offset " + segments.logStartOffset()
                        + " but the log was trimmed only to offset " + start.offset());
            }
            if (segments.logEndOffset() < snapshot.offset()) {
                throw new LostDataException("its segments end at offset " + segments.logEndOffset()
                        + " but offsets below " + snapshot.offset() + " were durable");
            }
            if (segments.logEndOffset() > Math.max(segments.logStartOffset(), known.endOffset())
                    || known.truncations() > 0) {
                // A killed process may have left records, or their truncation, in the page cache only.
                segments.flush();
            }
            AbortedTransactions aborted = AbortedTransactions.open(files, directory);
            if (known.hasAborted() && !aborted.exists()) {
                state.restoreAborted(segments, aborted);
                aborted.force();
            }
            ProducerLedger producers = state.finish(segments, aborted);
            ReplicaLog opened = new ReplicaLog(setting, segments, start, aborted, evicted, producers, owner);
            RecoveryPoint.await(opened.files.synced(segments.logEndOffset()));
            opened.finishTrim();
            return new Opened(
                    opened, Math.max(snapshot.highWatermark(), known.recoverHighWatermark(segments.logEndOffset())));
        } catch (IOException | RuntimeException e) {
            segments.close();
            throw e;
        }
    }

    /** The offset that the next record gets. */
    long endOffset() {
        return endOffset;
    }

    /** The log start offset, as it is durable. */
    long startOffset() {
        return files.startOffset();
    }

    /** The idempotent producers that are in the heap; changed only by the thread that appends. */
    ProducerLedger producers() {
        return producers;
    }

    /** The other producers. */
    EvictedProducers evicted() {
        return files.evicted();
    }

    /** Counts the producers against the node's limit, after their number has changed. */
    void countProducers() {
        heap.holds(producers.size());
    }

    /** Forgets the idle producers, soon. For any thread. */
    void expireProducers() {
        evicted().expire();
        if (!heap.isEmpty()) {
            owner.runInOrder(() -> {
                // The producer of an uncommitted batch may be retrying it, however long the partition was down.
                if (owner.highWatermark() >= endOffset) {
                    producers.expire(
                            setting.clockMs().getAsLong(),
                            setting.producers().idleMs().getAsLong());
                    countProducers();
                }
            });
        }
    }

    private void evict(int kept) {
        List<ProducerEntry> entries = producers.evict(kept);
        evicted().add(entries);
        bytesSinceSnapshot += (long) EVICTION_BYTES * entries.size();
        countProducers();
    }

    SegmentLog segments() {
        return segments;
    }

    RemovedOffset removed() {
        return removed;
    }

    /** Raises the removed offset on the caller's thread, unless the log is closed. */
    void raiseRemoved(long offset) {
        try {
            exclusively(() -> {
                removed.raiseTo(offset);
                return true;
            });
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /** The aborted transactions, of all markers that are in the files. */
    AbortedTransactions aborted() {
        return files.aborted();
    }

    void configure(SegmentLogConfig changed) {
        segments.configure(changed);
    }

    /**
     * Appends a batch. On a follower there may be a gap before it that compaction has left, and an empty log may begin
     * within the batch. The batch stays in memory until {@link #submit}.
     *
     * @return whether it is the first batch that waits for that call
     */
    boolean append(LogBatch batch) {
        boolean isFirst = !queue.hasStaged();
        BatchHeader header = batch.header();
        if (header.baseOffset() < endOffset && endOffset > wantedStart) {
            throw new IllegalStateException(header + " cannot follow, the log ends at " + endOffset);
        }
        if (endOffset == 0) {
            setting.files().expectFirstWrite();
        }
        long nowMs = setting.clockMs().getAsLong();
        if (header.isControl()) {
            // Written before the marker: a consumer that reads up to the marker must find it.
            LogReplay.end(header, batch.bytes(), producers, nowMs)
                    .ifPresent(transaction -> queue.stage(
                            new LogOperation.Abort(transaction, producers.firstUnstable(header.nextOffset()))));
        } else {
            producers.record(header, nowMs);
        }
        endOffset = header.nextOffset();
        bytesSinceSnapshot += header.sizeInBytes();
        queue.stage(new LogOperation.Write(batch));
        if (bytesSinceSnapshot >= SNAPSHOT_EVERY_BYTES) {
            bytesSinceSnapshot = 0;
            queue.stage(new LogOperation.WriteSnapshot(snapshot()));
        }
        countProducers();
        return isFirst;
    }

    private ProducerSnapshot snapshot() {
        producers.expire(
                setting.clockMs().getAsLong(), setting.producers().idleMs().getAsLong());
        return new ProducerSnapshot(endOffset, owner.highWatermark(), producers.copy());
    }

    /**
     * Truncates the log: removes the records from an offset on. Completes when they are gone for good; nothing may be
     * appended before.
     */
    CompletableFuture<Void> truncateTo(long offset) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        submitNow(new LogOperation.Truncate(offset, done));
        return done;
    }

    /**
     * Removes all records and begins the log anew at an offset; completes when that is durable. Nothing may be appended
     * before.
     *
     * @param known producers whose batches lie below the offset
     */
    CompletableFuture<Void> resetTo(long offset, ProducerLedger known) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        submitNow(new LogOperation.Reset(new ProducerSnapshot(offset, offset, known), done));
        return done;
    }

    /** Truncates or resets a log that no replica runs on yet, on the caller's thread; durable on return. */
    void truncateOrReset(Effect effect) throws IOException {
        LogOperation operation = switch (effect) {
            case Effect.Truncate(long offset) -> new LogOperation.Truncate(offset, new CompletableFuture<>());
            case Effect.Reset(long offset) ->
                new LogOperation.Reset(
                        new ProducerSnapshot(offset, offset, new ProducerLedger()), new CompletableFuture<>());
            default -> throw new IllegalArgumentException(effect + " removes no records");
        };
        files.perform(List.of(operation));
        files.sync();
    }

    /**
     * Returns the producers that a log needs to know which begins at an offset up to which this one is committed. It lacks
     * transactions that were open there and have ended since, so it is wrong for a log that begins earlier.
     *
     * @param most the most producers to return; those seen last are preferred
     */
    ProducerSnapshot snapshotAt(long offset, int most) {
        return new ProducerSnapshot(offset, offset, producers.before(offset, most));
    }

    /** Deletes the records below an offset, soon. */
    void trim(long offset) {
        if (offset > wantedStart) {
            wantedStart = offset;
            submitNow(new LogOperation.Trim(
                    offset,
                    deletesSegments(offset) ? Optional.of(snapshotAt(offset, Integer.MAX_VALUE)) : Optional.empty()));
        }
    }

    private boolean deletesSegments(long offset) {
        return segments.facts().getFirst().nextOffset() <= offset;
    }

    /** Deletes the segments that an interrupted trim has left. No later trim to the same offset would do that. */
    private void finishTrim() throws IOException {
        if (segments.logStartOffset() < wantedStart && deletesSegments(wantedStart)) {
            files.finishTrim(snapshotAt(wantedStart, Integer.MAX_VALUE));
        }
    }

    private void submitNow(LogOperation operation) {
        queue.stage(operation);
        submit().wake();
    }

    /** Stops counting the memory of the batches that wait for the disk. They are still written. */
    void releaseUnwritten() {
        queue.allUnwritten().forEach(batch -> batch.release().run());
    }

    /** As {@link LogWriter#queueTurns}. */
    long queueTurns() {
        return writer.queueTurns();
    }

    /** Whether appended batches wait for {@link #submit}. */
    boolean hasStaged() {
        return queue.hasStaged();
    }

    /** Passes the appended batches to the disk's writer, and returns it: the caller wakes it once for all its logs. */
    DiskWriter submit() {
        if (queue.submit()) {
            setting.disk().add(writer);
        }
        return setting.disk();
    }

    /**
     * Returns the batches from an offset on that are in memory only.
     *
     * @param maxBytes the most bytes to return; a single batch may be larger
     * @return empty when the batch at the offset is in the files, or there is none
     */
    List<LogBatch> unwritten(long offset, int maxBytes) {
        return queue.unwritten(offset, maxBytes);
    }

    /** Syncs what is in the page cache; appends go on meanwhile. */
    void sync() {
        writer.sync();
    }

    /** Writes the recovery point, soon. */
    void noteRecoveryPoint() {
        writer.noteRecoveryPoint();
    }

    /** Changes segment files while no other thread does; empty when the log is closed or its disk has failed. */
    <T> Optional<T> exclusively(CleanableLog.Change<T> change) throws IOException {
        return writer.exclusively(change);
    }

    /** As {@link LogWriter#isIntact}. */
    boolean isIntact() {
        return writer.isIntact();
    }

    /** Lets {@link #close} only make the log durable. The next start then checks the batches behind the last snapshot. */
    void omitShutdownFiles() {
        omitsShutdownFiles = true;
    }

    /**
     * Writes all that has gathered and closes the log; nothing may be appended any more. The next start needs no recovery.
     */
    @Override
    public void close() throws IOException {
        try {
            writer.close(() -> bytesSinceSnapshot > 0 ? Optional.of(snapshot()) : Optional.empty(), omitsShutdownFiles);
        } finally {
            evicted().close();
            heap.holds(0);
        }
    }

    private final class InMemory implements LogFiles.Progress {
        @Override
        public void written(int batches) {
            queue.written(batches);
        }

        @Override
        public void truncated(long offset, ProducerLedger left) {
            producers = left;
            endOffset = offset;
            countProducers();
        }

        @Override
        public void reset(long offset, ProducerLedger known) {
            truncated(offset, known);
            wantedStart = offset;
        }
    }

    /** Returns the batches that are in the journal, and wait in memory for their segment. May be called by any thread. */
    List<JournaledWrite> buffered() {
        return files.unwritten();
    }
}
