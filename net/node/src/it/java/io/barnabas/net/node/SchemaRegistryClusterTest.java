package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.schema.format.SchemaId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The schema registry and schema validation on three real nodes. */
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cluster")
class SchemaRegistryClusterTest {
    private static final Pattern DEFINITION = Pattern.compile("(\\w+) = (.*)");
    private static final Pattern EXCHANGE = Pattern.compile("(\\w+) (\\S+) ?(.*) => (\\d+) ?(.*)");
    private static final Pattern NAME = Pattern.compile("\\$([A-Z]\\w*)");
    private static final String VALIDATED = "confluent.value.schema.validation";

    private static final RegistryClient CLIENT = new RegistryClient();
    private static TestCluster nodes;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        nodes = new TestCluster(
                directory,
                3,
                Map.of(
                        "schema.registry.listener",
                        "127.0.0.1:" + TestCluster.PORT,
                        "http.listener",
                        "127.0.0.1:" + TestCluster.PORT));
        nodes.startAll();
        admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        CLIENT.close();
        nodes.close();
    }

    private static int port(int node) {
        return nodes.config(node).http().registry().orElseThrow().port();
    }

    @TestFactory
    @Order(1)
    List<DynamicTest> requestsGetTheAnswersOfTheSpecification() throws IOException {
        Map<String, String> texts = new HashMap<>();
        List<DynamicTest> tests = new ArrayList<>();
        String table;
        try (InputStream in = getClass().getResourceAsStream("registry-requests.txt")) {
            table = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        for (String line : table.lines()
                .filter(one -> !one.isBlank() && !one.startsWith("#"))
                .toList()) {
            Matcher definition = DEFINITION.matcher(line);
            if (definition.matches()) {
                texts.put(definition.group(1), RegistryClient.JSON.writeValueAsString(definition.group(2)));
                continue;
            }
            Matcher exchange = EXCHANGE.matcher(NAME.matcher(line.replace('\'', '"'))
                    .replaceAll(name -> Matcher.quoteReplacement(texts.get(name.group(1)))));
            assertThat(exchange.matches()).as(line).isTrue();
            int port = port(1 + tests.size() % 3);
            tests.add(dynamicTest(line, () -> {
                RegistryClient.Answer answer =
                        CLIENT.send(port, exchange.group(1), exchange.group(2), exchange.group(3));
                assertThat(answer.status() == Integer.parseInt(exchange.group(4))
                                && fits(RegistryClient.JSON.readTree(exchange.group(5)), answer.body()))
                        .as("%s, but got %s", line, answer)
                        .isTrue();
            }));
        }
        return tests;
    }

    private static boolean fits(JsonNode expected, JsonNode actual) {
        if (expected.isObject()) {
            return actual.isObject()
                    && expected.propertyStream().allMatch(field -> fits(field.getValue(), actual.path(field.getKey())));
        }
        if (expected.isArray()) {
            return actual.isArray()
                    && expected.size() == actual.size()
                    && IntStream.range(0, expected.size()).allMatch(i -> fits(expected.get(i), actual.get(i)));
        }
        return expected.isMissingNode() || (expected.isNull() ? actual.isMissingNode() : expected.equals(actual));
    }

    @Test
    @Order(2)
    void theTopicIsCompactedAndTheConsoleServesTheSameRegistry() throws Exception {
        int id = register(1, "console-value", "Console");

        int console = nodes.config(2).http().listener().port();
        assertThat(CLIENT.send(console, "GET", "/schema-registry/schemas/ids/" + id, "")
                        .body()
                        .path("schema")
                        .asText())
                .isEqualTo(RegistryClient.schema("Console"));
        assertThat(CLIENT.send(port(2), "GET", "/subjects", "", "Origin", "http://evil.example")
                        .body()
                        .path("error_code")
                        .asInt())
                .isEqualTo(403);
        assertThat(CLIENT.send(port(2), "GET", "/../metrics", "").status()).isEqualTo(404);
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "_schemas");
        Config config = admin.describeConfigs(List.of(topic)).all().get().get(topic);
        assertThat(config.get("cleanup.policy").value()).isEqualTo("compact");
        assertThat(partition().replicas()).hasSize(3);
    }

    private static TopicPartitionInfo partition() throws Exception {
        return admin.describeTopics(List.of("_schemas"))
                .allTopicNames()
                .get()
                .get("_schemas")
                .partitions()
                .getFirst();
    }

    @Test
    @Order(2)
    void oneTextThatIsRegisteredEverywhereAtOnceGetsOneId() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Integer>> ids = IntStream.range(0, 12)
                    .mapToObj(i -> threads.submit(() -> register(1 + i % 3, "race-value", "Race")))
                    .toList();
            for (Future<Integer> id : ids) {
                assertThat(id.get()).isEqualTo(ids.getFirst().get());
            }
        }
        assertThat(CLIENT.send(port(1), "GET", "/subjects/race-value/versions", "")
                        .body())
                .hasSize(1);
    }

    @Test
    @Order(2)
    void aSchemaThatIsTooLargeIsRefused() throws Exception {
        String text = "{\"type\":\"enum\",\"name\":\"E\",\"symbols\":[\"A\"],\"doc\":\"x\"}";
        ObjectNode request = RegistryClient.JSON.createObjectNode().put("schema", text);
        request.putObject("metadata").putObject("properties").put("long", "x".repeat(1_100_000));

        assertThat(CLIENT.send(port(1), "POST", "/subjects/large/versions", request.toString())
                        .body()
                        .path("error_code")
                        .asInt())
                .isEqualTo(42209);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    @Order(2)
    void aValidatedTopicTakesOnlySchemasOfItsSubject(String codec) throws Exception {
        String topic = "checked-" + codec;
        create(topic, Map.of(VALIDATED, "true", "cleanup.policy", "compact"));
        int foreign = register(1, "foreign-value", "Foreign");
        try (KafkaProducer<byte[], byte[]> producer = producer(codec)) {
            assertRefused(producer, record(topic, 0, prefixed(99_999)), "id 99999, which the registry does not have");
            JsonNode own = CLIENT.register(port(3), topic + "-value", "Own").body();
            UUID guid = UUID.fromString(own.path("guid").asText());
            byte[] header = ByteBuffer.allocate(17)
                    .put((byte) 1)
                    .putLong(guid.getMostSignificantBits())
                    .putLong(guid.getLeastSignificantBits())
                    .array();

            for (int partition = 0; partition < 3; partition++) {
                producer.send(record(topic, partition, prefixed(own.path("id").asInt())))
                        .get();
                ProducerRecord<byte[], byte[]> headed = record(topic, partition, new byte[] {42});
                headed.headers().add("other", header).add("__value_schema_id", header);
                producer.send(headed).get();
                assertThat(producer.send(record(topic, partition, null)).get().offset())
                        .isEqualTo(2);
            }
            assertRefused(
                    producer, record(topic, 1, prefixed(foreign)), "not a version of subject '" + topic + "-value'");
            assertRefused(
                    producer, record(topic, 2, "{}".getBytes(StandardCharsets.UTF_8)), "its value has no schema id");
            assertRefused(
                    producer,
                    new ProducerRecord<>(topic, prefixed(own.path("id").asInt())),
                    "without key");

            CLIENT.send(port(1), "DELETE", "/subjects/" + topic + "-value", "");
            producer.send(record(topic, 0, prefixed(own.path("id").asInt()))).get();
            CLIENT.send(port(1), "DELETE", "/subjects/" + topic + "-value?permanent=true", "");
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertRefused(
                            producer, record(topic, 0, prefixed(own.path("id").asInt())), "does not have"));
        }
    }

    @Test
    @Order(2)
    void keysAreValidatedByTheirRecordName() throws Exception {
        create(
                "named",
                Map.of(
                        "confluent.key.schema.validation",
                        "true",
                        "confluent.key.subject.name.strategy",
                        "TopicRecordNameStrategy"));
        int right = register(1, "named-Right", "Right");
        int wrong = register(2, "named-key", "Wrong");
        try (KafkaProducer<byte[], byte[]> producer = producer("lz4")) {
            producer.send(new ProducerRecord<>("named", prefixed(right), new byte[] {7}))
                    .get();
            assertRefused(
                    producer, new ProducerRecord<>("named", prefixed(wrong), new byte[] {7}), "subject 'named-Wrong'");
        }
    }

    @Test
    @Order(3)
    void theTopicIsDeletedOnlyOnPurposeAndItsIdsAreNotUsedAgain() throws Exception {
        int last = register(1, "last-value", "Last");
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "_schemas");
        for (KafkaFuture<?> accident : List.of(
                admin.deleteTopics(List.of("_schemas")).all(),
                admin.createPartitions(Map.of("_schemas", NewPartitions.increaseTo(2)))
                        .all(),
                admin.deleteRecords(Map.of(new TopicPartition("_schemas", 0), RecordsToDelete.beforeOffset(1)))
                        .all(),
                admin.incrementalAlterConfigs(Map.of(
                                topic,
                                List.of(new AlterConfigOp(
                                        new ConfigEntry("cleanup.policy", "delete"), AlterConfigOp.OpType.APPEND))))
                        .all())) {
            assertThatThrownBy(accident::get).hasCauseInstanceOf(PolicyViolationException.class);
        }

        admin.incrementalAlterConfigs(Map.of(
                        topic,
                        List.of(new AlterConfigOp(
                                new ConfigEntry("schemas.delete.enable", "true"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
        admin.deleteTopics(List.of("_schemas")).all().get();
        for (int node = 1; node <= 3; node++) {
            int port = port(node);
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(
                                    CLIENT.send(port, "GET", "/subjects", "").body())
                            .isEmpty());
        }

        int first = register(1, "new-value", "New");
        assertThat(first).isGreaterThan(last);
        assertThat(register(2, "newer-value", "Newer")).isEqualTo(first + 1);
    }

    @Test
    @Order(4)
    void schemasAreFoundWithoutAMajority() throws Exception {
        int id = register(1, "lasting-value", "Lasting");
        int leader = partition().leader().id();
        int last = leader % 3 + 1;
        assertThat(CLIENT.send(port(last), "GET", "/schemas/ids/" + id, "").status())
                .isEqualTo(200);
        nodes.stop(last % 3 + 1);
        nodes.stop(leader);

        assertThat(CLIENT.send(port(last), "GET", "/schemas/ids/" + id, "").status())
                .isEqualTo(200);
        assertThat(register(last, "lasting-value", "Lasting")).isEqualTo(id);
        CompletableFuture<Duration> latest = CompletableFuture.supplyAsync(() -> {
            long begunNs = System.nanoTime();
            assertThatCode(() -> assertThat(
                                    CLIENT.send(port(last), "GET", "/subjects/lasting-value/versions/latest", "")
                                            .status())
                            .isEqualTo(200))
                    .doesNotThrowAnyException();
            return Duration.ofNanos(System.nanoTime() - begunNs);
        });
        assertThat(CLIENT.send(port(last), "GET", "/schemas/ids/99999", "")
                        .body()
                        .path("error_code")
                        .asInt())
                .as("a schema that may exist is not called missing")
                .isEqualTo(50004);
        assertThat(latest.get())
                .as("an answer that may be out of date is given only after the wait for a leader")
                .isGreaterThanOrEqualTo(Duration.ofSeconds(10));
    }

    private static int register(int node, String subject, String name) throws Exception {
        RegistryClient.Answer answer = CLIENT.register(port(node), subject, name);
        assertThat(answer.status()).as("%s", answer).isEqualTo(200);
        return answer.body().path("id").asInt();
    }

    private static void create(String topic, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 3, (short) 3).configs(configs)))
                .all()
                .get();
    }

    private static KafkaProducer<byte[], byte[]> producer(String codec) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrap(), "compression.type", codec),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private static ProducerRecord<byte[], byte[]> record(String topic, int partition, byte[] value) {
        return new ProducerRecord<>(topic, partition, new byte[] {9}, value);
    }

    private static byte[] prefixed(int id) {
        return new SchemaId.Numeric(id).bytes();
    }

    private static void assertRefused(
            KafkaProducer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record, String reason) {
        assertThatThrownBy(() -> producer.send(record).get())
                .cause()
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining(reason);
    }
}
