package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** The clients of a busy plan's load. They only count what the cluster acknowledges. For any thread. */
public final class BusyTraffic {
    public static final String TOPIC = "busy-load";
    public static final int PARTITIONS = 4;

    private static final int RECORD_BYTES = 10_000;
    private static final Duration COMMIT_PAUSE = Duration.ofMillis(100);
    private static final String COMMIT_METADATA = "m".repeat(1_000);

    /** The producer makes up for a stall of at most this time. */
    private static final long MAX_DEBT_MS = 1_000;

    private final KafkaClients kafka;
    private final FactRecorder recorder;
    private final long bytesPerSecond;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong commits = new AtomicLong();

    public BusyTraffic(KafkaClients kafka, FactRecorder recorder, long bytesPerSecond) {
        this.kafka = kafka;
        this.recorder = recorder;
        this.bytesPerSecond = bytesPerSecond;
    }

    public Client writer() {
        return new Writer();
    }

    public Client committer() {
        return new Committer();
    }

    public long bytes() {
        return bytes.get();
    }

    public long commits() {
        return commits.get();
    }

    /** Sends records at the load's rate, without waiting for their acknowledgements. */
    private final class Writer implements Client {

        private final byte[] value = new byte[RECORD_BYTES];
        private final KafkaProducer<String, byte[]> producer;
        private double dueMs;

        Writer() {
            new SplittableRandom(0).nextBytes(value);
            // A small buffer limits the burst after an outage.
            producer = kafka.producer(Map.of("batch.size", 128 << 10, "linger.ms", 40, "buffer.memory", 4 << 20));
        }

        @Override
        public void step() throws InterruptedException {
            dueMs = Math.max(dueMs, (double) (recorder.nowMs() - MAX_DEBT_MS))
                    + 1_000.0 * RECORD_BYTES / bytesPerSecond;
            Thread.sleep(Math.max(0, (long) dueMs - recorder.nowMs()));
            var _ = producer.send(new ProducerRecord<>(TOPIC, value), (_, error) -> {
                if (error == null) {
                    bytes.addAndGet(RECORD_BYTES);
                }
            });
        }

        @Override
        public void close() {
            producer.close(Duration.ofSeconds(2));
        }
    }

    /** Commits an offset for each partition, again and again. */
    private final class Committer implements Client {

        private final KafkaConsumer<String, byte[]> consumer = kafka.consumer(Map.of("group.id", TOPIC), false);

        @Override
        public void step() throws InterruptedException {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                offsets.put(
                        new TopicPartition(TOPIC, partition), new OffsetAndMetadata(commits.get(), COMMIT_METADATA));
            }
            consumer.commitSync(offsets);
            commits.incrementAndGet();
            Thread.sleep(COMMIT_PAUSE);
        }

        @Override
        public void close() {
            consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
        }
    }
}
