package io.barnabas.cli.secure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.function.Executable;

/** Producers, a consumer, admin requests and HTTP requests that run until they are closed. */
final class ClientLoad implements AutoCloseable {
    private static final String TOPIC = "load";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(5);
    private final Map<String, Integer> rounds = new ConcurrentSkipListMap<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger unread = new AtomicInteger();
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final KafkaProducer<String, String> transactional;
    private final KafkaConsumer<String, String> consumer;

    ClientLoad(Properties login, SSLContext tls, List<HttpRequest> requests) throws Exception {
        admin = Admin.create(login);
        admin.createTopics(List.of(new NewTopic(TOPIC, 3, (short) 3))).all().get();
        producer = new KafkaProducer<>(login, new StringSerializer(), new StringSerializer());
        Properties settings = new Properties();
        settings.putAll(login);
        settings.putAll(Map.of(
                "transactional.id",
                TOPIC,
                "group.id",
                TOPIC,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "group.protocol",
                "consumer"));
        transactional = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        transactional.initTransactions();
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(TOPIC));

        repeat("produce", () -> send(producer));
        repeat("transaction", () -> {
            transactional.beginTransaction();
            send(transactional);
            transactional.commitTransaction();
        });
        repeat("consume", this::consume);
        repeat("admin", () -> {
            admin.describeMetadataQuorum().quorumInfo().get();
            admin.alterConsumerGroupOffsets("idle", Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        });
        repeat("HTTP", () -> {
            // A new client makes new handshakes.
            try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
                for (HttpRequest request : requests) {
                    HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
                    assertThat(response.statusCode())
                            .as("%s: %s", request, response.body())
                            .isEqualTo(200);
                }
            }
        });
    }

    private void send(KafkaProducer<String, String> sender) throws Exception {
        for (int partition = 0; partition < 3; partition++) {
            sender.send(new ProducerRecord<>(TOPIC, partition, "key", "value")).get();
            unread.incrementAndGet();
        }
    }

    private void consume() {
        unread.addAndGet(-consumer.poll(Duration.ofMillis(100)).count());
        consumer.commitSync();
    }

    private void repeat(String name, Executable round) {
        rounds.put(name, 0);
        var _ = threads.scheduleWithFixedDelay(
                () -> {
                    try {
                        round.execute();
                        rounds.merge(name, 1, Integer::sum);
                    } catch (Throwable e) {
                        failures.add(e);
                    }
                },
                0,
                50,
                TimeUnit.MILLISECONDS);
    }

    /** Waits until each client has completed another round, and checks that none has ever failed. */
    void assertWorks() {
        Map<String, Integer> before = Map.copyOf(rounds);
        await().atMost(TIMEOUT)
                .until(() -> !failures.isEmpty()
                        || before.keySet().stream().allMatch(name -> rounds.get(name) > before.get(name)));
        assertThat(failures).isEmpty();
    }

    /** Stops the clients, and checks that the consumer gets as many records as were written. */
    @Override
    public void close() {
        threads.close();
        try (admin;
                producer;
                transactional;
                consumer) {
            assertThat(failures).isEmpty();
            await().atMost(TIMEOUT).untilAsserted(() -> {
                consume();
                assertThat(unread).hasValue(0);
            });
        }
    }
}
