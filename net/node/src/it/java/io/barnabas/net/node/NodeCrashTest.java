package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.node.data.ClusterId;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.seeds.OwnPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three processes, and SIGKILL in the middle of a load: nothing acknowledged is lost, doubled or reordered. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class NodeCrashTest {

    private static final TopicPartition PARTITION = new TopicPartition("ledger", 0);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    private final Map<Integer, NodeProcess> running = new TreeMap<>();
    private final List<String> bootstrap = new ArrayList<>();

    private List<Integer> registries;

    @BeforeEach
    void startNodes() throws Exception {
        List<Integer> ports = OwnPorts.take(12);
        registries = ports.subList(9, 12);
        String clusterId = ClusterId.random();
        String voters =
                "1@127.0.0.1:%s,2@127.0.0.1:%s,3@127.0.0.1:%s".formatted(ports.get(3), ports.get(4), ports.get(5));
        for (int id = 1; id <= 3; id++) {
            bootstrap.add("127.0.0.1:" + ports.get(id - 1));
            Files.createDirectories(settings(id).getParent());
            Files.writeString(settings(id), """
                    node.id=%s
                    log.dirs=data
                    listeners=PLAINTEXT://127.0.0.1:%s
                    quorum.voters=%s
                    partition.raft.listener=127.0.0.1:%s
                    schema.registry.listener=127.0.0.1:%s
                    """.formatted(
                            id, ports.get(id - 1), voters, ports.get(id + 5), registries.get(id - 1)));
            DataDirectories.format(NodeConfig.read(settings(id)), clusterId);
            start(id);
        }
    }

    @AfterEach
    void killNodes() throws Exception {
        for (NodeProcess node : running.values()) {
            node.kill();
        }
    }

    @Test
    void nothingAcknowledgedIsLostWhenLeadersAreKilled() throws Exception {
        List<Integer> acknowledged;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", String.join(",", bootstrap)))) {
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> admin.describeCluster()
                                    .nodes()
                                    .get(5, TimeUnit.SECONDS)
                                    .size()
                            == 3);
            admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 3)))
                    .all()
                    .get();
            AtomicBoolean stop = new AtomicBoolean();
            CompletableFuture<List<Integer>> load =
                    CompletableFuture.supplyAsync(() -> produceUntil(stop), Thread::startVirtualThread);
            for (int round = 0; round < 2; round++) {
                int leader = awaitLeader(admin, -1);
                running.remove(leader).kill();
                awaitLeader(admin, leader);
                start(leader);
                await().atMost(TIMEOUT).ignoreExceptions().until(() -> liveNodes(admin) == 3);
            }
            stop.set(true);
            acknowledged = load.get(60, TimeUnit.SECONDS);
        }
        assertThat(acknowledged).isNotEmpty();
        assertThat(readAll()).containsExactlyElementsOf(acknowledged);
        for (int id : List.copyOf(running.keySet())) {
            assertThat(running.remove(id).terminate()).as("SIGTERM").isEqualTo(143);
        }
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
        assertThat(readAll()).containsExactlyElementsOf(acknowledged);
    }

    @Test
    void noSchemaIdIsGivenTwiceWhenTheLeaderOfTheRegistryIsKilled() throws Exception {
        Map<Integer, Integer> ids = new ConcurrentHashMap<>();
        AtomicInteger next = new AtomicInteger();
        // Registrations cannot all end before the kills.
        Semaphore allowed = new Semaphore(400);
        try (RegistryClient client = new RegistryClient();
                Admin admin = Admin.create(Map.of("bootstrap.servers", String.join(",", bootstrap)));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Void> registering = () -> {
                for (int n = next.getAndIncrement(); n < 1_000; n = next.getAndIncrement()) {
                    allowed.acquire();
                    ids.put(n, register(client, n));
                }
                return null;
            };
            List<Future<Void>> load =
                    Stream.generate(() -> threads.submit(registering)).limit(6).toList();
            try {
                for (int before : List.of(300, 700)) {
                    await().atMost(TIMEOUT).ignoreExceptions().until(() -> liveNodes(admin) == 3);
                    int leader = await().atMost(TIMEOUT)
                            .ignoreExceptions()
                            .until(
                                    () -> admin.describeTopics(List.of("_schemas"))
                                            .allTopicNames()
                                            .get()
                                            .get("_schemas")
                                            .partitions()
                                            .getFirst()
                                            .leader()
                                            .id(),
                                    id -> id > 0);
                    await().atMost(TIMEOUT).until(() -> ids.size() >= before);
                    int seen = ids.size();
                    allowed.release(400);
                    await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5)).until(() -> ids.size() > seen + 10);
                    running.remove(leader).kill();
                    start(leader);
                }
                for (Future<Void> one : load) {
                    one.get();
                }
            } finally {
                threads.shutdownNow();
            }

            assertThat(ids.values()).hasSize(1_000).doesNotHaveDuplicates();
            Map<String, Integer> expected = new HashMap<>();
            ids.forEach((n, id) -> expected.put("s" + n + " 1 " + RegistryClient.schema("R" + n), id));
            for (int port : registries) {
                JsonNode all = await().atMost(TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> client.send(port, "GET", "/schemas", "").body(), body -> body.size() >= 1_000);
                assertThat(all.valueStream()
                                .collect(Collectors.toMap(
                                        one -> one.path("subject").asText() + " " + one.path("version") + " "
                                                + one.path("schema").asText(),
                                        one -> one.path("id").asInt())))
                        .isEqualTo(expected);
            }
        }
    }

    /** Registers a schema as a client with three URLs does: it tries the next one after a failure. */
    private int register(RegistryClient client, int n) {
        AtomicInteger attempt = new AtomicInteger(n);
        return await().atMost(TIMEOUT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> client.register(registries.get(attempt.getAndIncrement() % 3), "s" + n, "R" + n),
                        answer -> answer.status() < 500)
                .body()
                .required("id")
                .asInt();
    }

    private Path settings(int id) {
        return directory.resolve("node-" + id).resolve("node.properties");
    }

    private void start(int id) throws Exception {
        running.put(id, NodeProcess.start(settings(id)));
    }

    /** One idempotent producer with several requests in flight; it must get over each kill by itself. */
    private List<Integer> produceUntil(AtomicBoolean stop) {
        Map<String, Object> settings = Map.of("bootstrap.servers", String.join(",", bootstrap), "acks", "all");
        List<Integer> sent = new ArrayList<>();
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            while (!stop.get() || sent.isEmpty()) {
                CompletableFuture<Void> answer = new CompletableFuture<>();
                producer.send(
                        new ProducerRecord<>(
                                PARTITION.topic(), PARTITION.partition(), null, Integer.toString(sent.size())),
                        (metadata, error) -> {
                            if (error == null) {
                                answer.complete(null);
                            } else {
                                answer.completeExceptionally(error);
                            }
                        });
                sent.add(sent.size());
                answers.add(answer);
                if (answers.size() % 100 == 0) {
                    producer.flush();
                }
            }
        }
        CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).join();
        return sent;
    }

    private int awaitLeader(Admin admin, int other) {
        return await().atMost(TIMEOUT).ignoreExceptions().until(() -> leader(admin), id -> id > 0 && id != other);
    }

    private static int leader(Admin admin) throws Exception {
        return admin.describeTopics(List.of(PARTITION.topic()))
                .allTopicNames()
                .get(5, TimeUnit.SECONDS)
                .get(PARTITION.topic())
                .partitions()
                .getFirst()
                .leader()
                .id();
    }

    private static int liveNodes(Admin admin) throws Exception {
        return admin.describeCluster().nodes().get(5, TimeUnit.SECONDS).size();
    }

    private List<Integer> readAll() {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", String.join(",", bootstrap), "auto.offset.reset", "earliest");
        List<Integer> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
            long end = consumer.endOffsets(List.of(PARTITION), TIMEOUT).get(PARTITION);
            long giveUp = System.nanoTime() + TIMEOUT.toNanos();
            while (consumer.position(PARTITION) < end && System.nanoTime() < giveUp) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    values.add(Integer.parseInt(record.value()));
                }
            }
        }
        return values;
    }
}
