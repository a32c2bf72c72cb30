package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.KafkaClients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** An idempotent or transactional producer that records each {@link Write}. For one thread. */
public final class KeyedProducer implements AutoCloseable {

    private final FactRecorder recorder;
    private final KafkaProducer<String, byte[]> producer;
    private final Consumer<Write> committed;
    private final List<Long> inTransaction = new ArrayList<>();
    private final Set<Long> failed = ConcurrentHashMap.newKeySet();
    private Write.Origin origin;

    /** @param committed receives each record when it is committed, on any thread */
    public KeyedProducer(
            FactRecorder recorder, KafkaClients kafka, Map<String, Object> settings, Consumer<Write> committed) {
        this.recorder = recorder;
        this.committed = committed;
        this.producer = kafka.producer(settings);
        long session = recorder.nextNumber();
        this.origin = new Write.Origin(
                settings.getOrDefault("transactional.id", "producer " + session).toString(), session, 0);
    }

    /** Sends a record whose value is its number, or a tombstone. */
    public Future<?> send(Write.Content content, int partition) {
        long number = recorder.nextNumber();
        byte[] value = Long.toString(number).getBytes(StandardCharsets.UTF_8);
        return send(number, content, partition, content.kind() == Write.Kind.TOMBSTONE ? null : value);
    }

    /** Sends a record, whose key or value must differ from those of all others. */
    public Future<?> send(long number, Write.Content content, int partition, byte @Nullable [] value) {
        boolean isScheduled = content.kind() == Write.Kind.SCHEDULED;
        boolean isTransactional = origin.transaction() > 0;
        ProducerRecord<String, byte[]> record = new ProducerRecord<>(
                (isScheduled ? "later." : "") + content.topic(),
                partition == Write.UNKNOWN_PARTITION ? null : partition,
                content.key(),
                value);
        if (isScheduled) {
            record.headers().add("barnabas.deliver.after", "2s".getBytes(StandardCharsets.UTF_8));
        }
        if (isTransactional) {
            inTransaction.add(number);
        }
        long nowMs = recorder.nowMs();
        Write.Outcome outcome = isTransactional ? Write.Outcome.ABORTED : Write.Outcome.UNKNOWN;
        recorder.sending(new Write(number, content, origin, partition, -1, outcome, nowMs, nowMs), value);
        return producer.send(record, (stored, error) -> {
            if (error != null) {
                failed.add(number);
            } else {
                Write known = recorder.update(number, write -> {
                    Write placed = isScheduled ? write : write.storedAt(stored.partition(), stored.offset());
                    return isTransactional ? placed : placed.with(Write.Outcome.COMMITTED, recorder.nowMs());
                });
                if (!isTransactional) {
                    committed.accept(known);
                }
            }
        });
    }

    public void begin() {
        if (origin.transaction() == 0) {
            producer.initTransactions();
        }
        producer.beginTransaction();
        inTransaction.clear();
        origin = new Write.Origin(origin.client(), origin.session(), origin.transaction() + 1);
    }

    public void commit() {
        inTransaction.forEach(number -> learn(number, Write.Outcome.UNKNOWN));
        producer.commitTransaction();
        // A record that the client itself has refused need not fail the commit.
        inTransaction.removeAll(failed);
        inTransaction.forEach(number -> committed.accept(learn(number, Write.Outcome.COMMITTED)));
    }

    public void abort() {
        producer.abortTransaction();
    }

    private Write learn(long number, Write.Outcome outcome) {
        return recorder.update(number, write -> write.with(outcome, recorder.nowMs()));
    }

    /** Waits for the pending records, and aborts an open transaction. */
    public void close(Duration timeout) {
        producer.close(timeout);
    }

    /** Ends the producer like a killed process. */
    @Override
    public void close() {
        close(Duration.ZERO);
    }
}
