package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Transactions of stock clients, on three nodes of which one goes. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cluster")
class TransactionsClusterTest {

    private static final int PARTITIONS = 4;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    static Path directory;

    private static TestCluster nodes;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        nodes = new TestCluster(directory, 3);
        nodes.startAll();
        admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        nodes.close();
    }

    @Test
    @Order(1)
    void allRecordsOfATransactionAreSeenOrNone() throws Exception {
        create("pairs");
        try (KafkaProducer<String, String> producer = producer("writer")) {
            producer.initTransactions();
            for (int i = 0; i < 30; i++) {
                producer.beginTransaction();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    producer.send(new ProducerRecord<>("pairs", partition, "k", "v" + i));
                }
                if (i % 3 == 1) {
                    producer.flush();
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("pairs", 0, "k", "open")).get();
            List<String> committed = IntStream.range(0, 30)
                    .filter(i -> i % 3 != 1)
                    .mapToObj(i -> "v" + i)
                    .toList();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertThat(read("read_committed", new TopicPartition("pairs", partition), committed.size()))
                        .isEqualTo(committed);
            }
            assertThat(read("read_uncommitted", new TopicPartition("pairs", 0), 31))
                    .hasSize(31)
                    .endsWith("open");
            assertThat(admin.describeTransactions(List.of("writer"))
                            .description("writer")
                            .get()
                            .state())
                    .isEqualTo(TransactionState.ONGOING);
            producer.abortTransaction();
        }
        assertThat(admin.listTransactions().all().get())
                .anySatisfy(listing -> assertThat(listing.transactionalId()).isEqualTo("writer"));
    }

    @Test
    @Order(2)
    void aNewProducerFencesTheFormerOne() throws Exception {
        create("taken");
        try (KafkaProducer<String, String> old = producer("shared");
                KafkaProducer<String, String> next = producer("shared")) {
            old.initTransactions();
            old.beginTransaction();
            old.send(new ProducerRecord<>("taken", 0, "k", "old")).get();
            next.initTransactions();
            assertThatThrownBy(() -> {
                        old.send(new ProducerRecord<>("taken", 0, "k", "late")).get();
                        old.commitTransaction();
                    })
                    .satisfies(error -> assertThat(error instanceof ExecutionException ? error.getCause() : error)
                            .isInstanceOfAny(ProducerFencedException.class, InvalidProducerEpochException.class));
            next.beginTransaction();
            next.send(new ProducerRecord<>("taken", 0, "k", "next"));
            next.commitTransaction();
            assertThat(read("read_committed", new TopicPartition("taken", 0), 1))
                    .containsExactly("next");
        }
    }

    /** Reads, transforms and writes, and is killed and replaced over and over; a node goes and comes back meanwhile. */
    @Tag("long")
    @Test
    @Order(3)
    void everyRecordIsTransformedOnceWhateverBreaks() throws Exception {
        create("in");
        create("out");
        int records = 400;
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>("in", i % PARTITIONS, "k", Integer.toString(i)));
            }
        }
        Thread faults = Thread.ofPlatform().start(() -> {
            nodes.restart(2);
        });
        int transformed = 0;
        for (int life = 0; transformed < records; life++) {
            transformed = transform(life % 3 == 2 ? Integer.MAX_VALUE : 100, records);
        }
        faults.join();
        Map<String, Integer> seen = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            read("read_committed", new TopicPartition("out", partition), records / PARTITIONS)
                    .forEach(value -> seen.merge(value, 1, Integer::sum));
        }
        assertThat(seen)
                .hasSize(records)
                .allSatisfy((value, times) -> assertThat(times).isEqualTo(1));
    }

    /** Transforms until so many records are read, and goes away in the middle of a transaction. Tells how many are done. */
    private static int transform(int lifetime, int all) throws Exception {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                nodes.bootstrap(),
                                "group.id",
                                "transformers",
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest",
                                "enable.auto.commit",
                                "false",
                                "max.poll.records",
                                "20"),
                        new StringDeserializer(),
                        new StringDeserializer());
                KafkaProducer<String, String> producer = producer("transformer")) {
            consumer.subscribe(List.of("in"));
            producer.initTransactions();
            int read = 0;
            while (true) {
                List<ConsumerRecord<String, String>> batch = new ArrayList<>();
                consumer.poll(Duration.ofMillis(200)).forEach(batch::add);
                int done = committed(consumer);
                if (done >= all) {
                    return done;
                }
                if (batch.isEmpty()) {
                    continue;
                }
                read += batch.size();
                try {
                    producer.beginTransaction();
                    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                    for (ConsumerRecord<String, String> record : batch) {
                        producer.send(new ProducerRecord<>("out", record.partition(), "k", record.value()));
                        offsets.put(
                                new TopicPartition("in", record.partition()),
                                new OffsetAndMetadata(record.offset() + 1));
                    }
                    producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                    if (read > lifetime) {
                        producer.flush();
                        return committed(consumer);
                    }
                    producer.commitTransaction();
                } catch (KafkaException e) {
                    // As after a crash: what follows begins where the last transaction that holds has ended.
                    return committed(consumer);
                }
            }
        }
    }

    private static int committed(KafkaConsumer<String, String> consumer) {
        Set<TopicPartition> partitions = Set.copyOf(IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition("in", partition))
                .toList());
        return consumer.committed(partitions, TIMEOUT).values().stream()
                .mapToInt(offset -> offset == null ? 0 : (int) offset.offset())
                .sum();
    }

    private static KafkaProducer<String, String> producer(String transactionalId) {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        nodes.bootstrap(),
                        "transactional.id",
                        transactionalId,
                        "transaction.timeout.ms",
                        "20000"),
                new StringSerializer(),
                new StringSerializer());
    }

    private static void create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3)))
                .all()
                .get();
    }

    /** All that a consumer of an isolation level sees of a partition, once that is so many records. */
    private static List<String> read(String isolation, TopicPartition partition, int count) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        nodes.bootstrap(),
                        "isolation.level",
                        isolation,
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(partition));
            await().atMost(TIMEOUT).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
            // What must not be there would come now.
            consumer.poll(Duration.ofMillis(300)).forEach(record -> values.add(record.value()));
        }
        return values;
    }
}
