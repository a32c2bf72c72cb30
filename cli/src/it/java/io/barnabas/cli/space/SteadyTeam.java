package io.barnabas.cli.space;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A team that writes a hundred records a second, reads them in a group, and notes its latencies and failures. */
final class SteadyTeam implements AutoCloseable {

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final Queue<Long> latenciesNs = new ConcurrentLinkedQueue<>();
    private final List<Exception> failures = new CopyOnWriteArrayList<>();
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;

    SteadyTeam(String topic, Properties login) {
        Properties settings = new Properties();
        settings.putAll(login);
        // Without retries, each failed request is seen.
        settings.putAll(Map.of("linger.ms", 0, "retries", 0, "enable.idempotence", false, "group.id", topic));
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        var _ = threads.scheduleAtFixedRate(() -> send(topic), 0, 10, TimeUnit.MILLISECONDS);
        var _ = threads.scheduleWithFixedDelay(this::consume, 0, 100, TimeUnit.MILLISECONDS);
    }

    private void send(String topic) {
        long begunNs = System.nanoTime();
        var _ = producer.send(new ProducerRecord<>(topic, Long.toString(begunNs), "x".repeat(200)), (_, failure) -> {
            latenciesNs.add(System.nanoTime() - begunNs);
            if (failure != null) {
                failures.add(failure);
            }
        });
    }

    private void consume() {
        try {
            consumer.poll(Duration.ofMillis(100));
            consumer.commitSync();
        } catch (KafkaException e) {
            failures.add(e);
        }
    }

    /** Returns the times to write a record since the last call. */
    List<Long> takeLatenciesNs() {
        return Stream.generate(latenciesNs::poll).takeWhile(Objects::nonNull).toList();
    }

    List<Exception> failures() {
        return failures;
    }

    @Override
    public void close() {
        threads.close();
        producer.close();
        consumer.close();
    }
}
