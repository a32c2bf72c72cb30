package io.barnabas.net.broker.recordio;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.objectstore.StorageLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Reads the committed batches of one partition. A {@link RecordReader} reads the records in them. */
public sealed interface PartitionReader extends RecordReader.Source permits ReplicaReader, LeaderReader {

    /** Returns a reader of the replica on this node if it is current, or else of the leader's. */
    static PartitionReader of(ReplicaAccess broker, TopicInfo topic, int partition) {
        return broker.replica(topic.id(), partition)
                // Only the leader knows the remote part of a log, and a fetch waits for its download.
                .filter(replica -> !StorageLayout.dependsOnStore(broker.image(), topic))
                .filter(PartitionReplica::knowsHighWatermark)
                .<PartitionReader>map(PartitionReader::of)
                .orElseGet(() -> atLeader(broker, topic, partition));
    }

    /** Returns a reader of the leader's replica, which has all committed records. */
    static PartitionReader atLeader(ReplicaAccess broker, TopicInfo topic, int partition) {
        return atLeader(broker, topic, partition, IsolationLevel.READ_COMMITTED);
    }

    /** Returns a reader of the leader's replica, which reads past open transactions if the isolation level does. */
    static PartitionReader atLeader(ReplicaAccess broker, TopicInfo topic, int partition, IsolationLevel isolation) {
        return new LeaderReader(broker, topic, partition, Duration.ofSeconds(10), isolation);
    }

    /** Returns a reader of a replica on this node, which fails instead of waiting for a download. */
    static PartitionReader of(PartitionReplica replica) {
        return of(replica, IsolationLevel.READ_COMMITTED);
    }

    /** Returns such a reader, which reads past open transactions if the isolation level does. */
    static PartitionReader of(PartitionReplica replica, IsolationLevel isolation) {
        return new ReplicaReader(replica, isolation, System.nanoTime());
    }

    /** Returns a reader of a replica on this node, which waits for downloads during the given time from now on. */
    static PartitionReader awaitingDownloads(PartitionReplica replica, Duration time) {
        return awaitingDownloads(replica, IsolationLevel.READ_COMMITTED, time);
    }

    /** Returns such a reader, which reads past open transactions if the isolation level does. */
    static PartitionReader awaitingDownloads(PartitionReplica replica, IsolationLevel isolation, Duration time) {
        return new ReplicaReader(replica, isolation, System.nanoTime() + time.toNanos());
    }

    /** Returns the header of the leader's batch at or after an offset, also in an open transaction; empty if none can be read. */
    static Optional<BatchHeader> headerAt(ReplicaAccess broker, TopicInfo topic, int partition, long offset)
            throws IOException {
        try (MemoryLease lease = new MemoryLease(broker.recordMemory().fetching())) {
            ByteBuffer bytes = atLeader(broker, topic, partition, IsolationLevel.READ_UNCOMMITTED)
                    .read(offset, 1, lease::renew)
                    .bytes();
            return bytes.hasRemaining() ? Optional.of(BatchHeader.parse(bytes, bytes.position())) : Optional.empty();
        }
    }

    int partition();

    /** Returns the offsets that can be read. */
    Bounds bounds() throws IOException;

    /** Returns the high watermark. */
    default long end() throws IOException {
        return bounds().end();
    }

    /** Returns the offset of the first record with this timestamp or a later one, or the end. */
    long offsetAt(long timeMs) throws IOException;

    /** Provides the memory for a read. */
    @FunctionalInterface
    interface Reservation {

        /** Waits until batches of this size may be loaded. Each call replaces the one before. */
        void reserve(int bytes) throws IOException;
    }

    /**
     * The range of offsets that can be read.
     *
     * @param start the first offset
     * @param end the offset after the last record
     */
    record Bounds(long start, long end) {}

    /**
     * The batches that were read.
     *
     * @param aborted aborted transactions that may have batches among them
     * @param from the offset to read from next when there are no batches
     * @param end the offset below which the reader's isolation level sees records
     * @param highWatermark the end of the committed records, of which the last may not be in the replica's files yet
     */
    record Batches(ByteBuffer bytes, List<AbortedTransaction> aborted, long from, long end, long highWatermark) {

        static Batches none(long from) {
            return new Batches(ByteBuffer.allocate(0), List.of(), from, from, from);
        }

        /** Returns the whole batches of a fetch response without an error. Apache Kafka may cut the last one short. */
        public static Batches of(PartitionData fetched, long from, IsolationLevel isolation) {
            List<AbortedTransaction> aborted = fetched.abortedTransactions() == null
                    ? List.of()
                    : fetched.abortedTransactions().stream()
                            .map(one -> new AbortedTransaction(one.producerId(), one.firstOffset(), Long.MAX_VALUE))
                            .toList();
            ByteBuffer bytes = fetched.records() instanceof MemoryRecords records
                    ? whole(records.buffer())
                    : ByteBuffer.allocate(0);
            long end =
                    isolation == IsolationLevel.READ_COMMITTED ? fetched.lastStableOffset() : fetched.highWatermark();
            return new Batches(bytes, aborted, from, end, fetched.highWatermark());
        }

        private static ByteBuffer whole(ByteBuffer bytes) {
            int end = bytes.position();
            while (bytes.limit() - end >= BatchHeader.SIZE) {
                int size = BatchHeader.parse(bytes, end).sizeInBytes();
                if (size > bytes.limit() - end) {
                    break;
                }
                // The reader reports a size that is too small.
                end += Math.max(size, BatchHeader.SIZE);
            }
            return bytes.limit(end);
        }
    }
}
