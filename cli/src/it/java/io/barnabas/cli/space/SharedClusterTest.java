package io.barnabas.cli.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.PropertiesText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Lets teams run into the limits of their spaces, and looks for them in the list of clients and in the audit trail. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SharedClusterTest {

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.withLogins(3);

    @TempDir
    Path directory;

    /** Adds a user, and returns what runs its commands. */
    private Function<String, Run> user(String name) throws Exception {
        CLUSTER.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), "a-Secret")))
                .all()
                .get();
        Path login = Files.writeString(directory.resolve(name), """
                security.protocol=SASL_SSL
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                sasl.mechanism=SCRAM-SHA-256
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password="a-Secret";
                """.formatted(CLUSTER.authority(), name));
        return line -> Run.with(
                "a record",
                (line + " --bootstrap-server " + CLUSTER.secureAddress() + " --client-config " + login).split(" "));
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", CLUSTER.bootstrap());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static String http(String path) throws IOException {
        try (InputStream in =
                URI.create(CLUSTER.openConsole()).resolve(path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Set<Integer> coordinators(List<String> groups) throws Exception {
        Node any = CLUSTER.admin().describeCluster().nodes().get().iterator().next();
        try (KafkaConnection node = new ClusterClient(CLUSTER.bootstrap()).connect(any, Duration.ofMinutes(1))) {
            return node
                    .call(
                            ApiKeys.FIND_COORDINATOR,
                            (short) 4,
                            new FindCoordinatorRequestData().setCoordinatorKeys(groups),
                            FindCoordinatorResponseData.class)
                    .coordinators()
                    .stream()
                    .map(FindCoordinatorResponseData.Coordinator::nodeId)
                    .collect(Collectors.toSet());
        }
    }

    private static long successes(Collection<? extends Future<?>> requests) throws InterruptedException {
        long count = 0;
        for (Future<?> request : requests) {
            try {
                request.get();
                count++;
            } catch (ExecutionException e) {
                assertThat(e).hasCauseInstanceOf(PolicyViolationException.class);
            }
        }
        return count;
    }

    @Test
    void anOwnerServesItselfWithinItsSpaceAndSeesNothingElse() throws Exception {
        Function<String, Run> anna = user("anna");
        CLUSTER.succeed("space create pay. --owner anna --range retention.ms=1h..2d");
        CLUSTER.succeed("space create secret.");

        assertThat(anna.apply("topic create pay.orders --partitions 1 --replication-factor 1")
                        .exit())
                .isZero();
        // Only the first node has a listener with logins.
        CLUSTER.succeed("partition move pay.orders --to 1");
        assertThat(anna.apply("produce pay.orders").exit()).isZero();
        assertThat(CLUSTER.succeed("config describe topic:pay.orders --output json"))
                .contains("172800000");
        assertThat(anna.apply("config set topic:pay.orders retention.ms=-1").err())
                .contains("space 'pay.'", "unlimited");
        assertThat(anna.apply("config unset topic:pay.orders retention.ms").out())
                .contains("keeps its space's default");
        CLUSTER.succeed("space alter pay. --max-partitions 1");
        CLUSTER.succeed("space alter secret. --max-partitions 1");
        CLUSTER.create("secret.plans", 1);
        await().untilAsserted(() -> assertThat(anna.apply("status").out())
                .contains("pay. (1 of 1 partitions)")
                .doesNotContain("secret."));
        Properties login = PropertiesText.read(directory.resolve("anna"));
        login.put("bootstrap.servers", CLUSTER.secureAddress());
        try (var stray = new KafkaProducer<>(login, new StringSerializer(), new StringSerializer())) {
            assertThatThrownBy(() -> stray.partitionsFor("secret.plans")).isInstanceOf(AuthorizationException.class);
        }
        assertThat(CLUSTER.succeed("client list --topic secret.plans"))
                .contains("User:anna", "TOPIC_AUTHORIZATION_FAILED");
        assertThat(anna.apply("space list").out()).contains("pay.").doesNotContain("secret.");
        assertThat(anna.apply("client list").out())
                .contains("User:anna", "pay.orders:")
                .doesNotContain("ANONYMOUS");
        assertThat(anna.apply("topic delete pay.orders --erase").exit()).isOne();
        assertThat(anna.apply("topic delete pay.orders").exit()).isZero();
        for (String forbidden : List.of(
                "topic create other",
                "space alter pay. --remove range:retention.ms",
                "topic undelete pay.orders",
                "audit")) {
            assertThat(anna.apply(forbidden).exit()).as(forbidden).isOne();
        }
        await("the deletion is in the trail")
                .until(() ->
                        CLUSTER.succeed("audit --user anna --topic pay.orders").contains("Deleted"));
        assertThat(CLUSTER.succeed("audit")).contains("anna").doesNotContain("a-Secret", "retention.ms unset");
    }

    /** Only a leader that has all listeners takes all groups, and that is node 1. */
    @Test
    @Order(1)
    void concurrentRequestsStayWithinTheTotals() throws Exception {
        List<String> groups = IntStream.range(0, 40).mapToObj(i -> "ci." + i).toList();
        CLUSTER.succeed("quorum transfer 2");
        if (coordinators(groups).size() == 1) {
            CLUSTER.nodes().restart(1);
        }
        await("several nodes coordinate the groups")
                .until(() -> coordinators(groups).size() > 1);
        CLUSTER.succeed("space create ci. --max-partitions 10 --max-groups 5 --max-transactional-ids 1");
        CLUSTER.create("input", 1);
        Map<TopicPartition, OffsetAndMetadata> position =
                Map.of(new TopicPartition("input", 0), new OffsetAndMetadata(0));

        assertThat(successes(IntStream.range(0, 20)
                        .mapToObj(i -> CLUSTER.admin()
                                .createTopics(List.of(new NewTopic("ci." + i, 3, (short) 1)))
                                .all())
                        .toList()))
                .isEqualTo(3);
        assertThat(successes(groups.stream()
                        .map(group -> CLUSTER.admin()
                                .alterConsumerGroupOffsets(group, position)
                                .partitionResult(new TopicPartition("input", 0)))
                        .toList()))
                .isEqualTo(5);
        try (var first = producer(Map.of("transactional.id", "ci.a"));
                var second = producer(Map.of("transactional.id", "ci.b"))) {
            first.initTransactions();
            assertThatThrownBy(second::initTransactions).hasStackTraceContaining("policy");
        }

        CLUSTER.admin()
                .alterConsumerGroupOffsets("another-team", position)
                .all()
                .get();
        assertThat(CLUSTER.succeed("space list")).contains("9 of 10", "5 of 5", "1 of 1");
    }

    @Test
    void aFullSpaceStopsOnlyItsProducersAndNamesThem() throws Exception {
        CLUSTER.succeed("space create logs. --max-bytes 100KB");
        CLUSTER.create("logs.web", 1);
        CLUSTER.create("calm", 1);
        try (var flood = producer(Map.of("client.id", "flood"))) {
            flood.send(new ProducerRecord<>("logs.web", "x".repeat(200_000))).get();
            AtomicReference<Future<RecordMetadata>> last = new AtomicReference<>();
            await("the producer is refused").until(() -> {
                last.set(flood.send(new ProducerRecord<>("logs.web", "more")));
                return CLUSTER.succeed("client list --topic logs.web")
                        .contains(
                                "Last error of flood (User:ANONYMOUS) at 127.0.0.1: KAFKA_STORAGE_ERROR: space 'logs.'");
            });

            CLUSTER.write(new TopicPartition("calm", 0), 0, 3);
            assertThat(CLUSTER.read(new TopicPartition("logs.web", 0))).isNotEmpty();
            assertThat(CLUSTER.succeed("client list --topic calm")).doesNotContain("flood");
            assertThat(CLUSTER.run("status").out()).contains("logs.");
            assertThat(last.get()).isNotDone();
            CLUSTER.succeed("quorum transfer 3");
            await().untilAsserted(() -> assertThat(http("/metrics"))
                    .contains(
                            "barnabas_space_used{space=\"logs.\"",
                            "barnabas_space_limit{space=\"logs.\"",
                            "barnabas_user_errors_total{user=\"User:ANONYMOUS\"}"));
            assertThat(http("/api/v1/spaces")).contains("\"prefix\":\"logs.\"");
            try (HttpClient client = HttpClient.newHttpClient()) {
                HttpRequest query = HttpRequest.newBuilder(
                                URI.create(CLUSTER.openConsole()).resolve("/api/v1/client-activity"))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{\"topic\":\"logs.web\"}"))
                        .build();
                assertThat(client.send(query, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains("flood");
            }

            CLUSTER.succeed("space alter logs. --max-bytes 1GB");
            last.get().get();
        }
    }

    @Test
    void aDeletionMakesRoomWhileANodeIsDown() throws Exception {
        CLUSTER.succeed("space create away. --max-bytes 250KB");
        CLUSTER.succeed("topic create away.old --partitions 1 --replication-factor 3");
        try (var producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>("away.old", "x".repeat(102_400))).get();
        }
        await().untilAsserted(() ->
                assertThat(CLUSTER.succeed("space list")).containsPattern("away\\..* 30\\d(\\.\\d)? KB of"));
        CLUSTER.nodes().stop(3);
        try {
            await().untilAsserted(() ->
                    assertThat(CLUSTER.succeed("space list")).containsPattern("away\\..* 30\\d(\\.\\d)? KB of"));

            CLUSTER.succeed("topic delete away.old");

            await().untilAsserted(
                            () -> assertThat(CLUSTER.succeed("space list")).containsPattern("away\\..* 0 B\\w* of"));
        } finally {
            CLUSTER.nodes().start(3);
        }
    }

    @Test
    void theTrailHasOldAndNewValuesAfterARestart() throws Exception {
        CLUSTER.succeed("topic create traced --config retention.ms=1000001");
        CLUSTER.succeed("config set topic:traced retention.ms=2000002");
        CLUSTER.nodes().restart(1);

        await("the change is in the trail")
                .until(() -> CLUSTER.succeed("audit --topic traced").contains("2000002"));
        assertThat(CLUSTER.succeed("audit --topic traced").lines().filter(line -> !line.contains("GAP")))
                .hasSize(2)
                .last()
                .asString()
                .contains("User:ANONYMOUS", "1000001", "2000002");
    }

    @Test
    void theTrailHasOldOffsetsOldLimitsAndAborts() throws Exception {
        CLUSTER.create("rewound", 2);
        TopicPartition first = new TopicPartition("rewound", 0);
        CLUSTER.write(first, 0, 9);
        CLUSTER.succeed("group reset-offsets readers --topic rewound:0 --to-offset 7");
        CLUSTER.succeed("group reset-offsets readers --topic rewound --to-offset 0");
        CLUSTER.admin()
                .deleteConsumerGroupOffsets("readers", Set.of(first))
                .all()
                .get();
        try (var open = producer(Map.of("transactional.id", "stuck"))) {
            open.initTransactions();
            open.beginTransaction();
            open.send(new ProducerRecord<>("rewound", "x")).get();
            CLUSTER.succeed("transaction abort stuck");
        }
        CLUSTER.succeed("space create grown. --owner eve --max-groups 3");
        CLUSTER.succeed("space alter grown. --max-groups 4");

        await().untilAsserted(() -> assertThat(CLUSTER.succeed("audit"))
                .contains(
                        "Set offsets in rewound of group readers: partition 0 to 7 (was not set)",
                        "partition 0 to 0 (was 7)",
                        "Aborted the open transaction of stuck in [rewound]",
                        "Deleted offsets in rewound of group readers: partition 0 (was 0)",
                        "grown. is changed, with max-groups 4 (had max-groups 3)"));
    }

    @Test
    void aUserHasNoMoreConnectionsThanItsQuotaAllows() throws Exception {
        Function<String, Run> carl = user("carl");
        CLUSTER.succeed("quota set user:carl max-connections=8");
        Properties login = PropertiesText.read(directory.resolve("carl"));
        login.putAll(Map.of("bootstrap.servers", CLUSTER.secureAddress(), "client.id", "greedy"));
        List<Admin> clients =
                Stream.generate(() -> Admin.create(login)).limit(12).toList();
        try {
            await().untilAsserted(() -> assertThat(CLUSTER.succeed("client list"))
                    .contains("Last error of greedy (User:carl)", "allows User:carl 8 connections to each node"));
            assertThat(user("dora").apply("topic list").exit()).isZero();
        } finally {
            clients.forEach(client -> client.close(Duration.ZERO));
        }

        assertThat(carl.apply("topic list").exit()).isZero();
    }

    @Test
    void aNodeThatHasLostItsUnsentEntriesShowsAGap() throws Exception {
        CLUSTER.create("earlier", 1);
        await().until(() -> CLUSTER.succeed("audit --topic earlier").contains("User:"));
        CLUSTER.nodes().stop(2);
        Files.delete(CLUSTER.nodes().config(2).metadataDir().resolve("audit-unsent.json"));
        CLUSTER.nodes().start(2);

        await().until(() -> CLUSTER.succeed("audit").contains("GAP: Node 2 has started with an empty disk"));
    }

    @Test
    void aFileWhoseTopicsFitOnlyOneByOneChangesNothing() throws Exception {
        CLUSTER.succeed("space create shop. --max-partitions 4");
        CLUSTER.create("shop.a", 1);
        Path file = Files.writeString(directory.resolve("shop.yaml"), """
        topics:
          shop.a: {partitions: 3}
          shop.b: {partitions: 2}
        ...
        """);

        assertThat(CLUSTER.fail("apply " + file)).contains("may have 4 partitions, has 1, and would have 5");

        assertThat(CLUSTER.succeed("space list")).containsPattern("shop\\. +1 of 4");
    }

    @Test
    void anExportedSpaceIsAppliedAgain() throws Exception {
        CLUSTER.succeed(
                "space create code. --owner ben --max-bytes 2GB --default partitions=2 --range segment.ms=1h..");
        Path file = directory.resolve("cluster.yaml");
        CLUSTER.succeed("export " + file);
        String before = CLUSTER.succeed("space alter code.");
        CLUSTER.succeed("space delete code.");

        CLUSTER.succeed("apply " + file + " --only spaces");

        assertThat(CLUSTER.succeed("space alter code."))
                .isEqualTo(before)
                .contains("owner User:ben", "default partitions=2");
    }
}
