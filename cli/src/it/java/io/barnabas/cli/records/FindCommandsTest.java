package io.barnabas.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.node.TestCluster;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code find}, {@code get} and their HTTP route on three nodes, each of which leads some of the partitions. */
@Tag("cluster")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FindCommandsTest {

    private static final long TIME = System.currentTimeMillis() - 600_000;
    private static final Map<String, String> ACCESS_RULES = Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "allow.everyone.if.no.acl.found", "true");

    @TempDir
    private static Path directory;

    private static ReservedPorts ports;
    private static LocalCluster cluster;
    private static TestCluster nodes;

    @BeforeAll
    static void start() throws Exception {
        ports = ReservedPorts.forCluster(3);
        cluster = LocalCluster.create(directory.resolve("cluster"), 3, ports.first());
        nodes = TestCluster.in(cluster.directory(), 3);
        nodes.changeAll(ACCESS_RULES);
        nodes.startAll();
        succeed("topic create orders --partitions 3 --replication-factor 1");
        try (Producer<byte[], byte[]> producer = producer(Map.of())) {
            send(producer, record(0, 1, "anna", "first"));
            send(producer, record(1, 5, "anna", "latest"));
            send(producer, record(2, 3, "anna", "moved"));
            ProducerRecord<byte[], byte[]> traced = record(2, 2, "anna", "late");
            traced.headers().add("trace", "7f".getBytes(UTF_8));
            send(producer, traced);
            send(producer, record(0, 6, "bert", "gone"));
            send(producer, record(0, 4, "bert", null));
        }
    }

    @AfterAll
    static void stop() throws Exception {
        nodes.close();
        ports.close();
    }

    @Test
    void recordsAreFoundInAllPartitionsNewestFirst() {
        assertThat(values("anna")).isEqualTo("latest,late,moved,first,");
        assertThat(values("--header trace=7f")).isEqualTo("late,");
        assertThat(values("bert --header trace=7f")).isEmpty();
        assertThat(values("616e6e61 --key-format hex --since @" + (TIME + 2) + " --until @" + (TIME + 3)))
                .isEqualTo("late,moved,");

        Run page = succeed("find orders anna --limit 2 -f %s,");
        assertThat(page.out()).isEqualTo("latest,late,");
        assertThat(values("anna "
                        + page.err().substring(page.err().indexOf("--continue")).strip()))
                .isEqualTo("moved,first,");
        assertThat(run("find orders").exit()).isEqualTo(2);
    }

    @Test
    void getPrintsTheLatestValueOrSaysThatThereIsNone() {
        Run latest = succeed("get orders anna");
        assertThat(latest.out()).isEqualTo("latest\n");
        assertThat(latest.err()).contains("The key is in partitions 0, 1, 2");

        assertNoValue(run("get orders bert"), 1, "tombstone at 0:2");
        assertNoValue(run("get orders ann"), 1, "no record");
        assertNoValue(run("get missing anna"), 3, "there is no topic 'missing'");
    }

    @Test
    void aValueThatCannotBePrintedIsNotTakenForAMissingKey() {
        StringWriter broken = new StringWriter() {
            @Override
            public void flush() {
                if (getBuffer().length() > 0) {
                    getBuffer().setLength(0);
                    throw new UncheckedIOException(new IOException("No space left on device"));
                }
            }
        };

        Run run =
                Run.of(broken, new StringWriter(), "get", "orders", "anna", "--bootstrap-server", cluster.bootstrap());

        assertNoValue(run, 3, "No space left");
    }

    @Test
    void aTopicThatIsBeingRestoredIsNotSearched() {
        succeed("topic create restored --partitions 1 --config follows=restore:abc/restored");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertNoValue(run("get restored anna"), 3, "is being restored"));
    }

    @Test
    void onlyCommittedTransactionsAreFound() throws Exception {
        succeed("topic create payments --partitions 1");
        try (Producer<byte[], byte[]> producer = producer(Map.of("transactional.id", "payer"))) {
            producer.initTransactions();
            for (String value : List.of("aborted", "committed", "aborted", "open")) {
                producer.beginTransaction();
                send(producer, new ProducerRecord<>("payments", "p".getBytes(UTF_8), value.getBytes(UTF_8)));
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else if (value.equals("committed")) {
                    producer.commitTransaction();
                }
            }

            Run found = succeed("find payments p -f %s,");

            assertThat(found.out()).isEqualTo("committed,");
            assertThat(found.err()).contains("A transaction is open in partition 0");

            try (Producer<byte[], byte[]> plain = producer(Map.of())) {
                send(plain, new ProducerRecord<>("payments", "p".getBytes(UTF_8), "later".getBytes(UTF_8)));
            }
            assertNoValue(run("get payments p --timeout 2s"), 3, "a newer one may exist");
            producer.abortTransaction();
        }
    }

    @Test
    void aKeyIsEncodedWithEveryVersionOfItsSchema() throws Exception {
        succeed("topic create accounts --partitions 1");
        for (String type : List.of("int", "long")) {
            Path schema = Files.writeString(directory.resolve(type + ".avsc"), '"' + type + '"');
            Path lines = Files.writeString(directory.resolve("lines"), "4711:" + type + "\n12:other\n");
            succeed("produce accounts " + lines + " --key-separator : --key-schema " + schema);
        }

        assertThat(succeed("find accounts 4711 --decode -f %k=%s,").out()).isEqualTo("4711=long,4711=int,");
        assertThat(http("topic=accounts&key=4711&limit=1").body())
                .contains("\"keyJson\":\"4711\"", "\"value\":\"long\"", "\"reason\":\"limit\"", "\"continue\":\"0:1\"");
        assertThat(run("find accounts anna --key-format schema").err()).contains("no version of subject");
        assertNoValue(run("get accounts anna"), 1, "no version of subject");
    }

    @Test
    void aKeyWithoutQuotesIsAlsoAStringInAUnion() throws Exception {
        succeed("topic create either --partitions 1");
        Path schema = Files.writeString(directory.resolve("either.avsc"), "[\"string\", \"long\", \"boolean\"]");
        Path lines = Files.writeString(directory.resolve("either"), "\"4711\"=string\n4711=long\n\"true\"=word\n");
        succeed("produce either " + lines + " --key-separator = --key-schema " + schema);

        assertThat(succeed("find either 4711 -f %s,").out()).isEqualTo("long,string,");
        assertThat(succeed("find either {\"long\":4711} -f %s,").out()).isEqualTo("long,");
        assertThat(succeed("find either true -f %s,").out()).isEqualTo("word,");
    }

    @Test
    void aDecodedKeySelectsItsRecordsWhateverTheirMessageOrLayout() throws Exception {
        Path lines =
                Files.writeString(directory.resolve("keys"), "{\"id\":\"a,b\"}=compact\n{\"id\": \"a,b\"}=spaced\n");
        Path json = Files.writeString(directory.resolve("key.json"), "{\"type\":\"object\"}");
        Path proto = Files.writeString(
                directory.resolve("key.proto"),
                "syntax = \"proto3\"; message A { int32 n = 1; } message B { string id = 1; }");
        Map.of("json", json.toString(), "proto", proto + " --key-message B").forEach((topic, schema) -> {
            succeed("topic create " + topic + " --partitions 1");
            succeed("produce " + topic + " " + lines + " --key-separator = --key-schema " + schema);

            assertThat(succeed("find " + topic + " {\"id\":\t\"a,b\"} -f %s,").out())
                    .isEqualTo("spaced,compact,");
        });
    }

    @Test
    void aKeyWithTooManyEncodingsIsSearchedInEveryVersion() throws Exception {
        succeed("topic create wide --partitions 1");
        for (int messages : List.of(1_001, 1_002)) {
            Path line = Files.writeString(directory.resolve("wide"), "{\"id\":1}=" + messages + "\n");
            Path proto = Files.writeString(
                    directory.resolve("wide.proto"),
                    IntStream.range(0, messages)
                            .mapToObj(i -> "message M" + i + " { int32 id = 1; }")
                            .collect(Collectors.joining("\n", "syntax = \"proto3\";", "")));
            succeed("produce wide " + line + " --key-separator = --key-message M0 --key-schema " + proto);
        }

        assertThat(succeed("find wide {\"id\":1} -f %s,").out()).isEqualTo("1002,1001,");
        assertThat(succeed("get wide {\"id\":1}").err()).contains("more than 1000 encodings");
    }

    @Test
    void aKeyFromADumpSelectsItsRecords() throws Exception {
        succeed("topic create dumped --partitions 1");
        Path lines = Files.writeString(directory.resolve("dumped"), """
                {"key":"base64:AP8=","value":"binary"}
                {"key":"0x61","value":"text"}
                {"key":"a","value":"letter"}
                """);
        succeed("produce dumped --records " + lines);

        assertThat(succeed("find dumped 0x00ff -f %s").out()).isEqualTo("binary");
        assertThat(succeed("get dumped 0x00ff").err()).contains("matched as hexadecimal");
        assertThat(succeed("find dumped 0x61 -f %s").out()).isEqualTo("text");
        assertNoValue(run("get dumped 0x00ff --key-format text"), 1, "no record");
    }

    @Test
    void aSearchOfACopyHasAWarning() {
        succeed("topic create copy --partitions 1 --config follows=abc/copy");

        assertThat(run("get copy anna").err()).contains("is a read-only copy");
    }

    @Test
    void aValueIsFoundAsSoonAsItsCommitIsAcknowledged() throws Exception {
        succeed("topic create balances --partitions 1");
        try (Producer<byte[], byte[]> producer = producer(Map.of("transactional.id", "bank"))) {
            producer.initTransactions();
            for (int i = 0; i < 30; i++) {
                producer.beginTransaction();
                send(producer, new ProducerRecord<>("balances", "b".getBytes(UTF_8), ("v" + i).getBytes(UTF_8)));
                producer.commitTransaction();

                assertThat(http("topic=balances&key=b&keyFormat=text&limit=1").body())
                        .contains("\"v" + i + "\"");
            }
        }
    }

    @Test
    void httpGivesTheSameAnswer() throws Exception {
        assertThat(http("topic=orders&key=anna&header=trace%3D7f").body().lines())
                .satisfiesExactly(
                        record -> assertThat(record).contains("\"value\":\"late\"", "\"trace\":\"7f\""),
                        summary -> assertThat(summary).contains("\"complete\":true"));
        assertThat(http("topic=orders&key=anna&continue=7:1").statusCode()).isEqualTo(400);
        assertThat(http("topic=missing&key=anna").statusCode()).isEqualTo(404);
    }

    @Test
    void aSearchNeedsThePermissionToRead() {
        succeed("topic create secrets --partitions 1");
        succeed("acl add ANONYMOUS write topic:secrets");

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            assertNoValue(run("get secrets anna"), 3, "may not read topic 'secrets'");
            assertThat(http("topic=secrets&key=anna").statusCode()).isEqualTo(403);
        });
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void getPrintsNoValueWhenAPartitionIsNotSearched() {
        succeed("quota set client:barnabas-cli consume=1");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertNoValue(run("get orders anna --timeout 2s"), 3, "fetch quota"));
        succeed("quota unset client:barnabas-cli consume");

        nodes.stop(3);

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            Run partial = run("find orders anna");
            assertThat(partial.exit()).isEqualTo(3);
            assertThat(partial.out()).contains("anna");
            assertThat(partial.err()).contains("The search is incomplete in partition ", ":end");
        });
        assertNoValue(run("get orders anna"), 3, "a newer one may exist");
    }

    private static void assertNoValue(Run run, int exit, String reason) {
        assertThat(run.err()).contains(reason);
        assertThat(run.exit()).isEqualTo(exit);
        assertThat(run.out()).isEmpty();
    }

    private static ProducerRecord<byte[], byte[]> record(int partition, long time, String key, String value) {
        return new ProducerRecord<>(
                "orders", partition, TIME + time, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
    }

    private static Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        return new ClusterClient(cluster.bootstrap()).producer(settings);
    }

    private static void send(Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record)
            throws Exception {
        producer.send(record).get();
    }

    private static String values(String arguments) {
        return succeed("find orders " + arguments + " -f %s,").out();
    }

    private static Run succeed(String line) {
        Run run = run(line);
        assertThat(run.exit()).as(line + ": " + run.err()).isZero();
        return run;
    }

    private static Run run(String line) {
        return Run.of((line + " --bootstrap-server " + cluster.bootstrap()).split(" "));
    }

    private static HttpResponse<String> http(String query) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI uri = URI.create(cluster.console()).resolve("/api/v1/find?" + query);
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
