package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The idempotent or transactional producer of a topic. Each record has its own key, so compaction must keep it. A compacted topic
 * also gets rows that are updated and deleted.
 */
public final class TopicWriter implements Client {

    private static final int BYTES_PER_MS = 200;
    private static final int PAUSES_PER_TRANSACTION = 4;
    private static final int LIVE_ROWS = 60;

    /**
     * The records and the pace of a producer.
     *
     * @param id unique among the producers; the transactional id if the topic has transactions
     * @param records the records with their own keys between two pauses
     * @param rowChanges the updates and deletions between two pauses, if the topic is compacted
     */
    public record Options(String id, String codec, int maxValueBytes, int records, int rowChanges, Duration pause) {
        public String name() {
            return "the producer of " + id;
        }
    }

    private final PlanTopic topic;
    private final Options options;
    private final FactRecorder recorder;
    private final SplittableRandom random;
    private final KeyedProducer producer;
    private final Map<Integer, String> rowKeys = new HashMap<>();

    /** The end of the pause that limits the bytes per second. It is taken between transactions, which would otherwise time out. */
    private long nextMs;

    public TopicWriter(
            PlanTopic topic, Options options, KafkaClients kafka, FactRecorder recorder, SplittableRandom random) {
        this.topic = topic;
        this.options = options;
        this.recorder = recorder;
        this.random = random;
        Map<String, Object> settings = new HashMap<>(Map.of("compression.type", options.codec()));
        if (topic.has(PlanTopic.Feature.TRANSACTIONS)) {
            settings.put("transactional.id", options.id());
        }
        this.producer = new KeyedProducer(recorder, kafka, settings, write -> {
            if (!write.isRow()) {
                recorder.noteProgress(options.name(), write.sentMs());
            }
        });
    }

    @Override
    public void step() throws InterruptedException {
        if (recorder.nowMs() < nextMs) {
            Thread.sleep(options.pause());
            return;
        }
        if (!topic.has(PlanTopic.Feature.TRANSACTIONS)) {
            sendRecords();
            changeRowsAndPause();
            return;
        }
        // Compaction removes a commit marker only after all records of its transaction.
        boolean hasOnlyRows = topic.has(PlanTopic.Feature.COMPACTION) && random.nextBoolean();
        producer.begin();
        for (int i = 0; i < PAUSES_PER_TRANSACTION; i++) {
            if (!hasOnlyRows) {
                sendRecords();
            }
            changeRowsAndPause();
        }
        if (random.nextInt(5) > 0) {
            producer.commit();
        } else {
            producer.abort();
        }
    }

    private void sendRecords() {
        for (int i = 0; i < options.records(); i++) {
            send();
        }
    }

    private void send() {
        Write.Kind kind =
                topic.has(PlanTopic.Feature.DELAY) && random.nextBoolean() ? Write.Kind.SCHEDULED : Write.Kind.PLAIN;
        byte[] value = new byte[random.nextInt(8) == 0 ? 0 : random.nextInt(options.maxValueBytes() + 1)];
        random.nextBytes(value);
        nextMs = Math.max(nextMs, recorder.nowMs()) + value.length / BYTES_PER_MS;
        long number = recorder.nextNumber();
        var _ = producer.send(
                number,
                new Write.Content(kind, topic.name(), FactRecorder.key(number)),
                Write.UNKNOWN_PARTITION,
                value);
    }

    /**
     * A deleted key is never used again, so no later write hides a lost tombstone. All rows are in partition 0, where they
     * stay when partitions are added.
     */
    private void changeRows(int count) {
        for (int i = 0; i < count; i++) {
            int slot = random.nextInt(LIVE_ROWS);
            String key = rowKeys.computeIfAbsent(slot, _ -> "row-r" + recorder.nextNumber());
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
            changeRows(options.rowChanges());
        }
        Thread.sleep(options.pause());
    }

    @Override
    public void abandon() {
        producer.close(Duration.ZERO);
    }

    @Override
    public void close() {
        producer.close(Duration.ofSeconds(2));
    }
}
