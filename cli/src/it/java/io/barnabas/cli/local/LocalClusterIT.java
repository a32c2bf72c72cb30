package io.barnabas.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.Run;
import io.barnabas.cli.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The life of a local cluster of three real processes, command by command; the methods follow one another. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cluster")
class LocalClusterIT extends ClusterCommands {

    private static final int LINES = 200;
    /** Of the first line. Old ones would go by retention when the test takes long. */
    private static final long FIRST_TIMESTAMP = System.currentTimeMillis();
    /** Of line 150. */
    private static final long LATE = FIRST_TIMESTAMP + 150;

    @AutoClose
    private static final ReservedPorts PORTS = ReservedPorts.forCluster(3);

    @TempDir
    private static Path scratch;

    private static Path directory;
    private static int port;

    @BeforeAll
    static void bootstrap() {
        directory = scratch.resolve("cluster");
        port = PORTS.first();

        // As a process of its own, which the nodes must outlive.
        Run run = new Shell(scratch).run(startLine());

        // On a busy machine it has told what it waits for.
        assertThat(run.exit()).as(run.err()).isZero();
        bootstrap = "127.0.0.1:" + port + ",127.0.0.1:" + (port + 1) + ",127.0.0.1:" + (port + 2);
        assertThat(run.out()).contains("3 nodes serve", bootstrap, "barnabas quorum stop --dir");
    }

    private static String[] startLine() {
        return new String[] {
            "quorum", "bootstrap", "--local", "3", "--dir", directory.toString(), "--port", Integer.toString(port)
        };
    }

    private static Run start() {
        return Run.of(startLine());
    }

    /** Whatever failed, no node outlives the test. */
    @AfterAll
    static void killAll() {
        LocalCluster.find(directory).ifPresent(cluster -> cluster.nodes().forEach(LocalNode::kill));
    }

    @Test
    @Order(1)
    void eachNodeHasItsDirectory() {
        for (int id = 1; id <= 3; id++) {
            Path home = directory.resolve("node-" + id);
            assertThat(home.resolve("node.properties")).isRegularFile();
            assertThat(home.resolve("node.pid")).isRegularFile();
            assertThat(home.resolve("node.log")).isRegularFile();
            assertThat(home.resolve("data/meta.properties")).isRegularFile();
        }
    }

    @Test
    @Order(2)
    void aRunningClusterIsNotStartedTwice() {
        Run again = start();

        assertThat(again.exit()).isEqualTo(1);
        assertThat(again.err().lines()).singleElement().asString().contains("is already running", bootstrap);
    }

    @Test
    @Order(3)
    void nodesAndQuorumAreShown() throws Exception {
        JsonNode nodes = json("node list");
        assertThat(nodes)
                .hasSize(3)
                .allSatisfy(node -> assertThat(node.get("state").asText()).isEqualTo("live"));
        assertThat(nodes.get(2).get("port").asInt()).isEqualTo(port + 2);
        assertThat(nodes.get(0).get("replicas").asInt()).isZero();

        JsonNode quorum = json("quorum status");
        assertThat(quorum.get("members")).hasSize(3);
        assertThat(quorum.get("leader").asInt()).isBetween(1, 3);

        assertThat(succeed("node describe 2")).contains("127.0.0.1:" + (port + 1), "node.id");
        assertThat(barnabas("", "node describe 9").exit()).isEqualTo(1);
    }

    @Test
    @Order(4)
    void topicsAreMadeShownAndGrown() throws Exception {
        succeed("topic create orders --partitions 2 --replication-factor 3 --config max.message.bytes=500000");
        Run twice = barnabas("", "topic create orders --partitions 2");
        assertThat(twice.exit()).isEqualTo(1);
        assertThat(twice.err().lines()).singleElement().asString().contains("orders");

        assertThat(json("topic list").get(0).get("name").asText()).isEqualTo("orders");
        JsonNode topic = json("topic describe orders");
        assertThat(topic.get("configs").get("max.message.bytes").asText()).isEqualTo("500000");
        assertThat(topic.get("partitions")).hasSize(2);
        assertThat(topic.get("partitions").get(0).get("replicas")).hasSize(3);
        JsonNode nodes = json("node list");
        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.get("replicas").asInt()).isEqualTo(2));
        int led = 0;
        for (JsonNode node : nodes) {
            led += node.get("leads").asInt();
        }
        assertThat(led).isEqualTo(2);

        succeed("topic create growing --partitions 1 --replication-factor 3");
        succeed("topic add-partitions growing --total 3");
        assertThat(json("topic describe growing").get("partitions")).hasSize(3);
        succeed("topic delete growing");
        assertThat(json("topic list")).hasSize(1);
    }

    @Test
    @Order(5)
    void producedLinesAreTailedBackInOrder() throws Exception {
        String lines = String.join(
                "\n",
                IntStream.range(0, LINES)
                        .mapToObj(i ->
                                "{\"k\":\"key-" + i % 7 + "\",\"t\":" + (FIRST_TIMESTAMP + i) + ",\"n\":" + i + "}")
                        .toList());
        Run produced = barnabas(lines, "produce orders - --key-field k --timestamp-field t --compression zstd");
        assertThat(produced.err()).isEmpty();
        assertThat(produced.out()).startsWith(LINES + " records acknowledged, 0 failed");

        Path file = Files.writeString(scratch.resolve("lines.txt"), "from a file\n");
        succeed("topic create files --partitions 1 --replication-factor 3");
        assertThat(succeed("produce files " + file))
                .as("no progress bar in a pipe")
                .startsWith("1 record acknowledged");
        assertThat(barnabas("k=v\n", "produce files --format %k=%v\\n").exit()).isZero();
        assertThat(records("partition tail files --from 1 --no-follow"))
                .singleElement()
                .satisfies(record -> assertThat(record.get("key").asText()).isEqualTo("k"));
        assertThat(succeed("produce fils")).startsWith("0 records");
        assertThat(succeed("topic list"))
                .as("an empty input makes no topic of a misspelt name")
                .doesNotContain("fils");
        succeed("topic delete files");

        List<JsonNode> all = records("partition tail orders --from beginning --no-follow");
        assertThat(all).hasSize(LINES);
        for (int key = 0; key < 7; key++) {
            String wanted = "key-" + key;
            assertThat(all.stream()
                            .filter(record -> record.get("key").asText().equals(wanted))
                            .map(record -> record.get("timestamp").asLong())
                            .toList())
                    .as(wanted)
                    .isNotEmpty()
                    .isSorted()
                    .doesNotHaveDuplicates();
        }
        List<JsonNode> late = records("partition tail orders --from @" + LATE + " --no-follow");
        assertThat(late)
                .hasSize(LINES - 150)
                .allSatisfy(
                        record -> assertThat(record.get("timestamp").asLong()).isGreaterThanOrEqualTo(LATE));
        assertThat(records("partition tail orders:0 --from 3 --max 2"))
                .extracting(record -> record.get("offset").asLong())
                .containsExactly(3L, 4L);
    }

    @Test
    @Order(6)
    void wrongInputFailsInOneLineAndStoresNothing() {
        Run noKey = barnabas("no key here", "produce orders --key-separator :");
        assertThat(noKey.exit()).isEqualTo(1);
        assertThat(noKey.err().lines()).singleElement().asString().contains("no key separator");

        Run missing = barnabas("", "produce orders missing.jsonl");
        assertThat(missing.exit()).isEqualTo(1);
        assertThat(missing.err().lines()).singleElement().asString().contains("missing.jsonl");

        Run beyond = barnabas("", "partition tail orders:0 --from 99999 --no-follow --max 1");
        assertThat(beyond.err().lines()).hasSizeLessThanOrEqualTo(1);

        Run unknown = barnabas("", "partition tail oders --from beginning --no-follow");
        assertThat(unknown.exit()).isEqualTo(1);
        assertThat(unknown.err().lines()).singleElement().asString().contains("oders");
        assertThat(succeed("topic list")).as("a misspelt tail creates no topic").doesNotContain("oders");
    }

    /** What the next program of a pipeline has not read is neither accepted nor committed. */
    @Test
    @Order(7)
    void recordsThatHeadDoesNotShowStayInTheQueue() throws Exception {
        succeed("topic create jobs --partitions 1 --replication-factor 3");
        String jobs = IntStream.range(0, 2_000).mapToObj(i -> "job " + i + "\n").collect(Collectors.joining());
        assertThat(barnabas(jobs, "produce jobs").exit()).isZero();
        succeed("config set group:workers share.auto.offset.reset=earliest");

        assertThat(piped("take jobs --group workers --format '%v\\n' | head -n 3"))
                .isEqualTo("job 0\njob 1\njob 2\n");
        assertThat(piped("take jobs --group workers --format '%v\\n' --max 1")).isEqualTo("job 3\n");
        assertThat(piped("consume jobs --group pipeline --format '%v\\n' | head -n 3"))
                .isEqualTo("job 0\njob 1\njob 2\n");
        assertThat(committed("pipeline")).containsExactly(3L);
        assertThat(piped("tail jobs --from beginning --format '%v\\n' | head -n 1"))
                .isEqualTo("job 0\n");
        assertThat(piped("topic list > /dev/full; echo $?")).isEqualTo("1\n");
        succeed("group delete pipeline");
        succeed("topic delete jobs");
    }

    private static String piped(String line) throws Exception {
        String program = Shell.home().resolve("bin").resolve("barnabas").toString();
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", "'" + program + "' " + line)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("BARNABAS_BOOTSTRAP", bootstrap);
        Process process = builder.start();
        try {
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).as(line).isTrue();
            return out;
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Order(7)
    void partitionsShowEachReplica() {
        await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> {
            JsonNode replicas = json("partition describe orders:1");
            assertThat(replicas).hasSize(3);
            assertThat(replicas)
                    .extracting(replica -> replica.get("lag").asText())
                    .containsOnly("0");
            assertThat(replicas)
                    .filteredOn(replica -> replica.get("role").asText().equals("leader"))
                    .hasSize(1);
            assertThat(replicas.get(0).get("end").asLong()).isPositive();
            assertThat(replicas.get(0).get("bytes").asLong()).isPositive();
        });
    }

    @Test
    @Order(7)
    void aGroupReadsIsShownMovedAndDeleted() throws Exception {
        assertThat(records("consume orders --group readers --max 30 --idle-end 60s"))
                .hasSize(30);
        assertThat(json("group list"))
                .filteredOn(group -> group.get("group").asText().equals("readers"))
                .singleElement()
                .satisfies(group -> assertThat(group.get("state").asText()).isEqualTo("Empty"));
        assertThat(json("group describe readers").get("members")).isEmpty();

        JsonNode behind = json("group lag readers --now");
        assertThat(IntStream.range(0, behind.size())
                        .mapToLong(i -> behind.get(i).get("committed").asLong())
                        .sum())
                .isEqualTo(30);
        succeed("group reset-offsets readers --topic orders --to-latest --dry-run");
        assertThat(json("group lag readers --now")).isEqualTo(behind);
        succeed("group reset-offsets readers --topic orders --to-latest");
        assertThat(json("group lag readers"))
                .hasSize(2)
                .allSatisfy(partition ->
                        assertThat(partition.get("verdict").asText()).isEqualTo("ok"));
        succeed("group reset-offsets readers --to-datetime @" + LATE);
        assertThat(records("consume orders --group readers --protocol consumer --max " + (LINES - 150)))
                .allSatisfy(
                        record -> assertThat(record.get("timestamp").asLong()).isGreaterThanOrEqualTo(LATE));

        succeed("group delete readers");
        assertThat(succeed("group list")).doesNotContain("readers");
        Run gone = barnabas("", "group describe readers");
        assertThat(gone.exit()).isEqualTo(1);
        assertThat(gone.err().lines()).singleElement().asString().contains("readers", "group list");
    }

    @Test
    @Order(7)
    void aGroupTakesOverWhereAnotherIsOrWas() throws Exception {
        succeed("group reset-offsets first --topic orders --to-offset 7");
        Path saved = Files.writeString(scratch.resolve("first.json"), succeed("group lag first --now --output json"));

        succeed("group reset-offsets second --to-group first");
        assertThat(committed("second")).containsOnly(7L);
        succeed("group reset-offsets second --to-latest");
        succeed("group reset-offsets second --to-file " + saved);
        assertThat(committed("second")).containsOnly(7L);
        Files.writeString(saved, "orders,0,5\n");
        succeed("group reset-offsets second --to-file " + saved);
        assertThat(committed("second")).contains(5L, 7L);

        succeed("group delete second --topic orders:0");
        assertThat(committed("second")).containsOnly(7L);
        succeed("group delete first second");
    }

    private List<Long> committed(String group) throws Exception {
        JsonNode rows = json("group lag " + group + " --now");
        return IntStream.range(0, rows.size())
                .mapToObj(i -> rows.get(i).get("committed").asLong())
                .toList();
    }

    @Test
    @Order(7)
    void theOldestRecordsAreTrimmed() throws Exception {
        succeed("topic create trimmed --partitions 1 --replication-factor 3");
        assertThat(barnabas("a\nb\nc\n", "produce trimmed").exit()).isZero();

        succeed("partition trim trimmed --before end --dry-run");
        assertThat(records("tail trimmed --from beginning --no-follow")).hasSize(3);
        Run slip = barnabas("", "partition trim trimmed:0 --before 20261121");
        assertThat(slip.exit()).isEqualTo(1);
        assertThat(slip.err()).contains("trimmed:0 ends at offset 3", "nothing was deleted");
        assertThat(json("partition trim trimmed:0 --before 2")
                        .get(0)
                        .get("deleted")
                        .asLong())
                .isEqualTo(2);
        assertThat(records("tail trimmed --from beginning --no-follow"))
                .singleElement()
                .satisfies(left -> assertThat(left.get("value").asText()).isEqualTo("c"));
        assertThat(barnabas("", "partition trim trimmed:1 --before end").err()).contains("has partitions 0 to 0");
        succeed("topic delete trimmed");
    }

    @Test
    @Order(7)
    void aBundleTellsOfTheClusterAndHidesPasswords() throws Exception {
        Path home = Files.createDirectories(scratch.resolve("elsewhere"));
        Files.writeString(
                home.resolve("node.properties"), "ssl.key.password=hunter2\nssl.keystore.key=hunter3\nnode.id=4\n");
        Files.writeString(home.resolve("node.log"), "it began\n");
        Path bundle = scratch.resolve("trouble.zip");

        succeed("bundle " + bundle + " --dir " + home);

        try (ZipFile archive = new ZipFile(bundle.toFile())) {
            assertThat(text(archive, "status.txt")).contains("All is well", "(exit code 0)");
            assertThat(text(archive, "node-describe-1-all.txt")).contains("(exit code 0)");
            assertThat(text(archive, "balance.txt")).contains("voter", "(exit code 0)");
            assertThat(text(archive, "balance-history.txt")).contains("(exit code 0)");
            assertThat(text(archive, "elsewhere/node.log")).isEqualTo("it began\n");
            assertThat(text(archive, "elsewhere/node.properties"))
                    .contains("node.id=4", "ssl.key.password=(hidden)")
                    .doesNotContain("hunter");
        }
    }

    private static String text(ZipFile archive, String name) throws IOException {
        return new String(archive.getInputStream(archive.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    @Order(7)
    void anOpenTransactionIsFoundAndAborted() throws Exception {
        succeed("topic create paid --partitions 1 --replication-factor 3");
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "transactional.id", "payer");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("paid", "a sum"));
            producer.flush();

            assertThat(json("transaction list --open"))
                    .extracting(
                            transaction -> transaction.get("transactionalId").asText())
                    .containsExactly("payer");
            assertThat(json("transaction list --open-for 1h")).isEmpty();
            JsonNode described = json("transaction describe payer");
            assertThat(described.get("partitions").asText()).isEqualTo("paid:0");
            assertThat(json("transaction hanging")).singleElement().satisfies(hanging -> {
                assertThat(hanging.get("partition").asText()).isEqualTo("paid:0");
                assertThat(hanging.get("heldBack").asLong()).isEqualTo(1);
                assertThat(hanging.get("transactionalId").asText()).isEqualTo("payer");
                assertThat(hanging.get("endsBy").asText()).contains("its timeout at");
            });
            assertThat(json("partition describe paid:0").get(0).get("stable").asLong())
                    .isZero();

            succeed("transaction abort payer");
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
        }
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(json("transaction hanging")).isEmpty());
        assertThat(json("transaction describe payer").get("openSince").isNull()).isTrue();
        Run unknown = barnabas("", "transaction abort payee");
        assertThat(unknown.exit()).isEqualTo(1);
        assertThat(unknown.err().lines()).singleElement().asString().contains("payee");
        succeed("topic delete paid");
    }

    @Test
    @Order(8)
    void settingsAreSetShownAndUnset() throws Exception {
        assertThat(succeed("topic alter orders --config retention.ms=3600000 --unset max.message.bytes"))
                .contains("retention.ms=3600000", "max.message.bytes is no longer set");
        assertThat(json("config describe topic:orders"))
                .filteredOn(setting -> setting.get("source").asText().equals("topic"))
                .extracting(setting ->
                        setting.get("key").asText() + "=" + setting.get("value").asText())
                .containsExactly("retention.ms=3600000");
        succeed("config set topic:orders segment.ms=7200000 retention.ms=1800000");
        succeed("config unset topic:orders retention.ms");
        assertThat(succeed("config describe topic:orders"))
                .contains("segment.ms")
                .doesNotContain("retention.ms");
        succeed("config unset topic:orders segment.ms");

        Run wrong = barnabas("", "config set topic:orders retention.ms=soon");
        assertThat(wrong.exit()).isEqualTo(1);
        assertThat(wrong.err().lines()).singleElement().asString().contains("retention.ms");
        Run started = barnabas("", "config set node:1 num.partitions=3");
        assertThat(started.exit()).isEqualTo(1);
        assertThat(started.err().lines()).singleElement().asString().contains("restart");
        assertThat(barnabas("", "config describe node:9").err()).contains("there is no node 9");
        assertThat(succeed("config describe node:2 --all")).contains("num.partitions", "node.properties");
        assertThat(barnabas("", "config set orders retention.ms=1").exit()).isEqualTo(2);
        assertThat(barnabas("", "topic alter orders").exit()).isEqualTo(2);
    }

    @Test
    @Order(9)
    void theQuorumsLeadAndVotesMove() throws Exception {
        for (int node = 1; node <= 3; node++) {
            succeed("quorum transfer " + node);
            assertThat(json("quorum status").get("leader").asInt()).isEqualTo(node);
        }
        assertThat(succeed("quorum remove-voter 3 --dry-run")).contains("voters [1, 2]", "nothing was changed");
        succeed("quorum remove-voter 3");
        Run again = barnabas("", "quorum transfer 3");
        assertThat(again.exit()).isEqualTo(1);
        assertThat(again.err().lines()).singleElement().asString().contains("is not a voter");
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(json("quorum status").get("members"))
                        .filteredOn(member -> member.get("role").asText().equals("listener"))
                        .extracting(member -> member.get("node").asInt())
                        .containsExactly(3));
        succeed("quorum add-voter 3");
        assertThat(barnabas("", "quorum add-voter 3").exit()).isEqualTo(1);
        assertThat(barnabas("", "quorum add-voter 9").exit()).isEqualTo(1);
    }

    @Test
    @Order(10)
    void aDrainedNodeLeadsNothingUntilItMayAgain() throws Exception {
        assertThat(succeed("node drain 2"))
                .contains("node 2 is drained: it leads no partition that another node could lead");
        assertThat(json("topic describe orders").get("partitions"))
                .extracting(partition -> partition.get("leader").asInt())
                .isNotEmpty()
                .doesNotContain(2);
        assertThat(succeed("node drain 2 --undo")).contains("node 2 can lead partitions again");
        Run unknown = barnabas("", "node drain 9");
        assertThat(unknown.exit()).isEqualTo(1);
        assertThat(unknown.err().lines()).singleElement().asString().contains("there is no node 9");
    }

    @Test
    @Order(11)
    void aKilledLeaderStopsNeitherProducingNorTailing() throws Exception {
        int leader = json("topic describe orders")
                .get("partitions")
                .get(0)
                .get("leader")
                .asInt();
        succeed("topic create unmoved --partitions 1 --replication-factor 1");
        succeed("partition move unmoved --to " + (leader % 3 + 1));
        LocalCluster.find(directory).orElseThrow().node(leader).kill();

        Run produced = barnabas("a:after\nb:after\nc:after\n", "produce orders --key-separator :");
        assertThat(produced.err()).isEmpty();
        assertThat(produced.out()).startsWith("3 records acknowledged, 0 failed");
        assertThat(records("partition tail orders --from beginning --no-follow"))
                .hasSize(LINES + 3);

        // Kafka's own client would ask the node that is gone.
        assertThat(succeed("node drain " + leader + " --no-wait")).contains("is transferring leadership");
        assertThat(succeed("node drain " + leader + " --undo")).contains("can lead partitions again");

        aCancelledMoveIsNoSuccess(leader);
    }

    private static void aCancelledMoveIsNoSuccess(int stoppedNode) throws Exception {
        CompletableFuture<Run> move =
                CompletableFuture.supplyAsync(() -> barnabas("", "partition move unmoved --to " + stoppedNode));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> barnabas("", "partition move unmoved --cancel").exit() == 0);

        Run cancelled = move.get(1, TimeUnit.MINUTES);
        assertThat(cancelled.err()).contains("unmoved:0", "another request has cancelled");
        assertThat(cancelled.exit()).isEqualTo(1);
        succeed("topic delete unmoved");
    }

    @Test
    @Order(12)
    void aClusterWithoutAMajorityNamesTheNodesToStart() {
        LocalCluster.find(directory).orElseThrow().nodes().stream()
                .filter(node -> node.process().isPresent())
                .findFirst()
                .orElseThrow()
                .kill();

        long begun = System.nanoTime();
        Run status = barnabas("", "status");

        assertThat(status.exit()).isEqualTo(1);
        assertThat(status.out().lines())
                .singleElement()
                .asString()
                .startsWith("Cannot connect to node ")
                .containsPattern("node \\d at 127.0.0.1:\\d+, node \\d at")
                .contains("majority");
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(15));
        assertThat(barnabas("", "node list").err()).startsWith("cannot connect to node ");
    }

    @Test
    @Order(13)
    void stopAndStartKeepEverything() throws Exception {
        Run stop = Run.of("quorum", "stop", "--dir", directory.toString());
        assertThat(stop.err()).isEmpty();
        assertThat(stop.out().lines())
                .hasSize(3)
                .filteredOn(line -> line.endsWith("stopped"))
                .hasSize(1);
        assertThat(LocalCluster.find(directory).orElseThrow().nodes())
                .allSatisfy(node -> assertThat(node.process()).isEmpty());

        Run again = start();
        assertThat(again.exit()).as(again.err()).isZero();
        assertThat(records("partition tail orders --from beginning --no-follow"))
                .hasSize(LINES + 3);
        assertThat(Files.readString(directory.resolve("node-1/node.log"))).doesNotContain("Exception in thread");
    }

    @Test
    @Order(14)
    void aPartitionWithTwoDamagedReplicasIsBroughtBackFromTheThird() throws Exception {
        succeed("topic create precious --partitions 1 --replication-factor 3");
        assertThat(barnabas("a\nb\nc\n", "produce precious").out()).startsWith("3 records acknowledged, 0 failed");
        Run.of("quorum", "stop", "--dir", directory.toString());
        Path precious = partitionOf("precious");
        for (int node = 1; node <= 2; node++) {
            Files.delete(directory
                    .resolve("node-" + node + "/data/partitions")
                    .resolve(precious)
                    .resolve("log/00000000000000000000.log"));
        }
        assertThat(start().exit()).isZero();

        Run damaged = barnabas("", "partition recover precious:0 --node 1 --yes");
        assertThat(damaged.exit()).isEqualTo(1);
        assertThat(damaged.err().lines()).singleElement().asString().contains("node 1 has failed");
        assertThat(succeed("partition recover precious:0 --node 3 --yes"))
                .contains("node 2: failed:", "node 3: ends at offset 3", "LOST", "precious:0 is led by node 3");
        assertThat(records("partition tail precious --from beginning --no-follow"))
                .hasSize(3);
        assertThat(barnabas("", "partition recover precious:0 --node 3 --yes").err())
                .contains("does not need recovery");
        succeed("partition move precious:0 --to 1,2,3");
        assertThat(json("partition describe precious:0")).hasSize(3);
    }

    /** The name of the directory of a topic's only partition. */
    private static Path partitionOf(String topic) throws IOException {
        try (Stream<Path> partitions = Files.list(directory.resolve("node-1/data/partitions"))) {
            for (Path partition : partitions.toList()) {
                if (Files.readAllLines(partition.resolve("partition.properties"))
                        .contains("topic=" + topic)) {
                    return partition.getFileName();
                }
            }
        }
        throw new IOException("node 1 has no files of " + topic);
    }
}
