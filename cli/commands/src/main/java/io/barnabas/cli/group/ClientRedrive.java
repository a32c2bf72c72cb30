package io.barnabas.cli.group;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.message.share.Redrive;
import io.barnabas.net.admin.message.share.Redrive.Letter;
import io.barnabas.net.admin.message.share.RedriveBatch;
import io.barnabas.net.admin.message.share.RedriveProgress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Reads and writes for a redrive, with Kafka's clients. */
record ClientRedrive(
        ClusterClient cluster,
        Admin admin,
        RedriveConnection coordinator,

        Consumer<byte[], byte[]> sources,
        String group,
        DeadLetters queue)
        implements Redrive.Cluster<CommandFailedException> {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    static SimpleRecord content(ConsumerRecord<byte[], byte[]> record) {
        return new SimpleRecord(
                record.timestamp(),
                record.key(),
                record.value(),
                record.headers().toArray());
    }

    @Override
    public Set<TopicPartition> groupPartitions() {
        return cluster.get(admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group))
                .keySet();
    }

    @Override
    public Optional<SimpleRecord> original(TopicPartition source, long offset) {
        sources.assign(List.of(source));
        sources.seek(source, offset);
        try {
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while (System.nanoTime() < end) {
                for (ConsumerRecord<byte[], byte[]> record : sources.poll(Duration.ofMillis(200))) {
                    return Optional.of(record)
                            .filter(found -> found.offset() == offset)
                            .map(ClientRedrive::content);
                }
                if (sources.position(source) > offset) {
                    return Optional.empty();
                }
            }
            throw new CommandFailedException("timed out waiting for the leader of " + source.topic() + ":"
                    + source.partition() + ", which stores the record of a dead letter; run the same command again");
        } catch (OffsetOutOfRangeException e) {
            return Optional.empty();
        }
    }

    @Override
    public void requirePermissions(Collection<TopicPartition> destinations) {
        queue.requireRedrivable(destinations);
    }

    @Override
    public RedriveBatch.Outcome writeOnce(List<List<Letter>> batches) {
        return coordinator.send(RedriveBatch.of(group, queue.topicName(), batches, ClientRedrive::encode));
    }

    private static ByteBuffer encode(List<Letter> letters) {
        long nowMs = System.currentTimeMillis();
        SimpleRecord[] records = letters.stream()
                .map(Letter::record)
                .map(record -> new SimpleRecord(nowMs, record.key(), record.value(), record.headers()))
                .toArray(SimpleRecord[]::new);
        return MemoryRecords.withRecords(Compression.gzip().build(), records).buffer();
    }

    @Override
    public RedriveProgress progress(int partition) {
        return queue.progress(partition);
    }
}
