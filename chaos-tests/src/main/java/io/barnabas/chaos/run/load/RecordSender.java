package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongSerializer;

/** A producer that sends to its partitions in turn at a given rate, until its workload is stopped. For one thread. */
final class RecordSender {

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final byte[] NO_PADDING = {};

    /**
     * The records that a sender produces.
     *
     * @param keys the number of different keys; 0 for records without keys
     * @param interval the time between two records
     */
    record Sending(List<TopicPartition> partitions, Call.Acks acks, boolean idempotent, int keys, Duration interval) {

        Sending {
            partitions = List.copyOf(partitions);
        }
    }

    private final Ledger ledger;
    private final Workers workers;
    private final Sending sending;
    private final SplittableRandom random;
    private final int client;
    private final KafkaProducer<Long, Long> producer;

    RecordSender(Ledger ledger, Workers workers, String bootstrap, Sending sending, SplittableRandom random) {
        this(ledger, workers, producer(bootstrap, sending.acks(), sending.idempotent()), sending, random);
    }

    RecordSender(
            Ledger ledger,
            Workers workers,
            KafkaProducer<Long, Long> producer,
            Sending sending,
            SplittableRandom random) {
        this.ledger = ledger;
        this.workers = workers;
        this.sending = sending;
        this.random = random;
        this.client = ledger.newClient();
        this.producer = producer;
    }

    /** Returns a producer that sends each record immediately. */
    static KafkaProducer<Long, Long> producer(String bootstrap, Call.Acks acks, boolean idempotent) {
        return producer(bootstrap, acks, idempotent, Map.of());
    }

    /** Returns such a producer with additional settings. */
    static KafkaProducer<Long, Long> producer(
            String bootstrap, Call.Acks acks, boolean idempotent, Map<String, Object> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put(
                ProducerConfig.ACKS_CONFIG,
                switch (acks) {
                    case NONE -> "0";
                    case LEADER -> "1";
                    case ALL -> "all";
                });
        config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, idempotent);
        return KafkaClients.ofScenario(bootstrap).producer(config, new LongSerializer(), new LongSerializer());
    }

    /** Sends until the workload is stopped, and then waits for the pending sends. */
    void run() {
        run(sending::interval, NO_PADDING, _ -> {});
    }

    /**
     * As {@link #run()}, at a rate that may change.
     *
     * @param padding a header that makes each record larger
     * @param failed receives the error of each failed send
     */
    void run(Supplier<Duration> interval, byte[] padding, Consumer<Exception> failed) {
        try {
            for (long number = 0; !workers.stopped(); number++) {
                send(number, padding, failed);
                workers.pause(interval.get());
            }
        } finally {
            producer.close(CLOSE_TIMEOUT);
        }
    }

    /** As {@link #run()}, but sends a padded record to every partition before each pause. */
    void runInBursts(byte[] padding) {
        try {
            for (long number = 0; !workers.stopped(); number++) {
                send(number, padding, _ -> {});
                if ((number + 1) % sending.partitions().size() == 0) {
                    workers.pause(sending.interval());
                }
            }
        } finally {
            producer.close(CLOSE_TIMEOUT);
        }
    }

    /** Sends a number of records without a pause, and then waits for their acknowledgements. */
    void sendAtOnce(int records) {
        try {
            for (int number = 0; number < records; number++) {
                send(number, NO_PADDING, _ -> {});
            }
        } finally {
            producer.close(CLOSE_TIMEOUT);
        }
    }

    private void send(long number, byte[] padding, Consumer<Exception> failed) {
        List<TopicPartition> partitions = sending.partitions();
        TopicPartition partition = partitions.get((int) (number % partitions.size()));
        // The value is unique within the run, since its upper half is the client's number.
        long value = ((long) client << Integer.SIZE) + number;
        long key = sending.keys() == 0 ? Call.Send.NO_KEY : random.nextInt(sending.keys());
        long operation = ledger.invoked(
                client, new Call.Send(partition, client, number, value, key, sending.acks(), sending.idempotent()));
        Long keyOrNone = key == Call.Send.NO_KEY ? null : key;
        ProducerRecord<Long, Long> record =
                new ProducerRecord<>(partition.topic(), partition.partition(), keyOrNone, value);
        if (padding.length > 0) {
            record.headers().add("padding", padding);
        }
        producer.send(record, (metadata, error) -> {
            if (error == null) {
                ledger.acknowledged(operation, new Answer.Sent(metadata.offset()));
            } else {
                ledger.givenUp(operation, error);
                failed.accept(error);
            }
        });
    }
}
