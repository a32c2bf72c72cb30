package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Attempt;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.everything.RowChange;
import io.barnabas.chaos.rules.everything.Write;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The idempotent or transactional producer of a topic. Each record has its own key, so compaction must keep it. A compacted topic
 * also gets {@link Rows}.
 */
final class TopicWriter implements Clients.Client {

    private static final long PAUSE_MS = 125;
    private static final int BYTES_PER_MS = 200;
    private static final int RECORDS_PER_TRANSACTION = 4;
    private static final int ROW_CHANGES = 2;
    private static final int AGING_ROW_CHANGES = 20;

    private final RandomPlan plan;
    private final PlanTopic topic;
    private final Ledger ledger;
    private final SplittableRandom random;
    private final KafkaProducer<String, byte[]> producer;

    private final Rows rows;
    private Attempt.Origin origin;
    private boolean isInitialized;

    /** The end of the pause that limits the bytes per second. It is taken between transactions, which would otherwise time out. */
    private long nextMs;

    TopicWriter(RandomPlan plan, PlanTopic topic, String bootstrap, Ledger ledger, SplittableRandom random) {
        this.plan = plan;
        this.topic = topic;
        this.ledger = ledger;
        this.random = random;
        String transactionalId = topic.has(PlanTopic.Feature.TRANSACTIONS) ? topic.name() : "";
        this.origin = ledger.newSession(transactionalId);
        this.producer = producer(bootstrap, transactionalId, plan.codec());
        this.rows = new Rows(topic, producer, ledger, random);
    }

    static String name(PlanTopic topic) {
        return "the producer of " + topic.name();
    }

    /** @param transactionalId empty for a producer without transactions */
    static KafkaProducer<String, byte[]> producer(String bootstrap, String transactionalId, String codec) {
        return producer(bootstrap, transactionalId, codec, Duration.ofSeconds(10));
    }

    static KafkaProducer<String, byte[]> producer(
            String bootstrap, String transactionalId, String codec, Duration transactionTimeout) {
        Map<String, Object> settings = Clients.settings(
                bootstrap, Map.of("compression.type", codec, "max.block.ms", 10_000, "delivery.timeout.ms", 20_000));
        if (!transactionalId.isEmpty()) {
            settings.putAll(Map.of("transactional.id", transactionalId, "transaction.timeout.ms", (int)
                    transactionTimeout.toMillis()));
        }
        return new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer());
    }

    @Override
    public void step() throws InterruptedException {
        if (ledger.nowMs() < nextMs) {
            Thread.sleep(PAUSE_MS);
            return;
        }
        if (!topic.has(PlanTopic.Feature.TRANSACTIONS)) {
            send(this::acknowledge);
            changeRowsAndPause();
            return;
        }
        if (!isInitialized) {
            producer.initTransactions();
            isInitialized = true;
        }
        Collection<Write> writes = new ConcurrentLinkedQueue<>();
        // Compaction removes a commit marker only after all records of its transaction.
        boolean hasOnlyRows = topic.has(PlanTopic.Feature.COMPACTION) && random.nextBoolean();
        producer.beginTransaction();
        origin = origin.nextTransaction();
        for (int i = 0; i < RECORDS_PER_TRANSACTION; i++) {
            if (!hasOnlyRows) {
                send(writes::add);
            }
            changeRowsAndPause();
        }
        if (random.nextInt(5) > 0) {
            producer.commitTransaction();
            rows.endTransaction(RowChange.Outcome.COMMITTED);
            writes.forEach(this::acknowledge);
        } else {
            writes.forEach(
                    write -> ledger.writes.add(new Write(write.key(), topic.name(), -1, -1, write.sentMs(), true)));
            rows.endTransaction(RowChange.Outcome.ABORTED);
            producer.abortTransaction();
        }
    }

    private void acknowledge(Write write) {
        ledger.acknowledge(write);
        ledger.progressMs.put(name(topic), write.sentMs());
    }

    private void send(Consumer<Write> acknowledged) {
        boolean isScheduled = topic.has(PlanTopic.Feature.DELAY) && random.nextBoolean();
        // A scheduled record arrives later than its neighbors, and apart from its transaction.
        String key = ledger.newKey(isScheduled ? ledger.newSession("") : origin, topic.name());
        byte[] value = new byte[random.nextInt(8) == 0 ? 0 : random.nextInt(plan.maxValueBytes() + 1)];
        random.nextBytes(value);
        ledger.valueHashes.put(key, Arrays.hashCode(value));
        ProducerRecord<String, byte[]> record =
                new ProducerRecord<>((isScheduled ? "later." : "") + topic.name(), key, value);
        if (isScheduled) {
            record.headers().add("barnabas.deliver.after", "2s".getBytes(StandardCharsets.UTF_8));
        }
        long sentMs = ledger.nowMs();
        var _ = producer.send(record, (stored, error) -> {
            if (error == null) {
                acknowledged.accept(new Write(
                        key,
                        topic.name(),
                        isScheduled ? -1 : stored.partition(),
                        isScheduled ? -1 : stored.offset(),
                        sentMs,
                        false));
            }
        });
        nextMs = Math.max(nextMs, sentMs) + value.length / BYTES_PER_MS;
    }

    private void changeRowsAndPause() throws InterruptedException {
        if (topic.has(PlanTopic.Feature.COMPACTION)) {
            rows.change(plan.aging().isScaled() ? AGING_ROW_CHANGES : ROW_CHANGES);
        }
        Thread.sleep(PAUSE_MS);
    }

    @Override
    public void close() {
        producer.close(Duration.ofSeconds(2));
    }
}
