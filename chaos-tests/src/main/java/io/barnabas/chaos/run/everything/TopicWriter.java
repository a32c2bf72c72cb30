package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.chaos.run.load.KeyedProducer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The idempotent or transactional producer of a topic. Each record has its own key, so compaction must keep it. A compacted topic
 * also gets rows that are updated and deleted.
 */
final class TopicWriter implements Clients.Client {

    private static final long PAUSE_MS = 125;
    private static final int BYTES_PER_MS = 200;
    private static final int RECORDS_PER_TRANSACTION = 4;
    private static final int ROW_CHANGES = 2;
    private static final int AGING_ROW_CHANGES = 20;
    private static final int LIVE_ROWS = 60;

    private final RandomPlan plan;
    private final PlanTopic topic;
    private final PlanLedger ledger;
    private final SplittableRandom random;
    private final KeyedProducer producer;
    private final Map<Integer, String> rowKeys = new HashMap<>();

    /** The end of the pause that limits the bytes per second. It is taken between transactions, which would otherwise time out. */
    private long nextMs;

    TopicWriter(RandomPlan plan, PlanTopic topic, KafkaClients kafka, PlanLedger ledger, SplittableRandom random) {
        this.plan = plan;
        this.topic = topic;
        this.ledger = ledger;
        this.random = random;
        Map<String, Object> settings = new HashMap<>(Map.of("compression.type", plan.codec()));
        if (topic.has(PlanTopic.Feature.TRANSACTIONS)) {
            settings.put("transactional.id", topic.name());
        }
        this.producer = new KeyedProducer(ledger, kafka, settings, write -> {
            if (!write.isRow()) {
                ledger.progressMs.put(name(topic), write.sentMs());
            }
        });
    }

    static String name(PlanTopic topic) {
        return "the producer of " + topic.name();
    }

    @Override
    public void step() throws InterruptedException {
        if (ledger.nowMs() < nextMs) {
            Thread.sleep(PAUSE_MS);
            return;
        }
        if (!topic.has(PlanTopic.Feature.TRANSACTIONS)) {
            send();
            changeRowsAndPause();
            return;
        }
        // Compaction removes a commit marker only after all records of its transaction.
        boolean hasOnlyRows = topic.has(PlanTopic.Feature.COMPACTION) && random.nextBoolean();
        producer.begin();
        for (int i = 0; i < RECORDS_PER_TRANSACTION; i++) {
            if (!hasOnlyRows) {
                send();
            }
            changeRowsAndPause();
        }
        if (random.nextInt(5) > 0) {
            producer.commit();
        } else {
            producer.abort();
        }
    }

    private void send() {
        Write.Kind kind =
                topic.has(PlanTopic.Feature.DELAY) && random.nextBoolean() ? Write.Kind.SCHEDULED : Write.Kind.PLAIN;
        byte[] value = new byte[random.nextInt(8) == 0 ? 0 : random.nextInt(plan.maxValueBytes() + 1)];
        random.nextBytes(value);
        nextMs = Math.max(nextMs, ledger.nowMs()) + value.length / BYTES_PER_MS;
        long number = ledger.nextNumber();
        var _ = producer.send(
                number, new Write.Content(kind, topic.name(), PlanLedger.key(number)), Write.UNKNOWN_PARTITION, value);
    }

    /**
     * A deleted key is never used again, so no later write hides a lost tombstone. All rows are in partition 0, where they
     * stay when partitions are added.
     */
    private void changeRows(int count) {
        for (int i = 0; i < count; i++) {
            int slot = random.nextInt(LIVE_ROWS);
            String key = rowKeys.computeIfAbsent(slot, _ -> "row-r" + ledger.nextNumber());
            Write.Kind kind = random.nextInt(4) == 0 ? Write.Kind.TOMBSTONE : Write.Kind.ROW;
            // Some rows keep their value for good.
            if (kind == Write.Kind.TOMBSTONE || random.nextInt(50) == 0) {
                rowKeys.remove(slot);
            }
            // After a change that has ended at once, each further one would wait for missing metadata again.
            if (producer.send(new Write.Content(kind, topic.name(), key), 0).isDone()) {
                return;
            }
        }
    }

    private void changeRowsAndPause() throws InterruptedException {
        if (topic.has(PlanTopic.Feature.COMPACTION)) {
            changeRows(plan.aging().isScaled() ? AGING_ROW_CHANGES : ROW_CHANGES);
        }
        Thread.sleep(PAUSE_MS);
    }

    @Override
    public void close() {
        producer.close(Duration.ofSeconds(2));
    }
}
