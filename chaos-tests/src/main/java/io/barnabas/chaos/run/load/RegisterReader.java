package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads the registers of one partition linearizably. A fetch alone is not linearizable: a leader that was frozen may
 * return stale data before it learns of its successor. So each read produces a marker with acks=all, and reads the
 * partition up to it. Records acknowledged before the read precede the marker, and records sent after the read follow
 * it. For one thread.
 */
final class RegisterReader implements AutoCloseable {

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Ledger ledger;
    private final TopicPartition partition;
    private final int client;
    private final KafkaProducer<Long, Long> producer;
    private final KafkaConsumer<Long, Long> consumer;
    private final Map<Long, Long> values = new HashMap<>();
    private long markers;

    RegisterReader(Ledger ledger, String bootstrap, TopicPartition partition) {
        this.ledger = ledger;
        this.partition = partition;
        this.client = ledger.newClient();
        this.producer = RecordSender.producer(bootstrap, Call.Acks.ALL, true);
        this.consumer = Reader.consumer(bootstrap, Map.of());
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
    }

    /**
     * Reads several registers atomically.
     *
     * @return false when the read failed or timed out
     */
    boolean read(List<Long> registers, Duration maxWait) throws InterruptedException {
        long giveUp = System.nanoTime() + maxWait.toNanos();
        List<Long> operations = new ArrayList<>();
        for (long register : registers) {
            operations.add(ledger.invoked(client, new Call.RegisterRead(RegisterLoad.named(register))));
        }
        try {
            readUpTo(mark(maxWait), giveUp);
        } catch (ExecutionException e) {
            operations.forEach(operation -> ledger.unanswered(operation, Causes.of(e)));
            return false;
        } catch (KafkaException | TimeoutException e) {
            operations.forEach(operation -> ledger.unanswered(operation, e));
            return false;
        }
        for (int i = 0; i < operations.size(); i++) {
            long value = values.getOrDefault(registers.get(i), Call.RegisterWrite.ABSENT);
            ledger.answered(operations.get(i), new Answer.RegisterValue(value));
        }
        return true;
    }

    /** Returns the key of this client's markers, which is unique and below the keys of all registers. */
    private long markerKey() {
        return -1L - client;
    }

    private long mark(Duration maxWait) throws InterruptedException, ExecutionException, TimeoutException {
        long marker = ++markers;
        producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), markerKey(), marker))
                .get(maxWait.toMillis(), TimeUnit.MILLISECONDS);
        return marker;
    }

    /** Reads up to a marker. It is found by its value, since the response to a duplicate batch may have no offset. */
    private void readUpTo(long marker, long giveUp) throws TimeoutException {
        boolean isFound = false;
        while (!isFound) {
            if (System.nanoTime() - giveUp > 0) {
                throw new TimeoutException("marker " + marker + " of client " + client + " was not read in time");
            }
            for (ConsumerRecord<Long, Long> record : consumer.poll(POLL_TIMEOUT)) {
                if (record.key() == markerKey()) {
                    isFound |= record.value() == marker;
                } else if (record.value() == null) {
                    values.remove(record.key());
                } else {
                    values.put(record.key(), record.value());
                }
            }
        }
    }

    @Override
    public void close() {
        producer.close(CLOSE_TIMEOUT);
        consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
    }
}
