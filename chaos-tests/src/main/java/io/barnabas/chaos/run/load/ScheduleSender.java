package io.barnabas.chaos.run.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.run.load.ScheduleRequests.Action;
import io.barnabas.chaos.run.load.ScheduleRequests.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.utils.Utils;

/** A producer that schedules and cancels records as the manual describes, until its workload is stopped. For one thread. */
final class ScheduleSender {

    /** The application's own header, which must arrive with the record. */
    private static final String OWN_HEADER = "value";

    /** Stands for a record that differs from what was scheduled. */
    private static final long CHANGED = -1;

    private static final Duration BETWEEN_BURSTS = Duration.ofMillis(20);
    private static final Duration BETWEEN_TRANSACTIONS = Duration.ofMillis(250);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final int TRANSACTION_TIMEOUT_MS = 10_000;

    private final Ledger ledger;
    private final Workers workers;
    private final String bootstrap;
    private final LoadTopic topic;
    private final ScheduleRequests requests;
    private final Set<Long> expected;
    private final int client;

    /** A request whose call is in the journal. */
    private record Begun(long operation, Request request, ProducerRecord<Long, Long> record) {}

    /** @param expected receives the values that are sure to be delivered */
    ScheduleSender(
            Ledger ledger,
            Workers workers,
            String bootstrap,
            LoadTopic topic,
            ScheduleRequests requests,
            Set<Long> expected) {
        this.ledger = ledger;
        this.workers = workers;
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.requests = requests;
        this.expected = expected;
        this.client = ledger.newClient();
    }

    /** Returns the value of a delivered record, or one that is never scheduled if it has lost its key or its header. */
    static long valueOf(ConsumerRecord<Long, Long> record) {
        Long value = record.value();
        Header own = record.headers().lastHeader(OWN_HEADER);
        boolean isIntact = value != null
                && Long.valueOf(ScheduleRequests.keyOf(value)).equals(record.key())
                && own != null
                && Arrays.equals(own.value(), bytes(value));
        return isIntact ? value : CHANGED;
    }

    void run() {
        KafkaProducer<Long, Long> producer = RecordSender.producer(bootstrap, Call.Acks.ALL, true);
        try {
            while (!workers.stopped()) {
                for (Request request : requests.until(System.currentTimeMillis())) {
                    if (workers.stopped()) {
                        return;
                    }
                    Begun begun = begin(request);
                    producer.send(begun.record(), (_, error) -> {
                        if (error == null) {
                            acknowledged(begun);
                        } else {
                            ledger.givenUp(begun.operation(), error);
                        }
                    });
                }
                workers.pause(BETWEEN_BURSTS);
            }
        } finally {
            producer.close(CLOSE_TIMEOUT);
        }
    }

    void startTransactions() {
        // The next producer, or the timeout, ends an open transaction.
        workers.startSessions(BETWEEN_TRANSACTIONS, KafkaException.class::isInstance, this::runInTransactions);
    }

    private void runInTransactions() {
        Map<String, Object> settings = Map.of(
                ProducerConfig.TRANSACTIONAL_ID_CONFIG,
                topic.name(),
                ProducerConfig.TRANSACTION_TIMEOUT_CONFIG,
                TRANSACTION_TIMEOUT_MS);
        KafkaProducer<Long, Long> producer = RecordSender.producer(bootstrap, Call.Acks.ALL, true, settings);
        try {
            producer.initTransactions();
            while (!workers.stopped()) {
                transaction(producer);
                workers.pause(BETWEEN_TRANSACTIONS);
            }
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private void transaction(KafkaProducer<Long, Long> producer) {
        List<Begun> sent = new ArrayList<>();
        boolean commits = false;
        try {
            producer.beginTransaction();
            for (Request request : requests.until(System.currentTimeMillis())) {
                sent.add(begin(request));
                producer.send(sent.getLast().record());
            }
            commits = !requests.aborts();
            if (commits) {
                producer.commitTransaction();
                sent.forEach(this::acknowledged);
            } else {
                // Without the flush, the producer would drop the records instead of sending them.
                producer.flush();
                producer.abortTransaction();
            }
        } catch (KafkaException e) {
            if (commits) {
                sent.forEach(begun -> ledger.givenUp(begun.operation(), e));
            }
            throw e;
        } finally {
            if (!commits) {
                sent.forEach(begun -> ledger.failed(begun.operation(), "the transaction was aborted"));
            }
        }
    }

    private void acknowledged(Begun begun) {
        ledger.acknowledged(begun.operation(), new Answer.Scheduled(System.currentTimeMillis()));
        if (begun.request().isFinal()) {
            expected.add(begun.request().value());
        }
    }

    private Begun begin(Request request) {
        ProducerRecord<Long, Long> record =
                new ProducerRecord<>("later." + topic.name(), request.key(), request.value());
        Headers headers = record.headers();
        TopicPartition partition = partitionOf(request.key());
        if (request.action() == Action.CANCEL) {
            headers.add("barnabas.deliver.cancel", bytes(true));
            return new Begun(ledger.invoked(client, new Call.Cancel(partition, request.key())), request, record);
        }
        long dueMs = System.currentTimeMillis() + request.delayMs();
        switch (request.form()) {
            case EPOCH_MILLISECONDS -> headers.add("barnabas.deliver.at", bytes(dueMs));
            case ISO_8601 -> headers.add("barnabas.deliver.at", bytes(Instant.ofEpochMilli(dueMs)));
            case DURATION -> headers.add("barnabas.deliver.after", bytes(request.delayMs() + "ms"));
        }
        boolean replaces = request.action() == Action.REPLACE;
        if (replaces) {
            headers.add("barnabas.deliver.replace", bytes(true));
        }
        headers.add(OWN_HEADER, bytes(request.value()));
        Call call = new Call.Schedule(partition, request.key(), request.value(), dueMs, replaces);
        return new Begun(ledger.invoked(client, call), request, record);
    }

    /** Returns the partition that Kafka's Java producer would choose in the topic itself. */
    private TopicPartition partitionOf(long key) {
        try (LongSerializer serializer = new LongSerializer()) {
            int hash = Utils.toPositive(Utils.murmur2(serializer.serialize(topic.name(), key)));
            return new TopicPartition(topic.name(), hash % topic.count());
        }
    }

    private static byte[] bytes(Object value) {
        return value.toString().getBytes(UTF_8);
    }
}
