package io.barnabas.log.replication;

import io.barnabas.log.LogSlice;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.ReadOutcome;
import io.barnabas.log.ReadableReplica;
import io.barnabas.log.RemoteStatus;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.SearchTerm;
import io.barnabas.log.segment.PageCache;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.tier.RemoteLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.jspecify.annotations.Nullable;

/**
 * The read side of a replica: reads its log for clients, and notifies readers of changes. This is the one place that decides
 * whether a read may run on the caller's event loop, or has to go to the {@link ReadThreads}.
 */
final class ReplicaReads implements ReadableReplica {

    /** How long a reader waits before it repeats a read that the read threads have rejected. */
    private static final long BUSY_RETRY_MS = 50;

    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final Set<Watcher> watchers = ConcurrentHashMap.newKeySet();

    private volatile boolean hasServedAsFollower;

    // The offsets at the last call of offsetsMoved.
    private long knownStart = -1;
    private long knownHighWatermark = -1;
    private long knownStable = -1;
    private long knownReadable = -1;

    ReplicaReads(LocalReplica replica, ReplicaEnvironment environment) {
        this.replica = replica;
        this.environment = environment;
    }

    /** See {@link PartitionReplica#read}. */
    @Override
    public ReadOutcome read(long offset, int maxBytes, boolean atLeastOne, IsolationLevel isolation) {
        return read(offset, Long.MAX_VALUE, maxBytes, atLeastOne, isolation);
    }

    /** @param endOffset the offset up to which the remote storage is read ahead */
    ReadOutcome read(long offset, long endOffset, int maxBytes, boolean atLeastOne, IsolationLevel isolation) {
        ReplicaLog open = replica.servedLog();
        if (open == null) {
            return unavailable();
        }
        Offsets offsets = replica.offsets();
        long limit = offsets.limit(isolation);
        if (offset < offsets.logStartOffset() || offset > limit) {
            return new ReadOutcome.OutOfRange(offsets);
        } else if (offsets.isRemote(offset)) {
            return replica.remote().read(offset, endOffset, maxBytes, atLeastOne, isolation);
        }
        try {
            LogSlice slice = open.segments().slice(offset, limit, maxBytes, atLeastOne);
            if (isolation != IsolationLevel.READ_COMMITTED) {
                return new ReadOutcome.Records(slice, offsets);
            }
            ReadOutcome.Records committed = open.aborted().committed(slice, offset, offsets);
            if (isStillStable(offset, limit)) {
                return committed;
            }
            slice.release();
            return read(offset, endOffset, maxBytes, atLeastOne, isolation);
        } catch (IllegalArgumentException e) {
            Offsets now = replica.offsets();
            if (offset < now.localStartOffset()) {
                // The log was trimmed after the offsets were read.
                return now.isRemote(offset)
                        ? replica.remote().read(offset, endOffset, maxBytes, atLeastOne, isolation)
                        : new ReadOutcome.OutOfRange(now);
            }
            throw e;
        } catch (IOException e) {
            return failed(offset, e);
        }
    }

    /** A trim or a truncation during a read may have removed the aborted transactions of its records. */
    private boolean isStillStable(long offset, long limit) {
        return offset >= replica.localOffsets().localStartOffset()
                && limit <= replica.offsets().lastStableOffset();
    }

    /** See {@link PartitionReplica#readAsync}. */
    @Override
    public CompletableFuture<ReadOutcome> readAsync(
            long offset, int maxBytes, boolean atLeastOne, IsolationLevel isolation) {
        if (!hasServedAsFollower && !replica.leads()) {
            hasServedAsFollower = true;
        }
        ReadOutcome outcome = readWithoutDisk(offset, maxBytes, atLeastOne, isolation);
        if (outcome != null) {
            return CompletableFuture.completedFuture(outcome);
        }
        Optional<Path> directory = logDirectory();
        if (directory.isEmpty()) {
            return CompletableFuture.completedFuture(unavailable());
        }
        try {
            return CompletableFuture.supplyAsync(
                    () -> prefetched(offset, read(offset, maxBytes, atLeastOne, isolation)),
                    task -> environment.readers().execute(directory.get(), task));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(
                    new ReadOutcome.Loading(replica.offsets(), "too many reads are waiting for " + directory.get()));
        }
    }

    @Override
    public ReadOutcome readBelow(long offset, long endOffset, int maxBytes, IsolationLevel isolation) {
        return read(offset, endOffset, maxBytes, true, isolation);
    }

    @Override
    public long compactionLimit() {
        if (!replica.config().compaction().enabled()) {
            return 0;
        }
        // The newest segment is never compacted on the disk, but parts of it may be uploaded already.
        long limit = Math.max(
                replica.segments().map(SegmentLog::newestBase).orElse(0L),
                replica.remoteStatus().map(RemoteStatus::endOffset).orElse(0L));
        return Math.min(limit, replica.offsets().lastStableOffset());
    }

    @Override
    public OffsetRange lastCandidates(SearchTerm term, long fromOffset, long toOffset) {
        return replica.filters().lastCandidates(term, new OffsetRange(fromOffset, toOffset));
    }

    @Override
    public CompletableFuture<TimestampOffset> offsetFor(OffsetQuery query, IsolationLevel isolation) {
        boolean knowsEnd = replica.knowsHighWatermark();
        RemoteLog remote = replica.remote();
        CompletableFuture<TimestampOffset> found = remote.isEnabled()
                ? remote.offsetFor(query, isolation)
                : replica.local().offsetFor(query, isolation);
        return knowsEnd
                ? found
                : found.thenCompose(answer -> query.dependsOnEnd(answer)
                        ? CompletableFuture.failedFuture(new OffsetNotAvailableException(replica.unknownEnd()))
                        : found);
    }

    @Override
    public EpochEnd endOf(int leaderEpoch) {
        boolean isOlder = leaderEpoch >= 0
                && leaderEpoch < replica.history().starts().getFirst().epoch();
        return isOlder && replica.remote().isEnabled()
                ? replica.remote().endOfOlder(leaderEpoch)
                : replica.local().endOf(leaderEpoch);
    }

    /** Whether a consumer has fetched from this replica since the start while it did not lead, as those in its rack do. */
    boolean hasServedAsFollower() {
        return hasServedAsFollower;
    }

    /** Answers a read from what is known in memory; returns null when that is not enough. */
    private @Nullable ReadOutcome readWithoutDisk(
            long offset, int maxBytes, boolean atLeastOne, IsolationLevel isolation) {
        ReplicaLog open = replica.servedLog();
        if (open == null) {
            return unavailable();
        }
        Offsets offsets = replica.offsets();
        long limit = offsets.limit(isolation);
        if (offset < offsets.logStartOffset() || offset > limit) {
            return new ReadOutcome.OutOfRange(offsets);
        } else if (maxBytes < BatchHeader.SIZE && !atLeastOne) {
            return new ReadOutcome.Records(LogSlice.empty(), offsets);
        } else if (offsets.isRemote(offset)) {
            return null;
        } else if (offset >= readable(limit)) {
            return new ReadOutcome.Records(LogSlice.empty(), offsets);
        } else if (isolation == IsolationLevel.READ_COMMITTED
                && (open.aborted().reachesTo(offset) || !isStillStable(offset, limit))) {
            return null;
        }
        LogSlice slice = open.segments().recentSlice(offset, limit, maxBytes, atLeastOne);
        return slice == null ? null : new ReadOutcome.Records(slice, offsets);
    }

    /** Brings the records into the page cache, so that an event loop can send them without waiting for the disk. */
    private ReadOutcome prefetched(long offset, ReadOutcome outcome) {
        if (!(outcome instanceof ReadOutcome.Records read)) {
            return outcome;
        }
        try {
            PageCache.load(read.records());
            return outcome;
        } catch (IOException e) {
            read.records().release();
            return read.offsets().isRemote(offset)
                    ? new ReadOutcome.Unavailable(replica + " cannot read a downloaded chunk: " + e.getMessage())
                    : failed(offset, e);
        }
    }

    private ReadOutcome failed(long offset, IOException e) {
        replica.fail("cannot read at offset " + offset + ": " + e.getMessage(), e);
        return unavailable();
    }

    private ReadOutcome unavailable() {
        return new ReadOutcome.Unavailable(replica + " " + replica.failure().orElse("is not open"));
    }

    private Optional<Path> logDirectory() {
        return environment.directories().of(replica.partitionId()).map(LogDirectory::path);
    }

    /**
     * Limits an offset to the records in this replica's files: others may have a committed record on their disks before this
     * one has.
     */
    private long readable(long limit) {
        ReplicaLog open = replica.servedLog();
        return open == null ? limit : Math.min(limit, open.segments().logEndOffset());
    }

    /** See {@link PartitionReplica#watch}. */
    @Override
    public Registration watch(Runnable listener) {
        Watcher watcher = new Watcher() {
            @Override
            void changed() {
                listener.run();
            }
        };
        watchers.add(watcher);
        return watcher;
    }

    /** See {@link PartitionReplica#whenAbove}. */
    @Override
    public Registration whenAbove(long offset, IsolationLevel isolation, Runnable wake) {
        Waiter waiter = new Waiter(offset, isolation, wake);
        boolean isRemote = replica.offsets().isRemote(offset);
        if ((isRemote || waiter.hasRecords())
                && logDirectory().filter(environment.readers()::isFull).isPresent()) {
            CompletableFuture.delayedExecutor(BUSY_RETRY_MS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(waiter::wake);
        } else if (isRemote) {
            return replica.remote().whenLoaded(offset, wake);
        } else {
            watchers.add(waiter);
            waiter.changed();
        }
        return waiter;
    }

    /**
     * Notifies the watchers if an offset that readers see has moved. To be called on the replica's lane after each commit,
     * truncation and trim, and after each write to the segments.
     */
    void offsetsMoved() {
        ReplicaLog open = replica.servedLog();
        long start = open == null ? -1 : open.startOffset();
        long highWatermark = replica.highWatermark();
        long stable = replica.stableOffset();
        long readable = readable(highWatermark);
        if (start != knownStart
                || highWatermark != knownHighWatermark
                || stable != knownStable
                || readable != knownReadable) {
            knownStart = start;
            knownHighWatermark = highWatermark;
            knownStable = stable;
            knownReadable = readable;
            changed();
        }
    }

    /** Notifies the watchers that a read may have another result now. May be called by any thread. */
    void changed() {
        if (!watchers.isEmpty()) {
            for (Watcher watcher : watchers) {
                watcher.changed();
            }
        }
    }

    private abstract class Watcher implements Registration {

        abstract void changed();

        @Override
        public void close() {
            watchers.remove(this);
        }
    }

    /** A watcher that ends when there are records above an offset, or when waiting for them has become useless. */
    private final class Waiter extends Watcher {
        private final long offset;
        private final IsolationLevel isolation;
        private final Runnable wake;
        private final Leadership leadership = replica.election();
        private final AtomicBoolean ended = new AtomicBoolean();

        Waiter(long offset, IsolationLevel isolation, Runnable wake) {
            this.offset = offset;
            this.isolation = isolation;
            this.wake = wake;
        }

        boolean hasRecords() {
            boolean onlyStable = isolation == IsolationLevel.READ_COMMITTED;
            return readable(onlyStable ? replica.stableOffset() : replica.highWatermark()) > offset;
        }

        @Override
        void changed() {
            if (replica.servedLog() == null || hasRecords() || !leadership.equals(replica.election())) {
                wake();
            }
        }

        void wake() {
            if (ended.compareAndSet(false, true)) {
                super.close();
                wake.run();
            }
        }

        @Override
        public void close() {
            ended.set(true);
            super.close();
        }
    }
}
