package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.FencedPlacement;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.recordio.MemoryLease;
import io.barnabas.net.broker.recordio.RecordWriter;
import io.barnabas.net.common.config.DefaultReplicationFactor;
import io.barnabas.net.common.config.LostTopic;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.link.reverse.rules.Blocked;
import io.barnabas.net.feature.copy.link.reverse.rules.LogRecord;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Creates lost topics, and appends to them. For any thread; its methods block. */
final class LostWriter {

    /** A partition may just have been created. Without a wait for its first leader, each new lost topic would end an attempt. */
    static final Waits.Backoff FIRST_ELECTION =
            Waits.Backoff.on(IOException.class, Duration.ofSeconds(3), Duration.ofMillis(25));

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final ReentrantLock creating = new ReentrantLock();

    LostWriter(ReplicaAccess broker, MetadataQuorum quorum) {
        this.broker = broker;
        this.quorum = quorum;
    }

    /**
     * Appends records at their offsets, which must be consecutive, and returns when the leader has committed that range.
     *
     * @param source the partition of the original topic that has the records
     */
    void append(TopicInfo original, FetchedLog source, List<LogRecord> records) throws IOException {
        TopicInfo lost = require(original);
        int partition = source.partition().partition();
        int maxBytes = LostTopic.maxBatchBytes(broker.nodeSettings().inForce());
        try (MemoryLease lease = new MemoryLease(broker.recordMemory().writing())) {
            ByteBuffer bytes;
            if (records.stream().noneMatch(LongFields::isShortened)) {
                ByteBuffer plain = batch(records, Compression.NONE);
                // A record above the limit was compressed in the original too.
                bytes = plain.remaining() > maxBytes
                        ? batch(records, Compression.zstd().build())
                        : plain;
            } else if (records.size() == 1) {
                LongRecordBatch alone = new LongRecordBatch(records.getFirst(), maxBytes);
                lease.renew(RecordWriter.COPIES * Math.min(alone.plainBytes(), maxBytes));
                bytes = source.readWhole(
                        records.getFirst().original().orElseThrow().offset(), alone::build);
            } else {
                throw new IllegalArgumentException("a record with a shortened field must be saved alone");
            }
            MemoryRecords batch = MemoryRecords.readableRecords(
                    BatchHeader.parse(bytes, 0).copied(bytes, records.getLast().offset()));
            Waits.IO.retry(
                    LostWriter.FIRST_ELECTION,
                    () -> Waits.IO.get(
                            new RecordWriter(broker).write(Optional.empty(), lost, partition, batch),
                            Causes.failing("records cannot be saved to " + lost.name() + ":" + partition)));
        }
    }

    private static ByteBuffer batch(List<LogRecord> records, Compression compression) {
        SimpleRecord[] all = records.stream()
                .map(record -> new SimpleRecord(
                        record.timestamp(),
                        record.key(),
                        record.value(),
                        record.headers().toArray(Header[]::new)))
                .toArray(SimpleRecord[]::new);
        return MemoryRecords.withRecords(records.getFirst().offset(), compression, all)
                .buffer();
    }

    /** Returns the lost topic, with as many partitions as the original and with settings that keep every record. */
    private TopicInfo require(TopicInfo original) throws IOException {
        creating.lock();
        try {
            MetadataImage image = broker.image();
            Map<String, String> settings =
                    LostTopic.settings(original, broker.nodeSettings().inForce());
            int partitions = original.partitions().size();
            TopicInfo lost = LostTopic.find(image, original.name()).orElse(null);
            if (lost == null) {
                int replicas = Math.min(
                        original.partitions().getFirst().wanted().size(), DefaultReplicationFactor.nodes(image));
                String name = LostTopic.name(image, original.name());
                propose(new MetadataCommand.CreateTopic(
                        UUID.randomUUID(), name, partitions, replicas, List.of(), settings));
            } else {
                if (lost.partitions().size() < partitions) {
                    propose(new MetadataCommand.CreatePartitions(lost.name(), partitions, List.of()));
                }
                if (!lost.configs().entrySet().containsAll(settings.entrySet())) {
                    propose(new MetadataCommand.AlterConfigs(
                            new ConfigResource.Topic(lost.name()), settings, List.of()));
                }
            }
            return LostTopic.find(broker.image(), original.name())
                    .orElseThrow(
                            () -> new Blocked("the topic for the lost records of " + original.name() + " was deleted"));
        } finally {
            creating.unlock();
        }
    }

    private void propose(MetadataCommand command) throws IOException {
        ReverseCommands.propose(quorum, FencedPlacement.complete(broker.image(), command));
    }
}
