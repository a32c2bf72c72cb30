package io.barnabas.chaos.run.load;

import io.barnabas.chaos.cluster.Endpoint;
import io.barnabas.chaos.rules.history.Call;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Clients with default settings that do one task, once or repeatedly. They start on first use. For one thread. */
final class ProbeClient implements AutoCloseable {

    /** More than fits into one packet. */
    private static final byte[] VALUE = new byte[3_000];

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final KafkaClients kafka;
    private final Call.Probe call;
    private final LoadTopic topic;
    private @Nullable KafkaProducer<byte[], byte[]> producer;
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;

    ProbeClient(Endpoint endpoint, Call.Probe call, LoadTopic topic) {
        this.kafka = new KafkaClients(endpoint, ClientProfile.DEFAULT);
        this.call = call;
        this.topic = topic;
    }

    Call.Probe call() {
        return call;
    }

    /** Does the task once. After an exception, {@link #close} makes the next call start new clients. */
    void work() throws ExecutionException, InterruptedException {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        switch (call.task()) {
            case RECORDS, UNREPLICATED -> writeAndRead(deadlineNs);
            case GROUP -> commitOffset(deadlineNs);
            case TRANSACTION -> commitTransaction();
        }
    }

    private void writeAndRead(long deadlineNs) throws ExecutionException, InterruptedException {
        if (producer == null) {
            producer = producer(Map.of());
        }
        Map<TopicPartition, Long> unread = write(producer);
        if (consumer == null) {
            consumer = consumer(Map.of());
            consumer.assign(unread.keySet());
            unread.forEach(consumer::seek);
        }
        while (!unread.isEmpty()) {
            checkTime(deadlineNs, "cannot read " + unread.keySet());
            consumer.poll(POLL)
                    .forEach(record ->
                            unread.remove(new TopicPartition(record.topic(), record.partition()), record.offset()));
        }
    }

    private void commitOffset(long deadlineNs) {
        if (consumer == null) {
            consumer = consumer(Map.of(ConsumerConfig.GROUP_ID_CONFIG, call.id()));
            consumer.subscribe(List.of(topic.name()));
        }
        do {
            checkTime(deadlineNs, "cannot join the group");
            consumer.poll(consumer.assignment().isEmpty() ? POLL : Duration.ZERO);
        } while (!commits(consumer));
    }

    /** Returns false if the member has to join its group first. */
    private static boolean commits(KafkaConsumer<byte[], byte[]> member) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        member.assignment().forEach(partition -> offsets.put(partition, new OffsetAndMetadata(0)));
        try {
            member.commitSync(offsets);
            return !offsets.isEmpty();
        } catch (CommitFailedException | RebalanceInProgressException e) {
            return false;
        }
    }

    private void commitTransaction() throws ExecutionException, InterruptedException {
        if (producer == null) {
            producer = producer(Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, call.id()));
            producer.initTransactions();
        }
        producer.beginTransaction();
        write(producer);
        producer.commitTransaction();
    }

    /** Writes a record to every partition, and returns the offsets. */
    private Map<TopicPartition, Long> write(KafkaProducer<byte[], byte[]> writer)
            throws ExecutionException, InterruptedException {
        List<Future<RecordMetadata>> sends = topic.partitions().stream()
                .map(partition -> writer.send(new ProducerRecord<>(topic.name(), partition.partition(), null, VALUE)))
                .toList();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (Future<RecordMetadata> send : sends) {
            RecordMetadata written = send.get();
            offsets.put(new TopicPartition(written.topic(), written.partition()), written.offset());
        }
        return offsets;
    }

    private static void checkTime(long deadlineNs, String problem) {
        if (System.nanoTime() - deadlineNs > 0) {
            throw new TimeoutException(problem);
        }
    }

    private KafkaProducer<byte[], byte[]> producer(Map<String, Object> id) {
        return kafka.producer(config(id), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> id) {
        return kafka.consumer(config(id), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static Map<String, Object> config(Map<String, Object> id) {
        Map<String, Object> config = new HashMap<>(id);
        // Registering the metrics with JMX is a large part of the cost of a client's start.
        config.put(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, "");
        return config;
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close(CLOSE_TIMEOUT);
            producer = null;
        }
        if (consumer != null) {
            consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
            consumer = null;
        }
    }
}
