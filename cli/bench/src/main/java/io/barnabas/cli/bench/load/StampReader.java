package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Rates;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.Slices;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** A stock consumer at the end of a topic that times stamped records from when they were due until they arrive. */
final class StampReader {

    private static final Duration POLL = Duration.ofMillis(100);
    /** How long the reader waits for the last records, and for the end of the topic. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final int records;
    private final Schedule schedule;
    private final CountDownLatch ready = new CountDownLatch(1);
    private volatile boolean allSent;
    private volatile long allSentNanos;

    /**
     * Creates a reader of the records with the numbers from 0 that are sent at that rate. It skips those with negative
     * numbers, which are the warm-up.
     */
    StampReader(ClusterClient cluster, BenchTopic topic, int records, double perSecond) {
        this.cluster = cluster;
        this.topic = topic;
        this.records = records;
        this.schedule = new Schedule(0, perSecond);
    }

    /**
     * The records that were received.
     *
     * @param duplicates records that were received more than once
     * @param missing records that had not arrived long after all were sent
     */
    record Received(Slices latencies, Rates rates, long duplicates, long missing) {

        void requireAll() {
            if (missing > 0) {
                throw new CommandFailedException(missing + " records were acknowledged and never received");
            }
        }
    }

    /** Waits until the reader is at the end, so that it misses no record that is sent from now on. */
    void awaitReady() {
        try {
            if (!ready.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new CommandFailedException("the consumer did not find the end of " + topic.name());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    /** Notes that all records are sent: those that do not arrive soon are missing. */
    void allSent() {
        allSentNanos = System.nanoTime();
        allSent = true;
    }

    /** Reads on the calling thread until all records have arrived, or the rest is missing. */
    Received read() {
        Slices latencies = new Slices();
        Rates rates = new Rates();
        BitSet seen = new BitSet(records);
        long duplicates = 0;
        long begun = 0;
        try (Consumer<byte[], byte[]> consumer = cluster.consumer()) {
            List<TopicPartition> all = topic.all();
            consumer.assign(all);
            consumer.seekToEnd(all);
            all.forEach(consumer::position);
            ready.countDown();
            while (rates.records() < records && !isOverdue()) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    long now = System.nanoTime();
                    int number = Math.toIntExact(Payload.number(record.value()));
                    if (number < 0) {
                        continue;
                    }
                    if (seen.get(number)) {
                        duplicates++;
                        continue;
                    }
                    seen.set(number);
                    begun = begun == 0 ? now : begun;
                    latencies.record(schedule.timeOf(number), now - Payload.dueNanos(record.value()));
                    rates.add(now - begun, record.value().length);
                }
            }
        }
        return new Received(latencies, rates, duplicates, records - rates.records());
    }

    private boolean isOverdue() {
        return allSent && System.nanoTime() - allSentNanos > TIMEOUT.toNanos();
    }
}
