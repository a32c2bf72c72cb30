package io.barnabas.cli.group;

import io.barnabas.cli.group.GroupOffsetsClient.Position;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/** Finds the partitions in which only transaction markers follow a group's position, by reading from there. */
final class TrailingMarkers implements AutoCloseable {

    /** A larger lag is taken for records: markers in a row are those of transactions that were open at the same time. */
    private static final long MAX_MARKERS = 1_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(50);

    private final ClusterClient cluster;
    private final Map<TopicPartition, Checked> checked = new HashMap<>();
    private final Set<String> forbiddenTopics = new HashSet<>();
    private @Nullable Consumer<byte[], byte[]> consumer;

    private record Checked(Position position, boolean onlyMarkers) {}

    TrailingMarkers(ClusterClient cluster) {
        this.cluster = cluster;
    }

    /** Reads at the positions that have changed since the last call. */
    void check(Map<TopicPartition, Position> positions) {
        checked.entrySet().removeIf(old -> !old.getValue().position().equals(positions.get(old.getKey())));
        Map<TopicPartition, Position> open = new HashMap<>(positions);
        open.values().removeIf(position -> position.offsetsLeft() == 0 || position.offsetsLeft() > MAX_MARKERS);
        open.keySet()
                .removeIf(partition -> checked.containsKey(partition) || forbiddenTopics.contains(partition.topic()));
        try {
            if (!open.isEmpty()) {
                read(open);
            }
        } catch (TopicAuthorizationException e) {
            if (forbiddenTopics.addAll(e.unauthorizedTopics())) {
                check(positions);
            }
        } catch (KafkaException _) {
            // The remaining offsets count as records, and the next call tries again.
        }
    }

    /** False also for a partition that could not be read. */
    boolean areAllThatIsLeft(TopicPartition partition) {
        Checked found = checked.get(partition);
        return found != null && found.onlyMarkers();
    }

    private void read(Map<TopicPartition, Position> open) {
        Consumer<byte[], byte[]> reader = consumer();
        reader.assign(open.keySet());
        open.forEach((partition, position) -> reader.seek(partition, position.end() - position.offsetsLeft()));
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!open.isEmpty() && System.nanoTime() - deadlineNs < 0) {
            ConsumerRecords<byte[], byte[]> records = reader.poll(POLL);
            open.forEach((partition, position) -> {
                boolean hasRecord =
                        records.records(partition).stream().anyMatch(record -> record.offset() < position.end());
                if (hasRecord || reader.position(partition, TIMEOUT) >= position.end()) {
                    checked.put(partition, new Checked(position, !hasRecord));
                }
            });
            if (open.keySet().removeAll(checked.keySet())) {
                reader.assign(open.keySet());
            }
        }
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = cluster.consumer(Map.of(
                    ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                    "read_uncommitted",
                    ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG,
                    16 << 10,
                    ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                    (int) POLL.toMillis()));
        }
        return consumer;
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close();
        }
    }
}
