package io.barnabas.log.replication;

import io.barnabas.log.FlushMode;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.journal.DiskLog;
import io.barnabas.log.journal.DiskWriter;
import io.barnabas.log.journal.JournalRound;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.tasks.Callbacks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings the operations of a {@link ReplicaLog} to the disk, on the threads of its {@link DiskWriter}, and reports to the replica
 * how far the log is durable: in synced segments, or in the synced journal.
 */
final class LogWriter implements DiskLog {

    private static final LongSupplier NOT_QUEUED = () -> -1;

    private final ReplicaLog.Setting setting;
    private final LogFiles files;
    private final SegmentLog segments;
    private final WriteQueue queue;
    private final ReplicaLog.Owner owner;
    /** Held by the thread that changes files. */
    private final ReentrantLock changing = new ReentrantLock();

    /** The log's end after its write in the round that is under way. */
    private long roundEnd;

    private volatile LongSupplier queueTurns = NOT_QUEUED;
    private volatile boolean closed;
    private volatile boolean isRecoveryPointDue;

    /** Whether the disk's writer will call {@link #writeBuffered}. */
    private volatile boolean isBufferDue;
    /** Why the disk is no longer trusted. */
    private volatile @Nullable IOException failure;
    /** Why a closed log still needs its entries in the journal. */
    private volatile @Nullable IOException unreleased;

    LogWriter(ReplicaLog.Setting setting, LogFiles files, WriteQueue queue, ReplicaLog.Owner owner) {
        this.setting = setting;
        this.files = files;
        this.segments = files.segments();
        this.queue = queue;
        this.owner = owner;
    }

    private boolean isUsable() {
        return !closed && failure == null;
    }

    @Override
    public void waitsIn(LongSupplier turns) {
        queueTurns = turns;
    }

    /** The number of logs whose turn has come in the queue in which this one waits; -1 when it waits in none. */
    long queueTurns() {
        return queueTurns.getAsLong();
    }

    @Override
    public boolean hasSmallWrite(int mostBytes) {
        return !files.isTrimming() && queue.hasSmallWrite(mostBytes);
    }

    @Override
    public boolean writeSmall(@Nullable JournalRound round, int mostBytes) {
        if (!changing.tryLock()) {
            return false;
        }
        List<LogOperation> operations = List.of();
        try {
            operations = isUsable() ? queue.takeSmallWrite(mostBytes, segments.logEndOffset()) : List.of();
            if (operations.isEmpty()) {
                return false;
            }
            long from = segments.logEndOffset();
            List<LogBatch> batches = files.append(operations, round != null);
            roundEnd = segments.logEndOffset();
            writeRecoveryPointIfDue();
            if (round != null) {
                addTo(round, from, batches);
                if (!isBufferDue) {
                    isBufferDue = true;
                    setting.disk().hasBuffered(this);
                }
            }
            return true;
        } catch (IOException | RuntimeException e) {
            fail(e);
            drop(operations);
            return false;
        } finally {
            changing.unlock();
        }
    }

    private void addTo(JournalRound round, long from, List<LogBatch> batches) {
        int size = 0;
        for (LogBatch batch : batches) {
            size += batch.header().sizeInBytes();
        }
        ByteBuffer entry = round.add(files.identity(), from, roundEnd, size);
        for (LogBatch batch : batches) {
            batch.copyTo(entry);
        }
    }

    @Override
    public boolean writeBuffered(BooleanSupplier mayOpen) {
        isBufferDue = false;
        try {
            if (isUsable()) {
                if (segments.buffersForClosedFile() && !mayOpen.getAsBoolean()) {
                    return false;
                }
                segments.writeBuffered();
            }
        } catch (IOException | RuntimeException e) {
            failUnlessClosed(e);
        }
        return true;
    }

    @Override
    public void roundEnded() {
        queueTurns = NOT_QUEUED;
        owner.flushed(files.startOffset(), roundEnd, files.truncations());
        if (queue.keepsWorker()) {
            setting.disk().add(this);
        }
    }

    @Override
    public void writeAndSync() {
        queueTurns = NOT_QUEUED;
        DiskWriter disk = setting.disk();
        while (writeGathered()) {
            if (!disk.mayStay(this)) {
                disk.add(this);
                disk.wake();
                return;
            }
        }
    }

    /** Writes the operations that have gathered, and returns whether there are more by now. */
    private boolean writeGathered() {
        List<LogOperation> operations = List.of();
        CompletableFuture<Void> noted = CompletableFuture.completedFuture(null);
        long end;
        int truncations;
        setting.disk().delays().writeBegins();
        changing.lock();
        try {
            operations = queue.take();
            // After a failure nothing is written: the system may have dropped the pages, and no later sync would tell.
            if (!isUsable()) {
                giveUp(operations);
                return false;
            }
            files.continueTrim();
            files.perform(operations);
            if (setting.flushMode() == FlushMode.SYNC) {
                noted = files.synced(files.sync(setting.disk().syncs()));
            }
            writeRecoveryPointIfDue();
            end = segments.logEndOffset();
            truncations = files.truncations();
        } catch (IOException | RuntimeException e) {
            fail(e);
            giveUp(operations);
            return false;
        } finally {
            changing.unlock();
            setting.disk().delays().writeEnded();
        }
        // While the recovery point is being written this thread serves other logs, whose first batches share a sync
        // with those of this one.
        CompletableFuture<?> due = noted.isDone()
                ? noted
                : noted.thenRunAsync(() -> {}, setting.disk().syncs());
        Callbacks.whenComplete(due, (done, error) -> {
            if (error == null) {
                owner.flushed(files.startOffset(), end, truncations);
                owner.wake();
            } else {
                fail(error);
            }
        });
        if (setting.flushMode() == FlushMode.SYNC) {
            evictUnlessRead();
        }
        for (LogOperation operation : operations) {
            switch (operation) {
                case LogOperation.Truncate truncation -> truncation.done().complete(null);
                case LogOperation.Reset anew -> anew.done().complete(null);
                default -> {}
            }
        }
        return files.isTrimming() || queue.keepsWorker();
    }

    private void fail(Throwable cause) {
        if (failure == null || RepairMark.isDue(cause)) {
            failure = new IOException(cause.getMessage(), cause);
        }
        owner.failed("cannot write: " + cause.getMessage(), cause);
    }

    /** Fails these operations, and those that have gathered behind them: they will not be written. */
    private void giveUp(List<LogOperation> operations) {
        List<LogOperation> all = new ArrayList<>(operations);
        all.addAll(queue.abandon());
        drop(all);
    }

    private void drop(List<LogOperation> operations) {
        IOException reason = failure == null ? new IOException("the log is closed") : failure;
        for (LogOperation operation : operations) {
            switch (operation) {
                case LogOperation.Write write -> write.batch().release().run();
                case LogOperation.Truncate truncation -> truncation.done().completeExceptionally(reason);
                case LogOperation.Reset anew -> anew.done().completeExceptionally(reason);
                case LogOperation.Trim _, LogOperation.Abort _, LogOperation.WriteSnapshot _ -> {}
            }
        }
    }

    /** Syncs what is in the page cache; appends go on meanwhile. */
    void sync() {
        try {
            syncBesideAppends();
        } catch (IOException | RuntimeException e) {
            failUnlessClosed(e);
        }
    }

    private void syncBesideAppends() throws IOException {
        if (!isUsable()) {
            return;
        }
        int before = files.truncations();
        long end = files.sync();
        whileUsable(() -> {
            if (files.truncations() == before) {
                files.synced(end);
            }
            return true;
        });
        evictUnlessRead();
    }

    /** Leaves the page cache to the logs that are read. With three replicas those are a third of all that a node writes. */
    private void evictUnlessRead() {
        if (!owner.hasReaders()) {
            segments.evictFlushed();
        }
    }

    /** Stops the log because of a failure of its files on another thread. */
    void failUnlessClosed(Exception cause) {
        changing.lock();
        try {
            // A log that was closed meanwhile has been synced by that.
            if (!closed) {
                fail(cause);
            }
        } finally {
            changing.unlock();
        }
    }

    @Override
    public void checkpoint() throws IOException {
        try {
            syncBesideAppends();
        } catch (IOException | RuntimeException e) {
            if (DiskFault.isHarmless(e)) {
                // The journal keeps the entries, and the checkpoint is repeated.
                throw e;
            }
            failUnlessClosed(e);
        }
        setting.disk().checkpointed(this);
        changing.lock();
        try {
            if (isUsable()) {
                // Stored before the journal's mark, which goes the same way.
                setting.recoveryPoint().keepUp();
            } else if (!closed) {
                files.leaveJournal(failure);
            } else if (unreleased != null && setting.disk().keeps(setting.partition())) {
                throw unreleased;
            }
        } finally {
            changing.unlock();
        }
    }

    /** Writes the recovery point, soon; while a thread works on the files, with the next batches. */
    void noteRecoveryPoint() {
        isRecoveryPointDue = true;
        if (changing.tryLock()) {
            try {
                writeRecoveryPointIfDue();
            } finally {
                changing.unlock();
            }
        }
    }

    private void writeRecoveryPointIfDue() {
        if (isRecoveryPointDue && isUsable()) {
            isRecoveryPointDue = false;
            noteHighWatermark();
            setting.recoveryPoint().keepUp();
        }
    }

    private void noteHighWatermark() {
        setting.recoveryPoint().committed(owner.highWatermark());
    }

    /**
     * Changes segment files while no other thread does, and when none of them depends on the journal. Empty when the log is
     * closed or its disk has failed.
     */
    <T> Optional<T> exclusively(CleanableLog.Change<T> change) throws IOException {
        return whileUsable(() -> {
            try {
                files.syncJournaled();
            } catch (IOException e) {
                fail(e);
                throw e;
            }
            return change.run();
        });
    }

    private <T> Optional<T> whileUsable(CleanableLog.Change<T> change) throws IOException {
        changing.lock();
        try {
            return isUsable() ? Optional.of(change.run()) : Optional.empty();
        } finally {
            changing.unlock();
        }
    }

    /**
     * Writes all that has gathered and closes the files.
     *
     * @param last returns the producers at the log's end; empty when the newest snapshot has them
     * @param syncOnly whether to write neither that snapshot nor the file of a clean shutdown
     */
    void close(Supplier<Optional<ProducerSnapshot>> last, boolean syncOnly) throws IOException {
        changing.lock();
        try {
            if (closed) {
                return;
            }
            List<LogOperation> rest = queue.takeAll();
            try {
                if (failure == null) {
                    files.perform(rest);
                    noteHighWatermark();
                    if (syncOnly) {
                        files.syncToEnd();
                    } else {
                        files.closeCleanly(last.get());
                    }
                } else {
                    giveUp(rest);
                }
            } catch (IOException | RuntimeException e) {
                failure = new IOException(e.getMessage(), e);
                throw e;
            } finally {
                if (failure != null) {
                    leaveJournal();
                }
                closed = true;
                files.close();
            }
        } finally {
            changing.unlock();
        }
    }

    /** Whether a log that has failed and is closed can be opened with all durable batches: no sync has failed. */
    boolean isIntact() {
        return !RepairMark.isDue(failure) && !files.hasLostRecords();
    }

    private void leaveJournal() {
        try {
            files.leaveJournal(failure);
        } catch (IOException e) {
            unreleased = e;
            setting.disk().keep(files.identity(), files.unwritten());
        }
    }
}
