package io.barnabas.log.replication;

import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.journal.LogIdentity;
import io.barnabas.log.producer.EvictedProducers;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.log.segment.AbortedTransactions;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.Pending;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.Syncs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a log's operations on its files, in an order that a crash may interrupt anywhere. Only appends may be durable in
 * the journal alone; every other change begins with a sync of the segments.
 *
 * <p>One thread at a time calls the methods, except for {@link #sync} and those that only return a value.
 */
final class LogFiles {

    private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);

    private static final long NONE = -1;

    /** Appends wait while segments are deleted, so a step of a trim ends after this many files or bytes. */
    private static final int TRIM_STEP_FILES = 64;

    private static final long TRIM_STEP_BYTES = 1L << 30;

    private final ReplicaLog.Setting setting;
    private final SegmentLog segments;
    private final StartOffsetFile startOffset;
    private final AbortedTransactions aborted;
    private final EvictedProducers evicted;
    private final RecoveryPoint recoveryPoint;
    private final Progress progress;

    /** How often records were removed from the end since the log was opened. */
    private volatile int truncations;
    /** The end of the batches that may be durable in the journal only; {@link #NONE} when the segments have all. */
    private long journaledEnd = NONE;

    private volatile boolean hasLostRecords;

    /** The offset below which an unfinished trim deletes segments; {@link #NONE} without one. */
    private volatile long trimmingTo = NONE;

    /** A snapshot that is written once the segments are synced up to its offset. */
    private @Nullable ProducerSnapshot dueSnapshot;

    /** Keeps the log's part in memory in step with the files. */
    interface Progress {
        /** The oldest batches that were in memory only are in the files. */
        void written(int batches);

        /** The log was truncated, and has these producers now. */
        void truncated(long endOffset, ProducerLedger producers);

        /** The log has begun anew at an offset. */
        void reset(long offset, ProducerLedger producers);
    }

    LogFiles(
            ReplicaLog.Setting setting,
            SegmentLog segments,
            StartOffsetFile startOffset,
            AbortedTransactions aborted,
            EvictedProducers evicted,
            Progress progress) {
        this.setting = setting;
        this.segments = segments;
        this.startOffset = startOffset;
        this.aborted = aborted;
        this.evicted = evicted;
        this.recoveryPoint = setting.recoveryPoint();
        this.progress = progress;
    }

    SegmentLog segments() {
        return segments;
    }

    AbortedTransactions aborted() {
        return aborted;
    }

    EvictedProducers evicted() {
        return evicted;
    }

    long startOffset() {
        return startOffset.offset();
    }

    int truncations() {
        return truncations;
    }

    LogIdentity identity() {
        return setting.identity();
    }

    /**
     * Carries out the operations of a small write, without a sync, and returns its batches.
     *
     * @param isJournaled whether the caller makes the batches durable in the journal, so that they may be written later
     */
    List<LogBatch> append(List<LogOperation> operations, boolean isJournaled) throws IOException {
        List<LogBatch> batches = new ArrayList<>(operations.size());
        for (LogOperation operation : operations) {
            switch (operation) {
                case LogOperation.Write write -> batches.add(write.batch());
                case LogOperation.Abort abort -> aborted.add(abort.transaction(), abort.laterBeginFrom());
                case LogOperation.WriteSnapshot keep -> dueSnapshot = keep.snapshot();
                default -> throw new IllegalArgumentException(operation + " is not part of a small write");
            }
        }
        segments.appendJournaled(
                pending(batches),
                setting.clockMs().getAsLong(),
                isJournaled ? setting.disk().buffers() : null);
        written(batches);
        if (isJournaled) {
            journaledEnd = segments.logEndOffset();
        }
        return batches;
    }

    /** Carries out operations of any kind. The last appends are not synced. */
    void perform(List<LogOperation> operations) throws IOException {
        List<LogBatch> run = new ArrayList<>(operations.size());
        for (LogOperation operation : operations) {
            if (!(operation instanceof LogOperation.Write)) {
                write(run);
            }
            switch (operation) {
                case LogOperation.Write write -> run.add(write.batch());
                case LogOperation.Abort abort -> aborted.add(abort.transaction(), abort.laterBeginFrom());
                case LogOperation.Trim trim -> trim(trim.startOffset(), trim.beginning());
                case LogOperation.Truncate truncation -> truncate(truncation.endOffset());
                case LogOperation.Reset anew -> resetTo(anew.beginning());
                case LogOperation.WriteSnapshot keep -> {
                    synced(sync());
                    writeSnapshot(keep.snapshot());
                }
            }
        }
        write(run);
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
        segments.append(pending(run), setting.clockMs().getAsLong());
        written(run);
        run.clear();
    }

    private static List<Pending> pending(List<LogBatch> batches) {
        List<Pending> pending = new ArrayList<>(batches.size());
        for (LogBatch batch : batches) {
            pending.add(Pending.of(batch.header(), batch.bytes()));
        }
        return pending;
    }

    private void written(List<LogBatch> batches) {
        progress.written(batches.size());
        for (LogBatch batch : batches) {
            batch.release().run();
        }
    }

    /**
     * The batches below the offset must be durable first, because after a crash their producers are read from them. The snapshot
     * is right only once the log begins at its offset, and is needed as soon as the segments are gone.
     */
    private void trim(long offset, Optional<ProducerSnapshot> beginning) throws IOException {
        if (beginning.isPresent() || offset > recoveryPoint.endOffset()) {
            synced(sync());
        } else {
            syncJournaled();
        }
        startOffset.raiseTo(offset);
        if (beginning.isPresent()) {
            writeSnapshot(beginning.get());
        }
        trimmingTo = offset;
        continueTrim();
    }

    boolean isTrimming() {
        return trimmingTo != NONE;
    }

    /** Deletes the next segments of an unfinished trim. */
    void continueTrim() throws IOException {
        long offset = trimmingTo;
        if (offset == NONE) {
            return;
        }
        syncJournaled();
        // A log that begins anew beyond its end cannot take appends before that.
        long stepEnd = offset > segments.logEndOffset() ? offset : Math.min(offset, trimStepEnd());
        deleteBelow(stepEnd);
        trimmingTo = stepEnd < offset ? offset : NONE;
    }

    private long trimStepEnd() {
        int count = 0;
        long bytes = 0;
        for (SegmentFacts segment : segments.facts()) {
            bytes += segment.sizeInBytes();
            if (++count >= TRIM_STEP_FILES || bytes >= TRIM_STEP_BYTES) {
                return segment.nextOffset();
            }
        }
        return Long.MAX_VALUE;
    }

    /** Finishes a trim whose start offset is stored. On a full disk the segments stay, so that the log can still be read. */
    void finishTrim(ProducerSnapshot beginning) throws IOException {
        try {
            writeSnapshot(beginning);
        } catch (IOException e) {
            if (RepairMark.isDue(e) || !SpaceLimits.isLackOfSpace(DiskFault.reasonOf(e))) {
                throw e;
            }
            LOG.warn(
                    "{} keeps its segments below offset {} until the next trim or start: {}",
                    setting.directory(),
                    beginning.offset(),
                    DiskFault.reasonOf(e));
            return;
        }
        deleteBelow(beginning.offset());
    }

    private void deleteBelow(long offset) throws IOException {
        segments.trimTo(offset);
        aborted.trim(offset);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread writes.
    private void truncate(long endOffset) throws IOException {
        beginTruncation(endOffset);
        ProducerSnapshot.deleteAbove(setting.files(), setting.directory(), endOffset);
        segments.truncateTo(endOffset);
        aborted.truncateTo(segments.logEndOffset());
        progress.truncated(endOffset, new LogReplay(setting, evicted).producers(segments, aborted));
        truncations++;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread writes.
    private void resetTo(ProducerSnapshot beginning) throws IOException {
        long offset = beginning.offset();
        beginTruncation(0);
        trimmingTo = NONE;
        ProducerSnapshot.deleteAbove(setting.files(), setting.directory(), -1);
        evicted.clear();
        if (offset >= startOffset.offset()) {
            startOffset.raiseTo(offset);
            segments.restartAt(offset);
        } else {
            // Segments that begin above the log start offset would look as if files were lost.
            segments.restartAt(offset);
            startOffset.moveTo(offset);
        }
        aborted.truncateTo(0);
        beginning.write(setting.files(), setting.directory(), evicted);
        recoveryPoint.resetTo(offset);
        progress.reset(offset, beginning.producers().copy());
        truncations++;
    }

    /** Gives the log another identity, so that no replay revives what is removed. What stays must be in the segments before. */
    private void beginTruncation(long endOffset) throws IOException {
        syncJournaled();
        dueSnapshot = null;
        recoveryPoint.truncateTo(endOffset);
    }

    /** Syncs the segments, and returns the offset up to which they are durable. May run beside the other methods. */
    long sync() throws IOException {
        return sync(Syncs.NO_HELPERS);
    }

    /** As {@link #sync()}, for batches that producers wait for. */
    long sync(Executor helpers) throws IOException {
        setting.disk().delays().syncBegins();
        try {
            return segments.flush(setting.metrics().segmentSync::record, helpers);
        } finally {
            setting.disk().delays().syncEnded();
        }
    }

    /**
     * Notes that the segments are durable up to an offset.
     *
     * @return as {@link RecoveryPoint#reached}
     */
    CompletableFuture<Void> synced(long endOffset) throws IOException {
        if (endOffset >= journaledEnd) {
            journaledEnd = NONE;
        }
        ProducerSnapshot due = dueSnapshot;
        if (due != null && due.offset() <= endOffset) {
            dueSnapshot = null;
            writeSnapshot(due);
        }
        return recoveryPoint.reached(segments.newestBase(), startOffset.offset(), endOffset);
    }

    /** Syncs the segments if batches are durable in the journal only. */
    void syncJournaled() throws IOException {
        if (journaledEnd != NONE) {
            synced(sync());
        }
    }

    private void writeSnapshot(ProducerSnapshot snapshot) throws IOException {
        aborted.force();
        recoveryPoint.hasAborted(aborted.exists());
        snapshot.write(setting.files(), setting.directory(), evicted);
    }

    /**
     * Makes a log that has failed independent of the journal. If its segments cannot be synced, the recovery point says that
     * records are lost, and the replica never runs on these files again.
     *
     * @param failure why the log has failed; after a failed sync, another one would prove nothing
     * @throws IOException when the log still needs the journal
     */
    void leaveJournal(@Nullable IOException failure) throws IOException {
        if (journaledEnd == NONE) {
            return;
        }
        IOException loss = RepairMark.isDue(failure) ? failure : null;
        if (loss == null) {
            try {
                // Without the journal, only the recovery point tells these files from ones that were never written.
                recoveryPoint.reached(segments.newestBase(), startOffset.offset(), sync());
                recoveryPoint.keepUp();
            } catch (IOException e) {
                if (DiskFault.isHarmless(e)) {
                    throw e;
                }
                loss = e;
            }
        }
        if (loss != null) {
            hasLostRecords = true;
            RecoveryPoint.await(recoveryPoint.lose("its segments could not be synced: " + loss.getMessage()));
        }
        journaledEnd = NONE;
    }

    /** Returns the batches that wait in memory for their segment. */
    List<JournaledWrite> unwritten() {
        ByteBuffer batches = segments.buffered();
        if (!batches.hasRemaining()) {
            return List.of();
        }
        // The batches before them were not synced, and a replay must notice if they are lost.
        long from = BatchHeader.parse(batches, 0).baseOffset();
        return List.of(new JournaledWrite(from, segments.logEndOffset(), batches::duplicate));
    }

    /** Whether {@link #leaveJournal} could not sync the segments. */
    boolean hasLostRecords() {
        return hasLostRecords;
    }

    /**
     * Syncs and closes the segments, so that the next start needs no recovery.
     *
     * @param last the producers at the log's end; empty when the newest snapshot has them
     */
    void closeCleanly(Optional<ProducerSnapshot> last) throws IOException {
        synced(sync());
        if (last.isPresent()) {
            writeSnapshot(last.get());
        }
        segments.closeCleanly();
        recoveryPoint.keepUp();
    }

    /** Makes all batches durable in the segments and writes the recovery point; does nothing when that covers them already. */
    void syncToEnd() throws IOException {
        if (segments.logEndOffset() > recoveryPoint.endOffset()) {
            synced(sync());
        }
        recoveryPoint.keepUp();
    }

    /** Closes the files as they are. */
    void close() throws IOException {
        try {
            segments.close();
        } finally {
            aborted.close();
        }
    }
}
