package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RowChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Inserts, updates and deletes rows of a compacted topic through one producer. A deleted key is never used again, so no later write
 * hides a lost tombstone. All rows are in partition 0, where they stay when partitions are added. For one thread.
 */
final class Rows {

    private static final int LIVE_KEYS = 60;

    private final PlanTopic topic;
    private final KafkaProducer<String, byte[]> producer;
    private final Ledger ledger;
    private final SplittableRandom random;
    private final Map<Integer, String> keys = new HashMap<>();
    private final List<AtomicReference<RowChange>> inTransaction = new ArrayList<>();

    Rows(PlanTopic topic, KafkaProducer<String, byte[]> producer, Ledger ledger, SplittableRandom random) {
        this.topic = topic;
        this.producer = producer;
        this.ledger = ledger;
        this.random = random;
    }

    /** Sends changes. It stops at one that has ended at once, since each would wait for missing metadata again. */
    void change(int count) {
        for (int i = 0; i < count; i++) {
            int slot = random.nextInt(LIVE_KEYS);
            String key = keys.computeIfAbsent(slot, _ -> ledger.newRowKey());
            boolean isTombstone = random.nextInt(4) == 0;
            // Some rows keep their value for good.
            if (isTombstone || random.nextInt(50) == 0) {
                keys.remove(slot);
            }
            if (send(key, isTombstone).isDone()) {
                return;
            }
        }
    }

    private Future<?> send(String key, boolean isTombstone) {
        boolean isTransactional = topic.has(PlanTopic.Feature.TRANSACTIONS);
        RowChange.Outcome outcome = isTransactional ? RowChange.Outcome.UNKNOWN : RowChange.Outcome.COMMITTED;
        var change = new AtomicReference<>(new RowChange(key, topic.name(), isTombstone, ledger.nowMs(), -1, outcome));
        ledger.rowChanges.add(change);
        if (isTransactional) {
            inTransaction.add(change);
        }
        return producer.send(
                new ProducerRecord<>(topic.name(), 0, key, isTombstone ? null : new byte[1]), (stored, error) -> {
                    if (error == null) {
                        change.updateAndGet(sent -> sent.storedAt(stored.offset()));
                    }
                });
    }

    void endTransaction(RowChange.Outcome outcome) {
        inTransaction.forEach(change -> change.updateAndGet(sent -> sent.with(outcome)));
        inTransaction.clear();
    }
}
