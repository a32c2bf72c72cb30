package io.barnabas.net.feature.find;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.LogSlice;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReadOutcome;
import io.barnabas.log.RemoteStatus;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.BatchRules;
import io.barnabas.log.rules.TransactionMarker;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.log.tier.rules.AbortedLookup;
import io.barnabas.net.admin.message.find.Findings.Reason;
import io.barnabas.net.admin.message.find.Match;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.find.rules.RecordMatcher;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.common.IsolationLevel;

/** Reads the batches of replicas for one search, within its timeout and its user's quota. For one thread. */
final class BatchScanner {

    private static final int CHUNK = 256 << 10;

    /** The longest wait for one download, after which the other partitions get the rest of the time. */
    private static final long DOWNLOAD_NS = TimeUnit.SECONDS.toNanos(10);

    /** The same while downloads of the partition are known to fail. */
    private static final long FAILING_DOWNLOAD_NS = TimeUnit.SECONDS.toNanos(1);

    /** The longest wait for the end of a transaction that holds back a match. */
    private static final long TRANSACTION_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long POLL_MS = 100;

    private final long deadlineNs;
    private final LongUnaryOperator quota;
    private final Semaphore turns;
    private final DecompressionBudget decompression;
    private final RecordMatcher matcher;
    private ByteBuffer chunk = ByteBuffer.allocate(0);

    /** The throttle time when the quota was last used; it may have passed since. */
    private long throttleMs;

    /** Receives the results of a scan, in the order of offsets. */
    interface Sink {
        void scanned(int bytes);

        void matched(Match match, BatchHeader batch);

        /** Reports the marker that ends a transaction. */
        default void transactionEnded(long producerId, boolean isAborted) {}

        /** Reports a batch that is left out because it is damaged, or too large to decompress. */
        void unreadable(long offset, String reason);
    }

    /**
     * Creates a scanner.
     *
     * @param quota counts bytes that were read, and returns for how many milliseconds the user is throttled
     * @param turns has a permit for each search that may scan at the same time
     */
    BatchScanner(
            long deadlineNs,
            LongUnaryOperator quota,
            Semaphore turns,
            DecompressionBudget decompression,
            RecordMatcher matcher) {
        this.deadlineNs = deadlineNs;
        this.quota = quota;
        this.turns = turns;
        this.decompression = decompression;
        this.matcher = matcher;
        this.throttleMs = quota.applyAsLong(0);
    }

    /** Scans the records from an offset on and below another, which is at most the limit of the isolation level. */
    void scan(PartitionReplica replica, long from, long below, IsolationLevel isolation, Sink sink)
            throws SearchStoppedException {
        long next = from;
        long progressNs = System.nanoTime();
        boolean wasReadable = false;
        while (next < below) {
            awaitQuota();
            switch (replica.readBelow(next, below, CHUNK, isolation)) {
                case ReadOutcome.Records read
                when read.records().sizeInBytes() > 0 -> {
                    next = scanInTurn(replica.partition(), read, next, below, sink);
                    progressNs = System.nanoTime();
                    wasReadable = false;
                }
                case ReadOutcome.Records none -> {
                    none.records().release();
                    if (wasReadable) {
                        // Compaction has left no batch between here and the last stable offset.
                        return;
                    }
                    // Followers may have a committed record on their disks before the leader has.
                    wasReadable = awaitReadable(replica, next, isolation);
                    requireLeader(replica);
                }
                case ReadOutcome.OutOfRange out -> {
                    if (out.offsets().logStartOffset() <= next) {
                        throw new SearchStoppedException(Reason.NO_LEADER, "the log was truncated during the search");
                    }
                    next = out.offsets().logStartOffset();
                }
                case ReadOutcome.Loading loading -> awaitDownload(replica, next, progressNs, loading.reason());
                case ReadOutcome.Unavailable gone ->
                    throw new SearchStoppedException(Reason.UNREADABLE, gone.message());
            }
        }
    }

    /** Scans the batches of one read, and releases them; returns the offset to read from next. */
    private long scanInTurn(int partition, ReadOutcome.Records read, long from, long below, Sink sink)
            throws SearchStoppedException {
        boolean hasTurn = false;
        try {
            // A disk that hangs must not hold a turn.
            ByteBuffer bytes = load(read.records());
            turns.acquireUninterruptibly();
            hasTurn = true;
            sink.scanned(bytes.limit());
            throttleMs = quota.applyAsLong(bytes.limit());
            AbortedLookup aborted = new AbortedLookup(read.aborted());
            long next = from;
            for (int at = 0; at < bytes.limit() && next < below; ) {
                requireTime();
                BatchHeader batch = header(bytes, at, next);
                if (BatchRules.crcOf(bytes, at, batch.sizeInBytes()) != batch.crc()) {
                    sink.unreadable(batch.baseOffset(), "its CRC is wrong");
                } else if (batch.isControl()) {
                    if (batch.isTransactional()) {
                        ByteBuffer marker = bytes.slice(at, batch.sizeInBytes());
                        sink.transactionEnded(
                                batch.producerId(),
                                TransactionMarker.read(marker).aborts());
                    }
                } else if (aborted.of(batch).isEmpty()) {
                    scanBatch(partition, bytes.slice(at, batch.sizeInBytes()), batch, from, below, sink);
                }
                at += batch.sizeInBytes();
                next = batch.nextOffset();
            }
            return next;
        } catch (IOException e) {
            throw new SearchStoppedException(
                    Reason.UNREADABLE, "offset " + from + " cannot be read: " + Causes.message(e));
        } finally {
            if (hasTurn) {
                turns.release();
            }
            read.records().release();
        }
    }

    private static BatchHeader header(ByteBuffer bytes, int at, long expectedOffset) throws IOException {
        if (bytes.limit() - at >= BatchHeader.SIZE) {
            BatchHeader batch = BatchHeader.parse(bytes, at);
            if (batch.sizeInBytes() >= BatchHeader.SIZE
                    && batch.sizeInBytes() <= bytes.limit() - at
                    && batch.lastOffset() >= expectedOffset) {
                return batch;
            }
        }
        throw new IOException("the header of a batch is damaged");
    }

    private void scanBatch(int partition, ByteBuffer bytes, BatchHeader batch, long from, long below, Sink sink)
            throws IOException {
        if (batch.recordCount() == 0) {
            return;
        }
        try {
            decompression.read(bytes, batch, records -> {
                while (records.next() && records.offset() < below) {
                    Match match = records.offset() < from
                            ? null
                            : matcher.test(records, partition, batch.partitionLeaderEpoch());
                    if (match != null) {
                        sink.matched(match, batch);
                    }
                }
                return true;
            });
        } catch (UnreadableRecordsException e) {
            sink.unreadable(batch.baseOffset(), Causes.message(e));
        }
    }

    /** Reads a slice. One that is larger than a chunk is a single batch, whose buffer is not kept. */
    private ByteBuffer load(LogSlice slice) throws IOException {
        int size = slice.sizeInBytes();
        if (chunk.capacity() == 0) {
            chunk = ByteBuffer.allocate(CHUNK);
        }
        ByteBuffer bytes = size > CHUNK ? ByteBuffer.allocate(size) : chunk.clear();
        while (bytes.position() < size) {
            // The JDK keeps a native buffer as large as the largest read of each thread.
            bytes.limit(Math.min(size, bytes.position() + CHUNK));
            slice.read(bytes, bytes.position());
        }
        return bytes.flip();
    }

    private void awaitDownload(PartitionReplica replica, long offset, long sinceNs, String reason)
            throws SearchStoppedException {
        requireLeader(replica);
        Optional<String> failure = replica.remoteStatus().flatMap(RemoteStatus::readFailure);
        if (System.nanoTime() - sinceNs > (failure.isPresent() ? FAILING_DOWNLOAD_NS : DOWNLOAD_NS)) {
            throw new SearchStoppedException(Reason.REMOTE_STORAGE, failure.orElse(reason));
        }
        awaitReadable(replica, offset, IsolationLevel.READ_COMMITTED);
    }

    /** Waits a short time for the last stable offset to pass an offset, as it does when transactions are short. */
    void awaitStable(PartitionReplica replica, long offset) throws SearchStoppedException {
        // Half of the remaining time is left for the search.
        long sinceNs = System.nanoTime();
        long waitNs = Math.min(TRANSACTION_NS, (deadlineNs - sinceNs) / 2);
        while (replica.offsets().lastStableOffset() <= offset && System.nanoTime() - sinceNs < waitNs) {
            awaitReadable(replica, offset, IsolationLevel.READ_COMMITTED);
            requireLeader(replica);
        }
    }

    /** Waits a short time until another read is worthwhile; returns whether it is. */
    private static boolean awaitReadable(PartitionReplica replica, long offset, IsolationLevel isolation) {
        CompletableFuture<Boolean> woken = new CompletableFuture<>();
        try (var _ = replica.whenAbove(offset, isolation, () -> woken.complete(true))) {
            return woken.completeOnTimeout(false, POLL_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private static void requireLeader(PartitionReplica replica) throws SearchStoppedException {
        if (!replica.leadership().local()) {
            throw new SearchStoppedException(Reason.NO_LEADER, "the leader has changed during the search");
        }
    }

    private void awaitQuota() throws SearchStoppedException {
        requireTime();
        long waitNs = TimeUnit.MILLISECONDS.toNanos(throttleMs > 0 ? quota.applyAsLong(0) : 0);
        if (waitNs >= deadlineNs - System.nanoTime()) {
            requireTime();
            throw new SearchStoppedException(
                    Reason.QUOTA, "the user's fetch quota allows no more reads within the timeout");
        }
        if (waitNs > 0) {
            LockSupport.parkNanos(waitNs);
        }
    }

    /** Waits for the answer of a replica, until the timeout at most. */
    <T> T await(CompletableFuture<T> answer) throws SearchStoppedException, ExecutionException {
        try {
            return answer.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | InterruptedException e) {
            throw timeout();
        }
    }

    void requireTime() throws SearchStoppedException {
        if (System.nanoTime() - deadlineNs >= 0) {
            throw timeout();
        }
    }

    private static SearchStoppedException timeout() {
        return new SearchStoppedException(Reason.TIMEOUT, "the search timed out");
    }
}
