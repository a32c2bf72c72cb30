package io.barnabas.net.common.compare;

import static java.util.Objects.requireNonNull;

import io.barnabas.net.common.compare.rules.RecordTally.Entry;
import io.barnabas.net.common.compare.rules.RecordTally.Range;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/**
 * Reads committed records with Kafka's own consumer. The comparison thus sees what applications will see, and shares no code with
 * the copying that it checks.
 */
public final class RangeReader implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);

    /** The time without progress in any partition after which reading is given up. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ClusterAccess cluster;
    private final Listener listener;
    private @Nullable Consumer<byte[], byte[]> consumer;

    /** Receives the progress of reading. */
    @FunctionalInterface
    public interface Listener {
        /** Adds offsets that were passed, with or without a record, and the bytes of their records. */
        void advanced(long offsets, long bytes);
    }

    public RangeReader(ClusterAccess cluster) {
        this(cluster, (_, _) -> {});
    }

    public RangeReader(ClusterAccess cluster, Listener listener) {
        this.cluster = cluster;
        this.listener = listener;
    }

    /**
     * Passes on the records in a range of each partition, in the order of their offsets.
     *
     * @return the reason for each partition that could not be read to the end of its range
     */
    public Map<TopicPartition, String> read(
            Map<TopicPartition, Range> ranges, BiConsumer<TopicPartition, Entry> visitor) {
        Map<TopicPartition, Range> unread = new HashMap<>(ranges);
        unread.values().removeIf(Range::isEmpty);
        Map<TopicPartition, String> failures = new HashMap<>();
        if (unread.isEmpty()) {
            return failures;
        }
        try {
            read(consumer(), unread, visitor, failures);
        } catch (InterruptException e) {
            throw cluster.failure("interrupted", e);
        } catch (KafkaException e) {
            unread.keySet().forEach(partition -> failures.put(partition, cluster.describe(e)));
        }
        return failures;
    }

    private void read(
            Consumer<byte[], byte[]> consumer,
            Map<TopicPartition, Range> unread,
            BiConsumer<TopicPartition, Entry> visitor,
            Map<TopicPartition, String> failures) {
        consumer.assign(Set.copyOf(unread.keySet()));
        consumer.resume(unread.keySet());
        unread.forEach((partition, range) -> consumer.seek(partition, range.from()));
        Map<TopicPartition, Long> positions = new HashMap<>();
        long progressNs = System.nanoTime();
        while (!unread.isEmpty()) {
            long offsets = 0;
            long bytes = 0;
            try {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                    if (record.offset() < requireNonNull(unread.get(partition)).to()) {
                        visitor.accept(partition, entry(record));
                        bytes += Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
                    }
                }
            } catch (OffsetOutOfRangeException e) {
                e.offsetOutOfRangePartitions()
                        .forEach((partition, offset) ->
                                failures.put(partition, "offset " + offset + " is not in the log"));
            }
            boolean isStalled = System.nanoTime() - progressNs > TIMEOUT.toNanos();
            for (TopicPartition partition : List.copyOf(unread.keySet())) {
                long position = consumer.position(partition);
                Range range = requireNonNull(unread.get(partition));
                Long before = positions.put(partition, position);
                offsets += Math.min(position, range.to()) - (before == null ? range.from() : before);
                if (before == null || before != position) {
                    progressNs = System.nanoTime();
                } else if (isStalled) {
                    failures.put(partition, "no committed records are returned from offset " + position + " onward");
                }
                if (failures.containsKey(partition) || position >= range.to()) {
                    unread.remove(partition);
                    consumer.pause(List.of(partition));
                }
            }
            listener.advanced(offsets, bytes);
        }
    }

    private static Entry entry(ConsumerRecord<byte[], byte[]> record) {
        return Entry.of(
                record.offset(),
                record.timestamp(),
                record.key() == null ? null : ByteBuffer.wrap(record.key()),
                record.value() == null ? null : ByteBuffer.wrap(record.value()),
                record.headers().toArray());
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = cluster.consumer(Map.of(
                    ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
                    ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 20,
                    ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 10_000));
        }
        return consumer;
    }

    @Override
    public void close() {
        // An interrupted consumer throws when it is closed.
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (consumer != null) {
                consumer.close(CloseOptions.timeout(Duration.ZERO));
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
