package io.barnabas.cli.top;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.Run;
import io.barnabas.cli.local.NodeProgram;
import io.barnabas.seeds.LiveFiles;
import io.barnabas.testkit.BarnabasCluster;
import io.barnabas.testkit.ClusterExtension;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The output of commands, pages and metrics for a store in a directory, which is set up, paused, moved away and put back. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cluster")
class RemoteStorageCommandsTest {

    private static final int RECORDS = 2_500;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String UNMOUNTED = "is it mounted?";

    @RegisterExtension
    static final ClusterExtension CLUSTER =
            new ClusterExtension(BarnabasCluster.builder().fallbackCommand(NodeProgram.fromClassPath()));

    @TempDir
    static Path directory;

    @Test
    @Order(1)
    void aClusterWithoutAStoreShowsNothingOfIt() throws Exception {
        succeed("topic create orders --partitions 2 --config segment.bytes=1MB");
        String lines = IntStream.range(0, RECORDS)
                .mapToObj(i -> i + "-" + "x".repeat(1_000) + "\n")
                .collect(Collectors.joining());
        for (int partition = 0; partition < 2; partition++) {
            assertThat(Run.with(lines, words("produce orders --compression none --partition " + partition))
                            .exit())
                    .isZero();
        }

        assertThat(succeed("status")).hasLineCount(1);
        assertThat(json(succeed("status --output json"))).isEqualTo(json(get("/api/v1/health")));
        assertThat(succeed("partition describe orders")).hasLineCount(3);
        assertThat(succeed("partition describe orders --output json")).doesNotContain("remote");
        assertThat(get("/metrics")).doesNotContain("barnabas_storage");
        assertThat(json(get("/api/v1/storage")).get("url").isNull()).isTrue();
    }

    @Test
    @Order(2)
    void sizesAndRequestsAreShown() throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        succeed("config set nodes storage.backup.interval.ms=1s storage.url=" + store.toUri());
        succeed("config set topic:orders remote.storage.enable=true local.retention.bytes=1KB");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(describe()).hasSize(2).allSatisfy(row -> {
                    assertThat(row.at("/remote/remoteEnd").asLong()).isEqualTo(RECORDS);
                    assertThat(row.at("/remote/localStart").asLong()).isGreaterThan(RECORDS / 2);
                    assertThat(row.at("/remote/pendingBytes").asLong()).isZero();
                }));

        JsonNode first = describe().get(0);
        assertThat(first.get("start").asLong()).isZero();
        assertThat(first.at("/remote/remoteBytes").asLong()).isGreaterThan(RECORDS * 1_000L);
        assertThat(first.at("/remote/localBytes").asLong()).isLessThan(RECORDS * 500L);
        assertThat(succeed("partition describe orders:1")).containsSubsequence("leader", "REMOTE END", "2500");
        assertThat(succeed("status"))
                .hasLineCount(2)
                .contains("All is well", "2 partitions, 4.9 MB uploaded", "no upload lag")
                .doesNotContain(" 0 PUT");
        assertThat(json(get("/api/v1/storage?topic=orders")).at("/partitions/0/remoteBytes"))
                .isEqualTo(first.at("/remote/remoteBytes"));

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(succeed("status")).contains("metadata backed up"));
        String metrics = get("/metrics");
        assertThat(metrics).contains("barnabas_storage_partition_end_offset{partition=\"1\",topic=\"orders\"} 2500.0");
        assertThat(names(Files.readString(Path.of("../docs/reference/metrics.md"))))
                .containsAll(names(metrics));
        for (String file : List.of("dashboard.json", "alerts.yml")) {
            assertThat(names(Files.readString(Path.of("../conf/monitoring", file))))
                    .isSubsetOf(names(metrics));
        }
    }

    @Test
    @Order(3)
    void aPauseIsOnlyNoted() {
        succeed("config set topic:orders remote.log.copy.disable=true");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(succeed("status"))
                        .contains("All is well", "config unset topic:orders remote.log.copy.disable"));
        succeed("config unset topic:orders remote.log.copy.disable");
    }

    @Test
    @Order(4)
    void aSearchWaitsForOldRecordsAndSaysWhy() throws Exception {
        move("store", "away");
        StringWriter err = new StringWriter();
        Future<String> search = inBackground("partition tail orders:0 --from 7 --max 1 --no-follow --format %o", err);
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(err.toString()).contains("orders:0 waits for the remote storage", UNMOUNTED));

        assertThat(run("status").out()).contains("Reads of old records are delayed for orders:0", UNMOUNTED);
        assertThat(get("/api/v1/records?topic=orders&partition=0&from=oldest")).contains(UNMOUNTED);
        move("away", "store");
        assertThat(search.get().strip()).isEqualTo("7");
    }

    @Test
    @Order(5)
    void aNewLeaderWithoutItsManifestNamesTheCauseAndGuessesNothing() throws Exception {
        CLUSTER.cluster().kill(1);
        move("store", "away");
        CLUSTER.cluster().start();
        StringWriter tailErr = new StringWriter();
        StringWriter consumeErr = new StringWriter();
        Future<String> tail = inBackground("partition tail orders:1 --from beginning --max 1 --format %o", tailErr);
        Future<String> consume =
                inBackground("consume orders --group audit --protocol consumer --max 1 --format %o", consumeErr);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(run("status").out())
                        .containsOnlyOnce("Remote storage is failing for orders:0 and 1 more partition")
                        .contains(UNMOUNTED, "2 manifests not read yet", "The metadata backup is failing"));

        assertThat(run("status").exit()).isOne();
        assertThat(describe()).allSatisfy(row -> {
            assertThat(row.get("start").asText()).isEqualTo("unknown");
            assertThat(row.get("end").asLong()).isEqualTo(RECORDS);
            assertThat(row.at("/remote/remoteBytes").isNull()).isTrue();
            assertThat(row.at("/remote/trouble").asText()).contains(UNMOUNTED);
        });
        assertThat(get("/metrics"))
                .contains("barnabas_storage_troubled_partitions{cause=\"store_failure\"} 2.0")
                .doesNotContain("kafka_topic_partition_oldest_offset{", "remotelogsizebytes{");
        assertThat(get("/api/v1/records?topic=orders&limit=1"))
                .contains("2499-x")
                .doesNotContain("unread");
        assertThat(run("partition trim orders --before 5").err()).contains("waits for the remote storage", UNMOUNTED);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(List.of(tailErr.toString(), consumeErr.toString()))
                        .allSatisfy(err -> assertThat(err).contains("waits for the remote storage", UNMOUNTED)));

        move("away", "store");
        assertThat(List.of(tail.get().strip(), consume.get().strip())).containsOnly("0");
        await().atMost(TIMEOUT).untilAsserted(() -> succeed("status"));
    }

    @Test
    @Order(6)
    void theAdviceForALostObjectGivesUpOnlyTheRecordsBeforeItsEnd() throws Exception {
        CLUSTER.cluster().kill(1);
        for (Path first : LiveFiles.in(directory.resolve("store")).stream()
                .filter(file -> file.toString().matches(".*/orders/[^/]+/1/0+-.*\\.segment"))
                .toList()) {
            Files.delete(first);
        }
        CLUSTER.cluster().start();
        Pattern advice = Pattern.compile(
                "offsets 0 to (\\d+) are missing.*'barnabas (partition trim [^']+) --bootstrap-server ");
        Matcher printed =
                await().atMost(TIMEOUT).until(() -> advice.matcher(run("status").out()), Matcher::find);

        succeed(printed.group(2));

        await().atMost(TIMEOUT).untilAsserted(() -> succeed("status"));
        assertThat(succeed("partition tail orders:1 --from beginning --no-follow --format %o\\n"))
                .hasLineCount(RECORDS - Integer.parseInt(printed.group(1)) - 1);
    }

    @Test
    @Order(7)
    void aNewBackupBeginsAfterTheStoreIsGoneForGood() throws Exception {
        move("store", "gone");
        String moving =
                "config set nodes storage.url=" + directory.resolve("next").toUri();
        assertThat(run(moving).err()).contains("if the old location is permanently lost");

        succeed("config set topic:orders remote.storage.enable=false remote.log.delete.on.disable=true");
        succeed(moving);
        succeed("config set topic:orders remote.storage.enable=true");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(describe())
                        .hasSize(2)
                        .allSatisfy(row ->
                                assertThat(row.at("/remote/remoteEnd").asLong()).isEqualTo(RECORDS)));
        await().atMost(TIMEOUT).untilAsserted(() -> succeed("status"));
    }

    private static void move(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to));
    }

    private static String[] words(String line) {
        return (line + " --bootstrap-server " + CLUSTER.cluster().bootstrapServers()).split(" ");
    }

    private static Run run(String line) {
        return Run.of(words(line));
    }

    private static String succeed(String line) {
        Run run = run(line);
        assertThat(run.exit()).as("%s", run).isZero();
        return run.out();
    }

    /** Starts a command that must succeed, and whose standard error can be read while it runs. The result is its output. */
    private static Future<String> inBackground(String line, StringWriter err) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Run run = Run.of(err, words(line));
                    assertThat(run.exit()).as("%s", run).isZero();
                    return run.out();
                },
                task -> Thread.ofPlatform().daemon().start(task));
    }

    private static JsonNode describe() throws IOException {
        return json(succeed("partition describe orders --output json"));
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text);
    }

    /** Asks the console of the first node, whose port is two below that of clients. */
    private static String get(String path) throws IOException, InterruptedException {
        URI node = URI.create("http://" + CLUSTER.cluster().bootstrapServers());
        URI page = URI.create("http://" + node.getHost() + ":" + (node.getPort() - 2) + path);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    private static Set<String> names(String text) {
        return Pattern.compile("barnabas_storage_\\w+|kafka_\\w+_remote\\w+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }
}
