package io.barnabas.net.broker.recordio;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.ReadOutcome;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.IsolationLevel;

/**
 * Reads the replica on this node, whether it is the leader or not.
 *
 * @param deadlineNs the time until which reads wait for downloads from the remote storage
 */
record ReplicaReader(PartitionReplica replica, IsolationLevel isolation, long deadlineNs) implements PartitionReader {

    private static final Duration DOWNLOAD_POLL = Duration.ofMillis(2);

    @Override
    public int partition() {
        return replica.partition();
    }

    @Override
    public Bounds bounds() {
        return new Bounds(replica.offsets().logStartOffset(), replica.offsets().highWatermark());
    }

    @Override
    public long offsetAt(long timeMs) throws IOException {
        try {
            long found = replica.offsetFor(new OffsetQuery.AtOrAfter(timeMs), IsolationLevel.READ_COMMITTED)
                    .join()
                    .offset();
            return found < 0 ? bounds().end() : found;
        } catch (CompletionException e) {
            throw new IOException("the time cannot be found: " + Causes.message(e), e);
        }
    }

    @Override
    public Batches read(long from, int bytes, Reservation memory) throws IOException {
        ReadOutcome outcome = replica.read(from, bytes, true, isolation);
        while (outcome instanceof ReadOutcome.Loading && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(DOWNLOAD_POLL.toNanos());
            outcome = replica.read(from, bytes, true, isolation);
        }
        return switch (outcome) {
            case ReadOutcome.OutOfRange out ->
                Batches.none(Math.max(from, out.offsets().logStartOffset()));
            case ReadOutcome.Loading loading -> throw new IOException(loading.reason());
            case ReadOutcome.Unavailable gone -> throw new IOException(gone.message());
            case ReadOutcome.Records records -> {
                try {
                    memory.reserve(records.records().sizeInBytes());
                    yield new Batches(
                            records.records().bytes(),
                            records.aborted(),
                            from,
                            records.offsets().limit(isolation),
                            records.offsets().highWatermark());
                } finally {
                    records.records().release();
                }
            }
        };
    }
}
