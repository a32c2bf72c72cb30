package io.barnabas.net.topic;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.storage.StorageLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;

/** Reads the committed batches of one partition. */
public sealed interface PartitionReader permits ReplicaReader, LeaderReader {

    /** Returns a reader of the replica on this node if it is current, or else of the leader's. */
    static PartitionReader of(Broker broker, TopicInfo topic, int partition) {
        return broker.replica(topic.id(), partition)
                // Only the leader knows the remote part of a log, and a fetch waits for its download.
                .filter(replica -> !StorageLayout.dependsOnStore(broker.quorum().image(), topic))
                .filter(PartitionReplica::knowsHighWatermark)
                .<PartitionReader>map(ReplicaReader::new)
                .orElseGet(() -> atLeader(broker, topic, partition));
    }

    /** Returns a reader of the leader's replica, which has all committed records. */
    static PartitionReader atLeader(Broker broker, TopicInfo topic, int partition) {
        return atLeader(broker, topic, partition, IsolationLevel.READ_COMMITTED);
    }

    /** Returns a reader of the leader's replica, which reads past open transactions if the isolation level does. */
    static PartitionReader atLeader(Broker broker, TopicInfo topic, int partition, IsolationLevel isolation) {
        return new LeaderReader(broker, topic, partition, Duration.ofSeconds(10), isolation);
    }

    /** Returns a reader of a replica on this node, which fails instead of waiting for a download. */
    static PartitionReader of(PartitionReplica replica) {
        return new ReplicaReader(replica);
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

    /** Returns the batches from an offset on, or none; the first one may begin before it. */
    Batches read(long from, int bytes) throws IOException;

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
     * @param highWatermark the end of the committed records, of which the last may not be in the replica's files yet
     */
    record Batches(ByteBuffer bytes, List<AbortedTransaction> aborted, long from, long highWatermark) {

        static Batches none(long from) {
            return new Batches(ByteBuffer.allocate(0), List.of(), from, from);
        }
    }
}
