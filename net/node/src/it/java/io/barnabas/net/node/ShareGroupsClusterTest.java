package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.common.config.DeadLetterTopic;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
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

/** Stock share consumers (KIP-932) on a cluster whose nodes go away. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShareGroupsClusterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    static Path directory;

    private static TestCluster nodes;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        nodes = new TestCluster(directory, 3, Map.of("group.share.heartbeat.interval.ms", "500"));
        nodes.startAll();
        admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        nodes.close();
    }

    /** A share consumer on a thread of its own. */
    private static final class Worker implements AutoCloseable {

        private final KafkaShareConsumer<String, String> consumer;
        private final BiFunction<ConsumerRecord<String, String>, Integer, AcknowledgeType> work;
        private final Thread thread;
        private volatile boolean stopping;

        Worker(
                String group,
                String topic,
                BiFunction<ConsumerRecord<String, String>, Integer, AcknowledgeType> work,
                Map<String, Object> more) {
            Map<String, Object> settings = new HashMap<>(Map.of(
                    "bootstrap.servers",
                    nodes.bootstrap(),
                    "group.id",
                    group,
                    "share.acknowledgement.mode",
                    "explicit",
                    "metadata.max.age.ms",
                    "1000"));
            settings.putAll(more);
            this.consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            this.work = work;
            consumer.subscribe(List.of(topic));
            this.thread = Thread.ofPlatform().daemon().start(this::run);
        }

        private void run() {
            try (consumer) {
                while (!stopping) {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                        consumer.acknowledge(record, work.apply(record, (int)
                                (short) record.deliveryCount().orElseThrow()));
                    }
                    consumer.commitSync(Duration.ofSeconds(10));
                }
            }
        }

        @Override
        public void close() throws InterruptedException {
            stopping = true;
            thread.join(TIMEOUT);
        }
    }

    private static void create(String topic, int partitions, int replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) replicas)))
                .all()
                .get();
    }

    private static void set(String group, String name, String value) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        admin.incrementalAlterConfigs(Map.of(
                        resource, List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static Set<String> values(int count) {
        return new HashSet<>(IntStream.range(0, count).mapToObj(i -> "v" + i).toList());
    }

    @Test
    void membersDivideARecordAmongThemAndGetItAgainUntilItIsDone() throws Exception {
        create("jobs", 1, 3);
        set("workers", "share.auto.offset.reset", "earliest");
        TestRecords.produce(nodes, new TopicPartition("jobs", 0), 0, 200);
        Map<String, Integer> accepted = new ConcurrentHashMap<>();
        Map<String, Integer> deliveries = new ConcurrentHashMap<>();
        BiFunction<ConsumerRecord<String, String>, Integer, AcknowledgeType> work = (record, delivery) -> {
            deliveries.merge(record.value(), 1, Integer::sum);
            boolean fails = record.value().endsWith("7") && delivery < 3;
            if (!fails) {
                accepted.merge(record.value(), 1, Integer::sum);
            }
            return fails ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT;
        };
        Map<String, Object> few = Map.of("max.poll.records", "7");
        try (Worker one = new Worker("workers", "jobs", work, few);
                Worker other = new Worker("workers", "jobs", work, few);
                Worker third = new Worker("workers", "jobs", work, few)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(accepted.keySet()).isEqualTo(values(200)));
            await().atMost(TIMEOUT).until(() -> lag("workers", "jobs") == 0);
            ShareGroupDescription group =
                    admin.describeShareGroups(List.of("workers")).all().get().get("workers");
            assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
            assertThat(group.members())
                    .hasSize(3)
                    .allSatisfy(member -> assertThat(member.assignment().topicPartitions())
                            .containsExactly(new TopicPartition("jobs", 0)));
        }
        assertThat(accepted.values()).containsOnly(1);
        deliveries.forEach((value, times) -> assertThat(times).as(value).isEqualTo(value.endsWith("7") ? 3 : 1));
        assertThat(admin.listGroups().all().get()).anySatisfy(group -> {
            assertThat(group.groupId()).isEqualTo("workers");
            assertThat(group.type()).contains(GroupType.SHARE);
            assertThat(group.groupState()).contains(GroupState.EMPTY);
        });
    }

    private static long lag(String group, String topic) throws Exception {
        SharePartitionOffsetInfo info = admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group)
                .get()
                .get(new TopicPartition(topic, 0));
        return info == null ? -1 : info.lag().orElse(-1L);
    }

    @Test
    void theRecordsOfADepartedMemberReachAnotherAtOnce() throws Exception {
        create("held", 1, 3);
        set("holders", "share.auto.offset.reset", "earliest");
        TestRecords.produce(nodes, new TopicPartition("held", 0), 0, 20);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", nodes.bootstrap(),
                "group.id", "holders",
                "share.acknowledgement.mode", "explicit");
        KafkaShareConsumer<String, String> lazy =
                new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        lazy.subscribe(List.of("held"));
        List<String> got = new ArrayList<>();
        await().atMost(TIMEOUT).until(() -> {
            lazy.poll(Duration.ofMillis(200)).forEach(record -> got.add(record.value()));
            return !got.isEmpty();
        });
        assertThat(got).hasSize(20);
        Set<String> accepted = ConcurrentHashMap.newKeySet();
        try (Worker worker = new Worker(
                "holders",
                "held",
                (record, delivery) -> {
                    accepted.add(record.value());
                    return AcknowledgeType.ACCEPT;
                },
                Map.of())) {
            Thread.sleep(1_000);
            assertThat(accepted).isEmpty();
            long begun = System.nanoTime();
            lazy.close(Duration.ZERO);
            await().atMost(TIMEOUT).until(() -> accepted.size() == 20);
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(10));
        }
    }

    @Test
    void aDeadLetterThatIsTooLargeBlocksNoOtherAndIsWrittenWhenItFits() throws Exception {
        admin.createTopics(List.of(new NewTopic("scans", 1, (short) 3).configs(Map.of("max.message.bytes", "4000000"))))
                .all()
                .get();
        admin.createTopics(List.of(
                        new NewTopic("dlq.scans", 1, (short) 3).configs(Map.of(DeadLetterTopic.ENABLE, "true"))))
                .all()
                .get();
        set("readers", "share.auto.offset.reset", "earliest");
        set("readers", "errors.deadletterqueue.topic.name", "dlq.scans");
        byte[] noise = new byte[1_500_000];
        new Random(1).nextBytes(noise);
        List<String> values =
                new ArrayList<>(List.of(Base64.getEncoder().encodeToString(noise), "x".repeat(2_000_000)));
        IntStream.range(0, 600).forEach(i -> values.add(i + "v".repeat(3_000)));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrap(), "max.request.size", 4_000_000),
                new StringSerializer(),
                new StringSerializer())) {
            values.stream()
                    .map(value -> producer.send(new ProducerRecord<>("scans", value)))
                    .toList()
                    .getLast()
                    .get();
        }
        List<Integer> expected = values.stream().map(String::hashCode).toList();
        List<Integer> letters = new ArrayList<>();
        try (KafkaConsumer<String, String> reader = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        nodes.bootstrap(),
                        "auto.offset.reset",
                        "earliest",
                        "allow.auto.create.topics",
                        false),
                new StringDeserializer(),
                new StringDeserializer())) {
            reader.assign(List.of(new TopicPartition("dlq.scans", 0)));
            Callable<Integer> poll = () -> {
                reader.poll(Duration.ofMillis(200)).forEach(record -> letters.add(Objects.hashCode(record.value())));
                return letters.size();
            };
            try (Worker _ = new Worker("readers", "scans", (_, _) -> AcknowledgeType.REJECT, Map.of())) {
                await().atMost(TIMEOUT).until(poll, count -> count >= 601);
            }
            assertThat(letters).containsExactlyInAnyOrderElementsOf(expected.subList(1, 602));
            assertThat(lag("readers", "scans")).isEqualTo(1);

            // The next leader retries without a member.
            nodes.stopAll();
            nodes.startAll();

            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, "dlq.scans"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("max.message.bytes", "4000000"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            await().atMost(TIMEOUT).until(poll, count -> count >= 602);
            assertThat(letters).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @Test
    void aDeadLetterTopicBecomesAsDurableAsItsSafestSource() throws Exception {
        admin.createTopics(List.of(
                        new NewTopic("dlq.mail", 1, (short) 1).configs(DeadLetterTopic.SETTINGS),
                        new NewTopic("mail", 1, (short) 3)))
                .all()
                .get();
        set("senders", "errors.deadletterqueue.topic.name", "dlq.mail");
        admin.alterShareGroupOffsets("senders", Map.of(new TopicPartition("mail", 0), 0L))
                .all()
                .get();

        await().atMost(TIMEOUT)
                .until(() -> admin.describeTopics(List.of("dlq.mail"))
                                .allTopicNames()
                                .get()
                                .get("dlq.mail")
                                .partitions()
                                .getFirst()
                                .isr()
                                .size()
                        == 3);
    }

    @Test
    void recordsThatNobodyCanProcessBecomeDeadLetters() throws Exception {
        create("orders", 1, 3);
        set("billing", "share.auto.offset.reset", "earliest");
        set("billing", "share.delivery.count.limit", "3");
        set("billing", "errors.deadletterqueue.topic.name", "dlq.orders");
        TestRecords.produce(nodes, new TopicPartition("orders", 0), 0, 30);
        Set<String> accepted = ConcurrentHashMap.newKeySet();
        try (Worker worker = new Worker(
                "billing",
                "orders",
                (record, delivery) -> {
                    if (record.value().equals("v4")) {
                        return AcknowledgeType.REJECT;
                    } else if (record.value().equals("v20")) {
                        return AcknowledgeType.RELEASE;
                    }
                    accepted.add(record.value());
                    return AcknowledgeType.ACCEPT;
                },
                Map.of())) {
            await().atMost(TIMEOUT).until(() -> accepted.size() == 28 && lag("billing", "orders") == 0);
        }
        Map<String, Map<String, String>> letters = new HashMap<>();
        try (KafkaConsumer<String, String> reader = new KafkaConsumer<>(
                Map.of("bootstrap.servers", nodes.bootstrap()), new StringDeserializer(), new StringDeserializer())) {
            TopicPartition dead = new TopicPartition("dlq.orders", 0);
            reader.assign(List.of(dead));
            reader.seekToBeginning(List.of(dead));
            await().atMost(TIMEOUT).until(() -> {
                reader.poll(Duration.ofMillis(200)).forEach(record -> {
                    Map<String, String> headers = new HashMap<>();
                    record.headers()
                            .forEach(header ->
                                    headers.put(header.key(), new String(header.value(), StandardCharsets.UTF_8)));
                    letters.put(record.value(), headers);
                });
                return letters.size() == 2;
            });
        }
        assertThat(letters.get("v4"))
                .containsEntry("__dlq.errors.topic", "orders")
                .containsEntry("__dlq.errors.partition", "0")
                .containsEntry("__dlq.errors.offset", "4")
                .containsEntry("__dlq.errors.group", "billing")
                .containsEntry("__dlq.errors.delivery.count", "1");
        assertThat(letters.get("v20")).containsEntry("__dlq.errors.delivery.count", "3");
    }

    /** Comes last: leaders return for some time after the restarts, and each change delivers the locked records again. */
    @Test
    @Order(Integer.MAX_VALUE)
    void nothingIsForgottenWhenLeadersAndCoordinatorsGo() throws Exception {
        create("moving", 3, 3);
        set("movers", "share.auto.offset.reset", "earliest");
        Set<String> accepted = ConcurrentHashMap.newKeySet();
        ConcurrentLinkedQueue<String> errors = new ConcurrentLinkedQueue<>();
        BiFunction<ConsumerRecord<String, String>, Integer, AcknowledgeType> work = (record, delivery) -> {
            if (delivery > 5) {
                errors.add(record.value() + " was delivered " + delivery + " times");
            }
            accepted.add(record.partition() + record.value());
            return AcknowledgeType.ACCEPT;
        };
        Set<String> all = new TreeSet<>();
        try (Worker one = new Worker("movers", "moving", work, Map.of());
                Worker other = new Worker("movers", "moving", work, Map.of())) {
            for (int round = 0; round < 3; round++) {
                int node = round + 1;
                nodes.stop(node);
                for (int partition = 0; partition < 3; partition++) {
                    int first = 50 * round;
                    TestRecords.produce(nodes, new TopicPartition("moving", partition), first, first + 50);
                    for (int i = first; i < first + 50; i++) {
                        all.add(partition + "v" + i);
                    }
                }
                nodes.start(node);
                await().atMost(TIMEOUT).until(() -> accepted.containsAll(all));
            }
        }
        assertThat(errors).isEmpty();
    }
}
