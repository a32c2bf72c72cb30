package io.barnabas.log;

import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.SearchTerm;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;

/**
 * The methods of a {@link PartitionReplica} that read records and offsets. Only {@link #read}, {@link #readBelow} and
 * {@link #lastCandidates} wait for the disk or the network.
 */
public interface ReadableReplica {

    /**
     * Reads whole batches from the one that holds {@code offset} on, below the {@link Offsets#limit limit} of the isolation
     * level. Returns at most {@code maxBytes} unless {@code atLeastOne}, in which case the first batch is returned even when
     * it is larger. May wait for the disk: an event loop has to use {@link #readAsync}.
     */
    ReadOutcome read(long offset, int maxBytes, boolean atLeastOne, IsolationLevel isolation);

    /**
     * Reads as {@link #read} does, without waiting for the disk. The future is complete on return when the batches are among
     * the newest of the log, or when there are none. Any other read runs on another thread, which also loads the batches into
     * the page cache. The caller must release the records, so it must not cancel the future.
     */
    CompletableFuture<ReadOutcome> readAsync(long offset, int maxBytes, boolean atLeastOne, IsolationLevel isolation);

    /**
     * Calls {@code listener} after each change of the log start offset, the high watermark, the last stable offset, the
     * readable records, the leadership or the settings, and when the replica stops; until the registration is closed. The
     * listener runs in the middle of replication: it must do no more than note the change.
     */
    Registration watch(Runnable listener);

    /**
     * Reads at least one batch as {@link #read} does, for a reader that stops at {@code endOffset}: nothing from there on is
     * downloaded ahead. The result may reach beyond that offset.
     */
    default ReadOutcome readBelow(long offset, long endOffset, int maxBytes, IsolationLevel isolation) {
        return read(offset, maxBytes, true, isolation);
    }

    /**
     * Returns the offset from which on no record can have made compaction remove an older one so far; 0 when the log is not
     * compacted. It is at most the last stable offset.
     */
    default long compactionLimit() {
        return 0;
    }

    /** Reads batches up to the high watermark. */
    default ReadOutcome read(long offset, int maxBytes, boolean atLeastOne) {
        return read(offset, maxBytes, atLeastOne, IsolationLevel.READ_UNCOMMITTED);
    }

    /**
     * Calls {@code wake} once, soon after the {@link Offsets#limit limit} of the isolation level passes {@code offset}, the
     * leadership changes or the replica closes. At once when one of these already holds. Runs on a thread that must not be
     * blocked. For an {@link Offsets#isRemote offset in the remote storage}: when another read is worthwhile.
     */
    Registration whenAbove(long offset, IsolationLevel isolation, Runnable wake);

    /**
     * Calls {@code wake} once the high watermark passes {@code offset}, as {@link #whenAbove(long, IsolationLevel,
     * Runnable)}.
     */
    default Registration whenAbove(long offset, Runnable wake) {
        return whenAbove(offset, IsolationLevel.READ_UNCOMMITTED, wake);
    }

    /**
     * Answers a ListOffsets query within the records that the isolation level shows; {@link TimestampOffset#NONE} when
     * nothing matches. Fails with Kafka's {@code OffsetNotAvailableException} if the log is not open, or if the answer depends
     * on a high watermark that this replica does not {@linkplain PartitionReplica#knowsHighWatermark know}.
     */
    CompletableFuture<TimestampOffset> offsetFor(OffsetQuery query, IsolationLevel isolation);

    /** Answers a ListOffsets query within the records below the high watermark. */
    default CompletableFuture<TimestampOffset> offsetFor(OffsetQuery query) {
        return offsetFor(query, IsolationLevel.READ_UNCOMMITTED);
    }

    /**
     * Returns the newest offsets from {@code fromOffset} on and below {@code toOffset} that may have a record with a key or a
     * header. No record between the result's end and {@code toOffset} has it. The result begins below {@code toOffset}, and
     * a search goes on below its beginning. It is empty when one step has excluded all that it has looked at; where there are
     * no filters it can be of any length. Waits for the disk, and a few seconds at most for the remote storage.
     *
     * @param toOffset above {@code fromOffset}, and at most the high watermark
     */
    default OffsetRange lastCandidates(SearchTerm term, long fromOffset, long toOffset) {
        return new OffsetRange(fromOffset, toOffset);
    }

    /**
     * Returns the end of {@code leaderEpoch} (KIP-101, KIP-320): the largest epoch at or below it, and the first offset
     * after that epoch; {@link EpochEnd#UNDEFINED} when unknown.
     */
    EpochEnd endOf(int leaderEpoch);
}
