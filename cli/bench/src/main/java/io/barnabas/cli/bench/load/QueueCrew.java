package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.jspecify.annotations.Nullable;

/** Members of a share group, each on a thread of its own, that only take records. */
final class QueueCrew implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ClusterClient cluster;
    private final String group;
    private final int size;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopping;

    /**
     * Offsets seen by partition, so that a redelivered record does not count. This and all fields below are guarded by this
     * object.
     */
    private final Map<Integer, BitSet> seen = new TreeMap<>();

    private long received;
    private long firstNanos;
    private long lastNanos;
    private @Nullable Latencies latencies;
    private int uncounted;

    QueueCrew(ClusterClient cluster, String group, BenchTopic topic, int size) {
        this.cluster = cluster;
        this.group = group;
        this.size = size;
        for (int i = 0; i < size; i++) {
            threads.add(Thread.ofPlatform().daemon().name("queue-" + i).start(() -> work(topic.name())));
        }
    }

    private void work(String topic) {
        try (ShareConsumer<byte[], byte[]> consumer =
                cluster.shareConsumer(Map.of(ConsumerConfig.GROUP_ID_CONFIG, group))) {
            consumer.subscribe(List.of(topic));
            while (!stopping) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    take(records);
                }
            }
        }
    }

    private synchronized void take(ConsumerRecords<byte[], byte[]> records) {
        long now = System.nanoTime();
        firstNanos = firstNanos == 0 ? now : firstNanos;
        lastNanos = now;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            BitSet offsets = seen.computeIfAbsent(record.partition(), partition -> new BitSet());
            if (offsets.get((int) record.offset())) {
                continue;
            }
            offsets.set((int) record.offset());
            received++;
            if (latencies != null && Payload.number(record.value()) >= uncounted) {
                latencies.record(now - Payload.dueNanos(record.value()));
            }
        }
    }

    /** The number of different records so far. */
    synchronized long received() {
        return received;
    }

    /** The time from the first records to the last ones. */
    synchronized long nanosBetween() {
        return lastNanos - firstNanos;
    }

    /**
     * Times all records from now on, which have stamps.
     *
     * @param warmUp the number of records that do not count
     */
    synchronized Latencies time(int warmUp) {
        uncounted = warmUp;
        latencies = new Latencies();
        return latencies;
    }

    /** Waits until the group's coordinator has assigned partitions to all members, and to one that is not of this crew. */
    void awaitMembers() {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        try (Admin admin = cluster.admin()) {
            while (System.nanoTime() < end) {
                long ready = cluster.shareGroup(admin, group).members().stream()
                        .filter(member -> !member.assignment().topicPartitions().isEmpty())
                        .count();
                if (ready > size) {
                    return;
                }
                Thread.sleep(POLL.toMillis());
            }
            throw new CommandFailedException("the share group did not form");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    @Override
    public void close() {
        stopping = true;
        try {
            for (Thread thread : threads) {
                thread.join(TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
