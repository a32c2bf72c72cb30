package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Pause;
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
    private static final long PAUSE_MS = 10;

    private final ClusterClient cluster;
    private final String group;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopping;
    private volatile boolean paused;
    private volatile @Nullable Throwable failure;

    /**
     * Offsets seen by partition, so that a redelivered record does not count. This and all fields below are guarded by this
     * object.
     */
    private final Map<Integer, BitSet> seen = new TreeMap<>();

    private long received;
    private RunningLoad.@Nullable Tally tally;

    /** @param perPoll the members' {@code max.poll.records} */
    QueueCrew(ClusterClient cluster, String group, BenchTopic topic, int size, int perPoll) {
        this.cluster = cluster;
        this.group = group;
        for (int i = 0; i < size; i++) {
            threads.add(Thread.ofPlatform()
                    .daemon()
                    .name("queue-" + i)
                    .uncaughtExceptionHandler((_, cause) -> failure = cause)
                    .start(() -> work(topic.name(), perPoll)));
        }
    }

    private void work(String topic, int perPoll) {
        try (ShareConsumer<byte[], byte[]> consumer = cluster.shareConsumer(
                Map.of(ConsumerConfig.GROUP_ID_CONFIG, group, ConsumerConfig.MAX_POLL_RECORDS_CONFIG, perPoll))) {
            consumer.subscribe(List.of(topic));
            while (!stopping) {
                if (paused) {
                    Pause.ofMillis(PAUSE_MS);
                    continue;
                }
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    take(records);
                }
            }
        }
    }

    /** Makes the members stop polling, or go on. They stay in the group. */
    void pause(boolean pause) {
        paused = pause;
    }

    private synchronized void take(ConsumerRecords<byte[], byte[]> records) {
        long now = System.nanoTime();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            BitSet offsets = seen.computeIfAbsent(record.partition(), partition -> new BitSet());
            if (offsets.get((int) record.offset())) {
                continue;
            }
            offsets.set((int) record.offset());
            received++;
            if (tally != null) {
                tally.add(1, now - Payload.dueNanos(record.value()));
            }
        }
    }

    /** Returns the number of different records so far; fails if a member has failed. */
    synchronized long received() {
        Throwable cause = failure;
        if (cause != null) {
            throw new CommandFailedException("a member of the share group failed: " + Failures.line(cause), cause);
        }
        return received;
    }

    /** Counts and times all records from now on, which have stamps; null ends that. */
    synchronized void timeWith(RunningLoad.@Nullable Tally tally) {
        this.tally = tally;
    }

    /** Waits until the group's coordinator has assigned partitions to that many members, of this crew or not. */
    void awaitMembers(int members) {
        try (Admin admin = cluster.admin()) {
            if (!Pause.WAITS.until(
                    TIMEOUT,
                    POLL,
                    () -> cluster.shareGroup(admin, group).members().stream()
                                    .filter(member -> !member.assignment()
                                            .topicPartitions()
                                            .isEmpty())
                                    .count()
                            >= members)) {
                throw new CommandFailedException("the share group did not form");
            }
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
