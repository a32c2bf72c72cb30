package io.barnabas.log;

import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.SearchTerm;
import io.barnabas.log.rules.TransactionEnd;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;

/**
 * One replica of one partition. No method waits for the disk or the network but {@link #read}, {@link #readBelow}
 * and {@link #lastCandidates}; all may be called from any thread.
 */
public interface PartitionReplica {

    /** The partition's id, the same on every node. */
    UUID partitionId();

    /** The topic's name, for messages. */
    String topic();

    /** The partition's number. */
    int partition();

    /** The leader and its epoch, as this replica knows them. */
    Leadership leadership();

    /** Whether this replica takes only copied batches. It follows a change of the topic's settings a moment later. */
    boolean isCopy();

    /** Start, high watermark and end of the log on this replica, in offsets. */
    Offsets offsets();

    /**
     * Whether the high watermark is current. After a restart or an election it is only a lower bound, until enough replicas
     * have answered the leader and a follower has caught up. The records below it can be read meanwhile, but neither it nor
     * the last stable offset may be presented as the end of the partition. Call this before {@link #offsets}.
     */
    boolean knowsHighWatermark();

    /** The high watermark; empty unless this replica {@linkplain #knowsHighWatermark knows} it. */
    default OptionalLong currentHighWatermark() {
        return knowsHighWatermark() ? OptionalLong.of(offsets().highWatermark()) : OptionalLong.empty();
    }

    /** The offset up to which the follower on a node has the log; -1 when that is not known, as on all but the leader. */
    long followerEndOffset(int node);

    /** The leader epoch of the newest batch, committed or not; empty when the log is empty. */
    OptionalInt latestEpoch();

    /**
     * Appends one record batch (magic 2), on the leader. The bytes from position to limit must be one whole batch and stay
     * unchanged until the replica has run {@code letGo}.
     *
     * @param producer is asked before the first batch of a transaction is stored; the producer's later batches wait behind
     *     it
     * @param letGo run when the replica no longer needs the bytes, which may be long after the future has completed; may be
     *     run more than once, and on any thread
     * @return completes as {@code acks} asks; never exceptionally: a failure is an {@link AppendOutcome.Refused}
     */
    CompletableFuture<AppendOutcome> append(
            ByteBuffer batch, Acks acks, ProducerContext producer, RecordValidator validator, Runnable letGo);

    /** Appends a batch whose records need no validation. */
    default CompletableFuture<AppendOutcome> append(
            ByteBuffer batch, Acks acks, ProducerContext producer, Runnable letGo) {
        return append(batch, acks, producer, RecordValidator.NONE, letGo);
    }

    /** Appends a batch that belongs to no transaction and whose memory is not counted. */
    default CompletableFuture<AppendOutcome> append(ByteBuffer batch, Acks acks) {
        return append(batch, acks, ProducerContext.NONE, () -> {});
    }

    /**
     * Ends a producer's transaction in this partition by a transaction marker, unless that was done before. On the leader
     * only.
     *
     * @return completes when the marker is committed; never exceptionally
     */
    CompletableFuture<AppendOutcome> endTransaction(TransactionEnd end);

    /**
     * Why appends that a majority has stored are not answered yet; empty when none waits for more replicas than a majority.
     */
    Optional<String> insyncDelay();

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

    /** Given to {@link #trimTo}: deletes all committed records. */
    long HIGH_WATERMARK = -1;

    /**
     * Deletes the records below an offset on every replica (DeleteRecords, KIP-107). On the leader only.
     *
     * @param offset the new log start offset, or {@link #HIGH_WATERMARK}
     * @return never completes exceptionally
     */
    CompletableFuture<TrimOutcome> trimTo(long offset);

    /**
     * Finds the greatest offset, not above {@code forkOffset}, at which the metadata may truncate this log. On the leader of a
     * log that {@linkplain #isCopy takes no records of clients} only. Changes nothing.
     *
     * @return never completes exceptionally
     */
    CompletableFuture<TruncationPoint> truncationPoint(long forkOffset);

    /**
     * Answers a ListOffsets query within the records that the isolation level shows; {@link TimestampOffset#NONE} when
     * nothing matches. Fails with Kafka's {@code OffsetNotAvailableException} if the answer depends on a high watermark that
     * this replica does not {@linkplain #knowsHighWatermark know}.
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

    /** The idempotent producers known from the committed part of the log, in no order. */
    CompletableFuture<Collection<ProducerEntry>> producers();

    /**
     * Whether this replica leads, or has all that its leader has said is committed. Once that holds for a restarted node's
     * replica, the others may be stopped without clients having to wait for this one.
     */
    boolean isCaughtUp();

    /** Size, progress and condition, for {@code partition describe} and metrics. */
    ReplicaStatus status();

    /** Returns the leader's ability to commit; empty unless this replica leads and serves clients. */
    Optional<CommitStatus> commitStatus();

    /** The condition of the part in the remote storage; empty unless this replica leads a tiered partition. */
    default Optional<RemoteStatus> remoteStatus() {
        return Optional.empty();
    }

    /** The moment at which an append is answered. */
    enum Acks {
        /** The leader has written the batch. */
        LEADER,
        /**
         * The batch is committed: a majority, and {@code min.insync.replicas}, have made it durable, as {@code log.flush}
         * defines it.
         */
        MAJORITY
    }

    /**
     * The leader of the partition.
     *
     * @param leader the leader's node id, or -1 when unknown
     * @param epoch the leader epoch
     * @param local whether this replica is the leader and ready to serve
     */
    record Leadership(int leader, int epoch, boolean local) {}

    /**
     * The log's bounds: {@code logStartOffset <= highWatermark <= logEndOffset}.
     *
     * @param lastStableOffset the offset below which every transaction has ended; at most the high watermark
     * @param localStartOffset records below are in the remote storage only. Until a leader has read its manifest, and on
     *     followers, the log start offset of a tiered partition may be too low
     */
    record Offsets(
            long logStartOffset, long highWatermark, long logEndOffset, long lastStableOffset, long localStartOffset) {
        /** Creates the bounds of a log that is all local. */
        public Offsets(long logStartOffset, long highWatermark, long logEndOffset, long lastStableOffset) {
            this(logStartOffset, highWatermark, logEndOffset, lastStableOffset, logStartOffset);
        }

        /** Whether an offset is in the remote storage only. */
        public boolean isRemote(long offset) {
            return offset >= logStartOffset && offset < localStartOffset;
        }

        /** Creates the bounds of a log without open transactions. */
        public Offsets(long logStartOffset, long highWatermark, long logEndOffset) {
            this(logStartOffset, highWatermark, logEndOffset, highWatermark);
        }

        /** The offset below which a consumer of the isolation level may read. */
        public long limit(IsolationLevel isolation) {
            return isolation == IsolationLevel.READ_COMMITTED ? lastStableOffset : highWatermark;
        }
    }

    /** Ends a registration when closed; closing one that has ended does nothing. */
    interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    /** The queries of ListOffsets. */
    sealed interface OffsetQuery {

        /** Whether a higher high watermark could change an answer to this query. */
        default boolean dependsOnEnd(TimestampOffset answer) {
            return this instanceof Latest
                    || this instanceof MaxTimestamp
                    || this instanceof AtOrAfter && answer.offset() < 0;
        }
        /** The log start offset. */
        record Earliest() implements OffsetQuery {}

        /** The first offset on the leader's disk (KIP-405). */
        record EarliestLocal() implements OffsetQuery {}

        /** The last offset in the remote storage (KIP-1005). */
        record LatestTiered() implements OffsetQuery {}

        /** The first offset of a tiered partition that is not uploaded yet (KIP-1023). */
        record EarliestPendingUpload() implements OffsetQuery {}

        /** The first offset that the isolation level does not show. */
        record Latest() implements OffsetQuery {}

        /** The record with the largest time stamp, the first of them when several share it (KIP-734). */
        record MaxTimestamp() implements OffsetQuery {}

        /** The first record whose time stamp is at or after the given one, in milliseconds. */
        record AtOrAfter(long timestampMs) implements OffsetQuery {}
    }

    /**
     * An offset with its record's time stamp.
     *
     * @param offset the offset, or -1
     * @param timestampMs the record's time stamp, or -1 when the query was not by time
     * @param leaderEpoch the epoch of the record's batch, or -1
     */
    record TimestampOffset(long offset, long timestampMs, int leaderEpoch) {
        /** Nothing matches. */
        public static final TimestampOffset NONE = new TimestampOffset(-1, -1, -1);
    }

    /** The end of an epoch: the epoch found and the first offset after it. */
    record EpochEnd(int leaderEpoch, long endOffset) {
        /** Unknown epoch. */
        public static final EpochEnd UNDEFINED = new EpochEnd(-1, -1);
    }
}
