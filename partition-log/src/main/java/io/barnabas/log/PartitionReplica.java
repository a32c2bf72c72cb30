package io.barnabas.log;

import java.util.OptionalLong;
import java.util.UUID;
import org.apache.kafka.common.IsolationLevel;

/**
 * One replica of one partition: its identity, its leader and its offsets. Appending, reading and its status have an interface
 * each. All methods may be called from any thread.
 */
public interface PartitionReplica extends AppendableReplica, ReadableReplica, ObservableReplica {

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

    /**
     * Whether this replica leads, or has all that its leader has said is committed. Once that holds for a restarted node's
     * replica, the others may be stopped without clients having to wait for this one.
     */
    boolean isCaughtUp();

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
