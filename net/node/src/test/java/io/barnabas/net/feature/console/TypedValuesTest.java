package io.barnabas.net.feature.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.http.UserQuotas;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.feature.schema.ReadableSchemas;
import io.barnabas.net.feature.schema.SchemaRegistry;
import io.barnabas.net.node.AllFeatures;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP API reads values as the commands do. */
class TypedValuesTest {

    @TempDir
    private Path directory;

    private final AccessControl control = new AccessControl(
            AccessControl.Settings.NONE, () -> null, _ -> Optional.empty(), topic -> topic.replace("later.", ""));

    private FakeBroker broker;
    private ServedBroker served;
    private Page records;

    @BeforeEach
    void serve() throws Exception {
        broker = new FakeBroker(directory);
        served = AllFeatures.serve(broker, ListenerSecurity.NONE);
        broker.createTopic("orders", 2);
        records = new RecordsPage(
                broker,
                control,
                new SchemaRegistry(broker, broker.quorum(), broker.budget()),
                new UserQuotas(ClientQuotas.NONE),
                new Semaphore(1));
    }

    @AfterEach
    void stop() {
        served.close();
    }

    /** Sends a GET request, or a POST request when there is a body. */
    private static String ask(Page page, String uri, String body) throws Exception {
        QueryStringDecoder parts = new QueryStringDecoder(uri);
        Reply reply = page.answer(new PageRequest(
                body.isEmpty() ? HttpMethod.GET : HttpMethod.POST,
                uri,
                parts.path(),
                parts.parameters(),
                EmptyHttpHeaders.INSTANCE,
                body.getBytes(StandardCharsets.UTF_8),
                Identity.ANONYMOUS,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        switch (reply) {
            case Reply.WithHeaders with -> out.write(with.whole().body());
            case Reply.Whole whole -> out.write(whole.body());
            case Reply.Moved moved -> throw new AssertionError(moved);
            case Reply.Stream stream -> stream.writer().write(out);
            case Reply.Document document -> document.write(out);
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    private static void assertRefused(Page page, String uri, String body, String reason) {
        assertThatThrownBy(() -> ask(page, uri, body))
                .as(uri + body)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.status()).isEqualTo(400))
                .hasMessageContaining(reason);
    }

    @Test
    void settingsAndTimesAreConvertedForTheConsole() throws Exception {
        Page values = new ValuesPage();

        assertThat(ask(values, "/?setting=segment.bytes&text=1MB", "")).isEqualTo("{\"value\":\"1048576\"}");
        assertThat(ask(values, "/?time=1970-01-01 02:00 CET", "")).isEqualTo("{\"value\":\"3600000\"}");
        assertThat(ask(values, "/?time=1969-12-31T23:59:59.999", "")).isEqualTo("{\"value\":\"0\"}");
        assertThat(ask(values, "/?time=@1798376345161", "")).isEqualTo("{\"value\":\"1798376345161\"}");
        assertRefused(values, "/?setting=retention.ms&text=1M", "", "minutes or months");
        assertRefused(values, "/?setting=retention.ms&text=604.000", "", "604.000");
        assertRefused(new KafkaPage(broker, control), KafkaPage.PATH + "CREATE_TOPICS?version=7", """
                {"topics": [{"name": "a", "numPartitions": 1, "replicationFactor": 1, "assignments": [],
                  "configs": [{"name": "retention.ms", "value": 604.000}]}]}""", "string");
        assertRefused(values, "/?time=2026-02-30", "", "does not exist");
        assertRefused(values, "/?time=today&time=now", "", "twice");
        assertThat(ask(values, "/?quota=producer_byte_rate&text=1MB/s", "")).isEqualTo("{\"value\":\"1048576\"}");
        assertThat(ask(values, "/?quota=request_percentage&text=12.5%25", "")).isEqualTo("{\"value\":\"12.5\"}");
        assertRefused(values, "/?quota=request_percentage&text=1MB", "", "1MB");
        assertRefused(values, "/?quota=request_percentage&time=now", "", "specify what to convert");
    }

    @Test
    void fieldsAreFoundAndShownAsTheyAreWritten() throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", "127.0.0.1:" + served.port()),
                new StringSerializer(),
                new StringSerializer())) {
            for (String value : List.of(
                    "{\"price\":12.50,\"service.name\":\"shop\",\"id\":9007199254740993}",
                    "{\"shop\":\"A\\u0026B\"}")) {
                producer.send(new ProducerRecord<>("orders", value)).get();
            }
        }

        assertThat(ask(records, "/?topic=orders&where=price=1.25e1&columns=price,service.name,id,none", ""))
                .contains("\"columns\":{\"price\":\"12.50\",\"service.name\":\"shop\",\"id\":\"9007199254740993\"}");
        assertThat(ask(records, "/?topic=orders&where=shop=A%26B&from=time:yesterday&follow=0", ""))
                .contains("u0026B")
                .doesNotContain("price");
        assertThat(ask(records, "/?topic=orders&where=price>1 or shop!=x&where=id>1 or typo=1", ""))
                .containsOnlyOnce("\"offset\"")
                .contains("12.50", "\"notes\":[\"no scanned record has a JSON value with the field 'typo'\"]");
        assertRefused(records, "/?topic=orders&where=price>1,id>1", "", "join comparisons");
        assertRefused(records, "/?topic=orders&from=-1", "", "negative");
        assertRefused(records, "/?topic=orders&limit=-1", "", "limit");
    }

    @Test
    void aFilterSaysWhenARecordIsTooLargeForIt() throws Exception {
        String padding = " ".repeat(broker.recordMemory().largestRecord());
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        "127.0.0.1:" + served.port(),
                        "compression.type",
                        "gzip",
                        "max.request.size",
                        30 << 20),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", 0, null, "{" + padding + "\"item\":\"pen\"}"))
                    .get();
            ProducerRecord<String, String> small = new ProducerRecord<>("orders", 0, null, "{\"item\":\"pen\"}");
            IntStream.range(0, 60).forEach(i -> small.headers().add("header" + i, null));
            producer.send(small).get();
        }

        assertThat(ask(records, "/?topic=orders&from=oldest&where=item=pen", "").lines())
                .anyMatch(line -> line.contains("\"offset\":0") && line.contains("may or may not match"))
                .anyMatch(line -> line.contains("\"offset\":1") && line.contains("pen"));
        assertThat(ask(records, "/?topic=orders&contains=pen&whole=1", ""))
                .containsOnlyOnce("\"cut\":true")
                .hasSizeLessThan(100_000);
        assertThat(ask(records, "/?topic=orders&contains=header59", "")).containsOnlyOnce("\"offset\"");
        assertThat(broker.recordMemory().reading().taken()).isZero();
    }

    @Test
    void responsesWithLargeRecordsTakeTurns() throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", "127.0.0.1:" + served.port()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", 0, null, "v".repeat(500_000)))
                    .get();
        }
        TopicInfo topic = broker.quorum().image().topic("orders").orElseThrow();
        RecordScan scan = new RecordScan(
                PartitionReader.of(broker, topic, 0),
                new PartitionReader.Bounds(0, 1),
                broker.recordMemory(),
                new RecordScan.Wanted("", Optional.empty(), List.of(), true),
                "orders",
                new ReadableSchemas(new SchemaRegistry(broker, broker.quorum(), broker.budget()), Access.OPEN, false));
        Semaphore turns = new Semaphore(1);
        RecordsAnswer answer = new RecordsAnswer(
                new UserQuotas(ClientQuotas.NONE)
                .new Meter(
                        new ByteArrayOutputStream(),
                        new PageRequest(
                                HttpMethod.GET,
                                "/",
                                "/",
                                Map.of(),
                                EmptyHttpHeaders.INSTANCE,
                                new byte[0],
                                Identity.ANONYMOUS,
                                new InetSocketAddress(0))),
                List.of(scan),
                Map.of(),
                turns);

        assertThat(answer.partitions().getFirst().read(0, 1, _ -> true)).isEqualTo(1);
        answer.end();
        assertThat(turns.availablePermits()).as("while the record is held").isZero();
        answer.flush();
        assertThat(turns.availablePermits()).isOne();
    }

    @Test
    void aRequestThatWouldBeReadAsAnotherIsRefused() throws Exception {
        for (String partition : List.of("\"one\"", "1.5", "4294967296", "true")) {
            assertRefused(
                    records,
                    "/",
                    "{\"topic\":\"orders\",\"value\":\"v\",\"partition\":" + partition + "}",
                    "not a whole number");
        }
        assertRefused(records, "/", "{\"topic\":\"orders\",\"value\":\"cut \\ud83d\"}", "surrogate");
        assertRefused(records, "/", "{\"topic\":\"orders\",\"value\":\"a\",\"value\":\"b\"}", "twice");
        assertRefused(records, "/", "{\"topic\":\"orders\",\"value\":\"a\"}\n{\"topic\":\"orders\"}", "more text");
        assertRefused(records, "/", "{\"topic\":\"orders\",\"value\":\"a\",\"headers\":[\"h\"]}", "headers");
        assertThat(ask(records, "/?topic=orders", "")).doesNotContain("offset");

        Page kafka = new KafkaPage(broker, control);
        assertRefused(kafka, KafkaPage.PATH + "METADATA?version=65537", "{}", "not a whole number");
        assertRefused(kafka, KafkaPage.PATH + "METADATA?node=4294967297", "{}", "not a whole number");
        assertRefused(
                kafka, KafkaPage.PATH + "DELETE_GROUPS?version=2", "{\"groupsNames\":[\"\\ud83d\"]}", "surrogate");
    }

    @Test
    void usersAndRulesAreCheckedAsInCommands() throws Exception {
        assertThat(ask(new ValuesPage(), "/?user=User:anna", "")).isEqualTo("{\"value\":\"anna\"}");
        assertRefused(new ValuesPage(), "/?user=Group:ops", "", "refers to a group");
        assertRefused(new KafkaPage(broker, control), KafkaPage.PATH + "CREATE_ACLS?version=3", """
                {"creations": [{"resourceType": 2, "resourceName": "a", "resourcePatternType": 3,
                  "principal": "User:anna", "host": "localhost", "operation": 3, "permissionType": 2}]}""", "can never match");
        assertRefused(
                new KafkaPage(broker, control),
                KafkaPage.PATH + "ALTER_CLIENT_QUOTAS?version=1",
                """
                {"entries": [{"entity": [{"entityType": "ip", "entityName": "localhost"}],
                  "ops": [{"key": "connection_creation_rate", "value": 1, "remove": false}]}]}""",
                "can never match");
    }

    @Test
    void anAclOnAScheduleTopicIsRejected() {
        assertRefused(
                new KafkaPage(broker, control), KafkaPage.PATH + "CREATE_ACLS?version=3", """
                {"creations": [{"resourceType": 2, "resourceName": "later.a", "resourcePatternType": 3,
                  "principal": "User:anna", "host": "*", "operation": 3, "permissionType": 2}]}""", "is a schedule topic");
    }
}
