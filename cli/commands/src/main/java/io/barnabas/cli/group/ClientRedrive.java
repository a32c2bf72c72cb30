package io.barnabas.cli.group;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.message.share.Redrive;
import io.barnabas.net.admin.message.share.Redrive.Letter;
import io.barnabas.net.admin.message.share.RedriveBatch;
import io.barnabas.net.admin.message.share.RedriveProgress;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Reads and writes for a redrive, with Kafka's clients. */
record ClientRedrive(
        ClusterClient cluster,
        Admin admin,
        RedriveConnection coordinator,
        Producer<byte[], byte[]> producer,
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
    public Optional<RedriveBatch.Outcome> writeOnce(List<Letter> letters) {
        long nowMs = System.currentTimeMillis();
        SimpleRecord[] records = letters.stream()
                .map(Letter::record)
                .map(record -> new SimpleRecord(nowMs, record.key(), record.value(), record.headers()))
                .toArray(SimpleRecord[]::new);
        return coordinator.send(new RedriveBatch(
                RedriveBatch.Letters.of(group, queue.topicName(), letters),
                MemoryRecords.withRecords(Compression.gzip().build(), records).buffer()));
    }

    @Override
    public Map<Letter, String> write(List<Letter> letters) {
        List<Future<RecordMetadata>> answers = letters.stream()
                .map(letter -> producer.send(new ProducerRecord<>(
                        letter.destination().topic(),
                        letter.destination().partition(),
                        Utils.toNullableArray(letter.record().key()),
                        Utils.toNullableArray(letter.record().value()),
                        List.of(letter.record().headers()))))
                .toList();
        Map<Letter, ExecutionException> failures = new HashMap<>();
        for (int i = 0; i < letters.size(); i++) {
            try {
                answers.get(i).get();
            } catch (ExecutionException e) {
                failures.put(letters.get(i), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailedException("interrupted", e);
            }
        }
        boolean hasRejection = failures.values().stream().anyMatch(e -> Redrive.isRejection(e.getCause()));
        Map<Letter, String> rejections = new HashMap<>();
        failures.forEach((letter, e) -> {
            // The valid records of a rejected batch fail without an error code.
            if (!(e.getCause() instanceof ApiException ? Redrive.isRejection(e.getCause()) : hasRejection)) {
                throw new CommandFailedException(
                        "a dead letter could not be written to topic "
                                + letter.destination().topic() + ": "
                                + Causes.message(e) + ". Run the same command to redrive the rest; those of the"
                                + " last batch that were already written will be written twice",
                        e);
            }
            rejections.put(letter, Causes.message(e));
        });
        return rejections;
    }

    @Override
    public RedriveProgress progress(int partition) {
        return queue.progress(partition);
    }

    @Override
    public void commit() {
        queue.commit();
    }
}
