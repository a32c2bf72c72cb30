package io.barnabas.log.replication;

import io.barnabas.log.FlushMode;
import io.barnabas.log.LostDataException;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.segment.AbortedTransactions;
import io.barnabas.log.segment.Pending;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A replica's log. In memory it grows at once. The batches that have gathered are written to the segment files on a disk
 * thread, and then one sync makes all of them durable, while more gather.
 *
 * <p>{@link #append}, {@link #cut}, {@link #resetTo} and {@link #trim} are called by one thread at a time, the others by
 * any.
 */
final class ReplicaLog implements Closeable {

    /** At a gigabyte per second, 200 replicas with half of it each are checked in about three seconds after a crash. */
    private static final long SNAPSHOT_EVERY_BYTES = 32L << 20;

    private final Setting setting;
    private final SegmentLog segments;
    private final StartOffsetFile startOffset;
    private final AbortedTransactions aborted;
    private final RecoveryPoint recoveryPoint;
    private final Owner owner;

    /** Held by the thread that changes files. */
    private final ReentrantLock changing = new ReentrantLock();

    private final WriteQueue queue = new WriteQueue();

    private volatile ProducerLedger producers;
    private volatile long endOffset;
    private volatile long wantedStart;
    private long bytesSinceSnapshot;

    /** How often records were removed from the end; changed by the thread that holds {@link #changing}. */
    private volatile int truncations;

    private volatile boolean closed;
    /** Why the disk is no longer trusted. */
    private volatile @Nullable IOException failure;

    /**
     * The location and the settings of a log.
     *
     * @param files the file system
     * @param directory the directory of the segments
     * @param recoveryPoint what is known of the log outside of its directory
     * @param disk runs writes and syncs
     */
    record Setting(
            SegmentFiles files,
            Path directory,
            RecoveryPoint recoveryPoint,
            IndexSink index,
            FlushMode flushMode,
            LongSupplier producerIdleMs,
            DiskThreads disk,
            LongSupplier clockMs) {}

    /** The replica that has the log, and is told what happens to it. */
    interface Owner {

        /** The log is durable between two offsets, after a number of truncations. */
        void flushed(long startOffset, long endOffset, int truncations);

        /** The disk failed, or the files are damaged. Nothing more is written. */
        void failed(String reason, Throwable cause);

        /** The replica's high watermark. */
        long highWatermark();
    }

    private ReplicaLog(
            Setting setting,
            SegmentLog segments,
            StartOffsetFile startOffset,
            AbortedTransactions aborted,
            ProducerLedger producers,
            Owner owner) {
        this.setting = setting;
        this.segments = segments;
        this.startOffset = startOffset;
        this.aborted = aborted;
        this.recoveryPoint = setting.recoveryPoint();
        this.producers = producers;
        this.owner = owner;
        this.endOffset = segments.logEndOffset();
        this.wantedStart = startOffset.offset();
    }

    /**
     * A log that was opened.
     *
     * @param highWatermark the one in the newest snapshot; it may have advanced since
     */
    record Opened(ReplicaLog log, long highWatermark) {}

    /**
     * Opens a log, or creates one. A tail that a crash may have torn is cut off; all that is left is durable on return.
     *
     * @throws IOException when the files lack records that were durable
     */
    static Opened open(Setting setting, SegmentLogConfig config, Owner owner) throws IOException {
        SegmentFiles files = setting.files();
        Path directory = setting.directory();
        Optional<String> fault = RepairMark.read(files, directory);
        if (fault.isPresent()) {
            throw new LostDataException("it was given up earlier because it " + fault.get()
                    + "; its files may lack what it has acknowledged until it is repaired");
        }
        ProducerSnapshot snapshot = LogReplay.newestSnapshot(files, directory);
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
            start.raiseTo(known.startOffset());
            known.require(Math.max(segments.logEndOffset(), start.offset()));
            if (segments.logEndOffset() < start.offset()) {
                // A crash may have come between the last segment's deletion and the creation of the next one.
                segments.trimTo(start.offset());
            }
            if (segments.logStartOffset() > start.offset()) {
                throw new IOException("its segments begin at offset " + segments.logStartOffset()
                        + " but the log was trimmed to offset " + start.offset() + " only");
            }
            if (segments.logEndOffset() < snapshot.offset()) {
                throw new LostDataException("its segments end at offset " + segments.logEndOffset()
                        + " but offsets below " + snapshot.offset() + " were durable");
            }
            if (segments.logEndOffset() > segments.logStartOffset()) {
                // A killed process may have left records in the page cache only.
                segments.flush();
            }
            AbortedTransactions aborted = AbortedTransactions.open(files, directory);
            if (known.hasAborted() && !aborted.exists()) {
                LogReplay.of(ProducerSnapshot.NONE, segments, aborted, setting.clockMs());
                aborted.force();
            }
            ProducerLedger producers = LogReplay.of(snapshot, segments, aborted, setting.clockMs());
            ReplicaLog opened = new ReplicaLog(setting, segments, start, aborted, producers, owner);
            RecoveryPoint.await(opened.reachedEnd());
            return new Opened(opened, snapshot.highWatermark());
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
        return startOffset.offset();
    }

    /** The idempotent producers of the log's batches; changed by {@link #append} only. */
    ProducerLedger producers() {
        return producers;
    }

    SegmentLog segments() {
        return segments;
    }

    /** The aborted transactions, of all markers that are in the files. */
    AbortedTransactions aborted() {
        return aborted;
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
            queue.stage(new LogOperation.Keep(snapshot()));
        }
        return isFirst;
    }

    private ProducerSnapshot snapshot() {
        producers.expire(setting.clockMs().getAsLong(), setting.producerIdleMs().getAsLong());
        return new ProducerSnapshot(endOffset, owner.highWatermark(), producers.copy());
    }

    /**
     * Truncates the log: removes the records from an offset on. Completes when they are gone for good; nothing may be
     * appended before.
     */
    CompletableFuture<Void> cut(long offset) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        gather(new LogOperation.Truncate(offset, done));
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
        gather(new LogOperation.Reset(new ProducerSnapshot(offset, offset, known), done));
        return done;
    }

    /**
     * Returns the producers that a log needs to know which begins at an offset up to which this one is committed.
     *
     * @param most the most producers to return; those seen last are preferred
     */
    ProducerSnapshot beginningAt(long offset, int most) {
        return new ProducerSnapshot(offset, offset, producers.before(offset, most));
    }

    /** Deletes the records below an offset, soon. */
    void trim(long offset) {
        if (offset > wantedStart) {
            wantedStart = offset;
            if (segments.facts().getFirst().nextOffset() <= offset) {
                // After a crash nothing else would tell of the producers whose batches are deleted now.
                gather(new LogOperation.Keep(beginningAt(offset, Integer.MAX_VALUE)));
            }
            gather(new LogOperation.Trim(offset));
        }
    }

    private void gather(LogOperation operation) {
        queue.stage(operation);
        submit();
    }

    /** Passes the appended batches to a disk thread. */
    void submit() {
        if (queue.submit()) {
            setting.disk().execute(this::work);
        }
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

    /** Writes what has gathered, on a disk thread, until nothing is left or another log waits for the thread. */
    private void work() {
        while (writeGathered()) {
            if (setting.disk().isWanted()) {
                setting.disk().execute(this::work);
                return;
            }
        }
    }

    /** Writes the operations that have gathered, and returns whether there are more by now. */
    private boolean writeGathered() {
        List<LogOperation> operations = List.of();
        CompletableFuture<Void> noted = CompletableFuture.completedFuture(null);
        long end;
        int after;
        changing.lock();
        try {
            operations = queue.take();
            // After a failure nothing is written: the system may have dropped the pages, and no later sync would tell.
            if (failure != null || closed) {
                giveUp(operations);
                return false;
            }
            perform(operations);
            if (setting.flushMode() == FlushMode.SYNC) {
                noted = reachedEnd();
            }
            end = segments.logEndOffset();
            after = truncations;
        } catch (IOException | RuntimeException e) {
            fail(e);
            giveUp(operations);
            return false;
        } finally {
            changing.unlock();
        }
        // While the recovery point is being written this thread serves other logs, whose first batches share a sync
        // with those of this one.
        (noted.isDone() ? noted : noted.thenRunAsync(() -> {}, setting.disk())).whenComplete((done, error) -> {
            if (error == null) {
                owner.flushed(startOffset.offset(), end, after);
            } else {
                fail(error);
            }
        });
        for (LogOperation operation : operations) {
            switch (operation) {
                case LogOperation.Truncate cut -> cut.done().complete(null);
                case LogOperation.Reset anew -> anew.done().complete(null);
                default -> {}
            }
        }
        return queue.keepsWorker();
    }

    private void fail(Throwable cause) {
        failure = new IOException(cause.getMessage(), cause);
        owner.failed("cannot write: " + cause.getMessage(), cause);
    }

    /** Notes in the recovery point that all that is written is durable. */
    private CompletableFuture<Void> reachedEnd() {
        return recoveryPoint.reached(segments.newestBase(), startOffset.offset(), segments.logEndOffset());
    }

    private void perform(List<LogOperation> operations) throws IOException {
        List<LogBatch> run = new ArrayList<>(operations.size());
        boolean dirty = false;
        for (LogOperation operation : operations) {
            switch (operation) {
                case LogOperation.Write write -> {
                    run.add(write.batch());
                    dirty = true;
                }
                case LogOperation.Trim trim -> {
                    write(run);
                    startOffset.raiseTo(trim.startOffset());
                    segments.trimTo(trim.startOffset());
                    aborted.trim(trim.startOffset());
                }
                case LogOperation.Abort abort -> {
                    write(run);
                    aborted.add(abort.transaction(), abort.laterBeginFrom());
                }
                case LogOperation.Truncate cut -> {
                    write(run);
                    recoveryPoint.cut(cut.endOffset());
                    ProducerSnapshot.deleteAbove(setting.files(), setting.directory(), cut.endOffset());
                    segments.truncateTo(cut.endOffset());
                    producers = LogReplay.of(
                            LogReplay.newestSnapshot(setting.files(), setting.directory()),
                            segments,
                            aborted,
                            setting.clockMs());
                    endOffset = cut.endOffset();
                    truncations++;
                }
                case LogOperation.Reset anew -> {
                    write(run);
                    resetTo(anew.beginning());
                }
                case LogOperation.Keep keep -> {
                    write(run);
                    segments.flush();
                    aborted.force();
                    recoveryPoint.hasAborted(aborted.exists());
                    keep.snapshot().write(setting.files(), setting.directory());
                }
            }
        }
        write(run);
        if (dirty && setting.flushMode() == FlushMode.SYNC) {
            segments.flush();
        }
    }

    private void resetTo(ProducerSnapshot beginning) throws IOException {
        long offset = beginning.offset();
        recoveryPoint.cut(0);
        ProducerSnapshot.deleteAbove(setting.files(), setting.directory(), -1);
        if (offset >= startOffset.offset()) {
            startOffset.raiseTo(offset);
        } else {
            startOffset.moveTo(offset);
        }
        segments.restartAt(offset);
        aborted.cut(0);
        beginning.write(setting.files(), setting.directory());
        recoveryPoint.resetTo(offset);
        producers = beginning.producers().copy();
        endOffset = offset;
        wantedStart = offset;
        truncations++;
    }

    private void write(List<LogBatch> run) throws IOException {
        if (run.isEmpty()) {
            return;
        }
        long first = run.getFirst().header().baseOffset();
        if (first < segments.logEndOffset()) {
            // The log is empty, and begins within this batch.
            segments.restartAt(first);
        }
        segments.append(
                run.stream()
                        .map(batch -> Pending.of(batch.header(), batch.bytes()))
                        .toList(),
                setting.clockMs().getAsLong());
        queue.written(run.size());
        run.forEach(batch -> batch.release().run());
        run.clear();
    }

    /** Fails these operations, and those that have gathered behind them: they will not be written. */
    private void giveUp(List<LogOperation> operations) {
        IOException reason = failure == null ? new IOException("the log is closed") : failure;
        List<LogOperation> all = new ArrayList<>(operations);
        all.addAll(queue.abandon());
        for (LogOperation operation : all) {
            switch (operation) {
                case LogOperation.Write write -> write.batch().release().run();
                case LogOperation.Truncate cut -> cut.done().completeExceptionally(reason);
                case LogOperation.Reset anew -> anew.done().completeExceptionally(reason);
                case LogOperation.Trim trim -> {}
                case LogOperation.Abort abort -> {}
                case LogOperation.Keep keep -> {}
            }
        }
    }

    /** Syncs what is in the page cache; appends go on meanwhile. */
    void sync() {
        if (closed || failure != null) {
            return;
        }
        try {
            int before = truncations;
            long end = segments.flush();
            exclusively(() -> {
                if (truncations == before) {
                    recoveryPoint.reached(segments.newestBase(), startOffset.offset(), end);
                }
                return true;
            });
        } catch (IOException | RuntimeException e) {
            if (!closed) {
                fail(e);
            }
        }
    }

    /** Writes the recovery point, soon; does nothing while a thread works on the files. */
    void noteRecoveryPoint() {
        if (changing.tryLock()) {
            try {
                if (!closed && failure == null) {
                    recoveryPoint.keepUp();
                }
            } finally {
                changing.unlock();
            }
        }
    }

    /** Changes segment files while no other thread does; empty when the log is closed or its disk has failed. */
    <T> Optional<T> exclusively(CleanableLog.Change<T> change) throws IOException {
        changing.lock();
        try {
            return closed || failure != null ? Optional.empty() : Optional.of(change.run());
        } finally {
            changing.unlock();
        }
    }

    /**
     * Writes all that has gathered and closes the log; nothing may be appended any more. The next start needs no recovery.
     */
    @Override
    public void close() throws IOException {
        changing.lock();
        try {
            if (closed) {
                return;
            }
            List<LogOperation> rest = queue.takeAll();
            if (failure != null) {
                closed = true;
                giveUp(rest);
                segments.close();
                aborted.close();
                return;
            }
            try {
                perform(rest);
                segments.flush();
                if (bytesSinceSnapshot > 0) {
                    aborted.force();
                    recoveryPoint.hasAborted(aborted.exists());
                    snapshot().write(setting.files(), setting.directory());
                }
                segments.closeCleanly();
                reachedEnd();
                recoveryPoint.keepUp();
            } catch (IOException | RuntimeException e) {
                segments.close();
                throw e;
            } finally {
                closed = true;
                aborted.close();
            }
        } finally {
            changing.unlock();
        }
    }
}
