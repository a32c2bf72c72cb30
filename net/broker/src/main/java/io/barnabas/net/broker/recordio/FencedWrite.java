package io.barnabas.net.broker.recordio;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.Peers.ForwardedUser;
import io.barnabas.net.broker.ReplicaAccess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The write of one batch under a producer id of its own, so that any node can decide its outcome later. */
public record FencedWrite(ReplicaAccess broker, TopicInfo topic, int partition, long producerId) {

    private static final int CRC_AT = 17;
    private static final int PRODUCER_AT = 43;
    private static final short EPOCH = 0;
    private static final short MARKERS_VERSION = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Whether the bytes are one record batch with a correct CRC. */
    public static boolean isIntact(ByteBuffer records) {
        ByteBuffer batch = records.slice();
        return batch.limit() >= BatchHeader.SIZE && batch.getInt(CRC_AT) == crcOf(batch);
    }

    private static int crcOf(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(BatchHeader.ATTRIBUTES_AT));
        return (int) crc.getValue();
    }

    /** Puts the producer id into an intact batch, and writes it as {@link RecordWriter#write} does. */
    public CompletableFuture<Long> write(ForwardedUser user, ByteBuffer records) {
        ByteBuffer batch = records.slice();
        batch.duplicate()
                .position(PRODUCER_AT)
                .putLong(producerId)
                .putShort(EPOCH)
                .putInt(0);
        batch.putInt(CRC_AT, crcOf(batch));
        return new RecordWriter(broker)
                .write(Optional.of(user), topic, partition, MemoryRecords.readableRecords(batch));
    }

    /**
     * Fences the write, which may still be under way, and returns whether the partition has the batch.
     *
     * @param fromOffset the partition's end before the write
     */
    public boolean settle(long fromOffset) throws IOException {
        fence();
        PartitionReader log = PartitionReader.atLeader(broker, topic, partition, IsolationLevel.READ_UNCOMMITTED);
        try (MemoryLease lease = new MemoryLease(broker.recordMemory().fetching())) {
            long end = log.end();
            for (long next = fromOffset; next < end; ) {
                PartitionReader.Batches read = log.read(next, OutgoingBatch.FULL_BYTES, lease::renew);
                ByteBuffer bytes = read.bytes();
                if (!bytes.hasRemaining() && read.from() <= next) {
                    throw new IOException("offset " + next + " of " + topic.name() + " cannot be read yet");
                }
                next = read.from();
                while (bytes.hasRemaining()) {
                    BatchHeader header = BatchHeader.parse(bytes, bytes.position());
                    if (header.producerId() == producerId) {
                        return !header.isControl();
                    }
                    next = header.nextOffset();
                    bytes.position(bytes.position() + header.sizeInBytes());
                }
            }
            return false;
        }
    }

    /** Writes a marker with the producer's next epoch, after which the partition refuses the batch. */
    private void fence() throws IOException {
        NodeInfo leader = broker.image()
                .node(broker.leaderOf(topic.id(), partition).leader())
                .orElseThrow(() -> new IOException(topic.name() + "-" + partition + " currently has no leader"));
        WritableTxnMarker marker = new WritableTxnMarker()
                .setProducerId(producerId)
                .setProducerEpoch((short) (EPOCH + 1))
                .setTopics(List.of(
                        new WritableTxnMarkerTopic().setName(topic.name()).setPartitionIndexes(List.of(partition))));
        var answer = (WriteTxnMarkersResponseData) broker.peers()
                .ask(leader, MARKERS_VERSION, new WriteTxnMarkersRequestData().setMarkers(List.of(marker)), TIMEOUT)
                .join();
        Errors error = Errors.forCode(answer.markers()
                .getFirst()
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .errorCode());
        if (error != Errors.NONE) {
            throw new IOException(topic.name() + "-" + partition + ": " + error.message());
        }
    }
}
