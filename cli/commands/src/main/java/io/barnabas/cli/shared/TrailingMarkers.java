package io.barnabas.cli.shared;

import io.barnabas.net.common.rules.MarkerLag;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/** Finds the positions of groups that only transaction markers follow, for {@link MarkerLag}, by reading from there. */
public final class TrailingMarkers implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(50);

    private final ClusterClient cluster;
    private final Map<Unread, Boolean> onlyMarkers = new HashMap<>();
    private final Set<String> forbiddenTopics = new HashSet<>();
    private @Nullable Consumer<byte[], byte[]> consumer;

    /** The offsets of a partition that a group has yet to read. */
    public record Unread(TopicPartition partition, long from, long end) {}

    public TrailingMarkers(ClusterClient cluster) {
        this.cluster = cluster;
    }

    /** Reads at the positions that have changed since the last call. */
    public void check(Set<Unread> all) {
        onlyMarkers.keySet().retainAll(all);
        Set<Unread> open = new HashSet<>(all);
        open.removeIf(one -> !MarkerLag.isPossible(one.from(), one.end())
                || onlyMarkers.containsKey(one)
                || forbiddenTopics.contains(one.partition().topic()));
        try {
            if (!open.isEmpty()) {
                read(open);
            }
        } catch (TopicAuthorizationException e) {
            if (forbiddenTopics.addAll(e.unauthorizedTopics())) {
                check(all);
            }
        } catch (KafkaException _) {
            // The remaining offsets count as records, and the next call tries again.
        }
    }

    /** False also for a partition that could not be read. */
    public boolean areAllOf(Unread unread) {
        return onlyMarkers.getOrDefault(unread, false);
    }

    private void read(Set<Unread> open) {
        Consumer<byte[], byte[]> reader = consumer();
        Map<TopicPartition, Long> lowest = lowest(open);
        reader.assign(lowest.keySet());
        lowest.forEach(reader::seek);
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!open.isEmpty() && System.nanoTime() - deadlineNs < 0) {
            ConsumerRecords<byte[], byte[]> records = reader.poll(POLL);
            for (Unread one : open) {
                boolean hasRecord = records.records(one.partition()).stream()
                        .anyMatch(record -> record.offset() >= one.from() && record.offset() < one.end());
                if (hasRecord || reader.position(one.partition(), TIMEOUT) >= one.end()) {
                    onlyMarkers.put(one, !hasRecord);
                }
            }
            if (open.removeAll(onlyMarkers.keySet())) {
                lowest = lowest(open);
                reader.assign(lowest.keySet());
                lowest.forEach((partition, from) -> {
                    if (from > reader.position(partition, TIMEOUT)) {
                        reader.seek(partition, from);
                    }
                });
            }
        }
    }

    private static Map<TopicPartition, Long> lowest(Set<Unread> open) {
        return open.stream().collect(Collectors.toMap(Unread::partition, Unread::from, Math::min));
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
