package io.barnabas.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.cli.Shell;
import io.barnabas.cli.bench.compare.BarnabasSystem;
import io.barnabas.cli.bench.compare.CompareRun;
import io.barnabas.cli.bench.compare.ComparedSystem;
import io.barnabas.cli.bench.compare.FloorSystem;
import io.barnabas.cli.bench.compare.Hosts;
import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.net.node.TestCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each measurement, tiny, on a cluster of three real nodes. */
@Tag("long")
class BenchIT {

    @AutoClose
    private static final ReservedPorts PORTS = ReservedPorts.forCluster(3);

    @AutoClose
    private static final ReservedPorts COMPARED_PORTS = ReservedPorts.forCluster(3);

    @TempDir
    private static Path scratch;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = LocalCluster.create(scratch.resolve("cluster"), 3, PORTS.first());
        TestCluster.in(cluster.directory(), 3).changeAll(ClusterFixture.QUICK_GROUPS);
        cluster.start(new ProgressWait(ProgressWait.USUAL, System.err::println));
    }

    @AfterAll
    static void killAll() {
        cluster.nodes().forEach(LocalNode::kill);
    }

    private static String pids() {
        return cluster.nodes().stream()
                .map(node -> Long.toString(node.process().orElseThrow().handle().pid()))
                .collect(Collectors.joining(","));
    }

    /** Runs a measurement here, which is quicker than a process each; the figures by name and unit. */
    private static Map<String, Double> bench(String... arguments) throws IOException {
        Path json = scratch.resolve("figures.json");
        Path html = scratch.resolve("page.html");
        List<String> line = new ArrayList<>(List.of("bench"));
        line.addAll(List.of(arguments));
        line.addAll(List.of("--bootstrap-server", cluster.bootstrap(), "--json", json.toString()));
        line.addAll(List.of("--html", html.toString()));

        Run run = Run.of(line.toArray(String[]::new));

        assertThat(run.err()).isEmpty();
        assertThat(run.exit()).isZero();
        JsonNode tree = new ObjectMapper().readTree(json.toFile());
        assertThat(run.out()).contains(tree.get("figures").get(0).get("name").asText());
        assertThat(html).content().contains("<table>", "bench: " + arguments[0]);
        return tree.get("figures")
                .valueStream()
                .collect(Collectors.toMap(
                        figure -> figure.get("name").asText() + " "
                                + figure.get("unit").asText(),
                        figure -> figure.get("value").asDouble()));
    }

    @Test
    void produceTellsThroughputLatencyAndWhatTheNodesUsed() throws Exception {
        Map<String, Double> figures = bench(
                "produce",
                "--records",
                "2001",
                "--producers",
                "2",
                "--warm-up",
                "0",
                "--partitions",
                "2",
                "--pids",
                pids());

        assertThat(figures.get("throughput MB/s") * 1e6 * figures.get("time s")).isBetween(2_000_900.0, 2_001_100.0);
        assertThat(figures.get("acknowledgement p50 ms")).isBetween(0.001, figures.get("acknowledgement max ms"));
        assertThat(figures.get("threads of the nodes ")).isGreaterThan(30);
        assertThat(figures.get("memory of the nodes MB")).isGreaterThan(100);
        assertThat(figures.get("CPU of the nodes s/GB")).isGreaterThan(0);
    }

    @Test
    void keyedRecordsAreSentForATimeAfterAWarmUp() throws Exception {
        String line =
                "produce --keyed --partitions 3 --seconds 1 --throughput 100 --warm-up 1 --warm-up-limit 1 --pids ";

        Map<String, Double> figures = bench((line + pids()).split(" "));

        assertThat(figures.get("time s")).isGreaterThan(0.9);
        assertThat(figures.get("warm-up s")).isEqualTo(1);
        assertThat(figures.get("each produce request records")).isPositive();
        assertThat(figures.get("each produce request thread switches")).isGreaterThan(1);
    }

    @Test
    void produceKeepsToARate() throws Exception {
        Map<String, Double> figures = bench("produce", "--records", "300", "--throughput", "200", "--warm-up", "0");

        assertThat(figures.get("records records/s")).isLessThanOrEqualTo(205);
    }

    @Test
    void consumeReadsAllOfATopicThatStays() throws Exception {
        Map<String, Double> figures = bench(
                "consume", "--topic", "kept", "--fill", "500", "--partitions", "2", "--consumers", "2", "--scans", "2");
        Map<String, Double> again = bench("consume", "--topic", "kept", "--warm-up", "0", "--scans", "1");

        assertThat(figures.get("records records/s") * figures.get("time s")).isBetween(999.9, 1_000.1);
        assertThat(again.get("records records/s") * again.get("time s")).isBetween(499.9, 500.1);
        assertThat(Run.of("topic", "list", "--bootstrap-server", cluster.bootstrap())
                        .out())
                .contains("kept")
                .doesNotContain("bench-");
    }

    @Test
    void endToEndReceivesEveryRecordOnce() throws Exception {
        Map<String, Double> figures = bench("end-to-end", "--rate", "100", "--seconds", "2", "--warm-up", "1");

        assertThat(figures.get("received records")).isEqualTo(200);
        assertThat(figures.get("received twice records")).isZero();
        assertThat(figures.get("end to end p50 ms")).isGreaterThan(0);
    }

    @Test
    void transactionsAreCommittedOverAllPartitions() throws Exception {
        Map<String, Double> figures =
                bench("transactions", "--producers", "2", "--partitions", "3", "--seconds", "2", "--warm-up", "1");

        assertThat(figures.get("committed transactions/s")).isPositive();
        assertThat(figures.get("commit p50 ms")).isBetween(0.001, figures.get("commit max ms"));
    }

    @Test
    void aQueueIsEmptiedAndWhatADeadMemberHeldIsHandedOn() throws Exception {
        Map<String, Double> figures =
                bench("queue", "--consumers", "2", "--records", "1000", "--seconds", "2", "--warm-up", "1");

        assertThat(figures.get("taken records/s")).isPositive();
        assertThat(figures.get("end to end p50 ms")).isBetween(0.001, figures.get("end to end max ms"));
        assertThat(figures.get("after a consumer's death ms")).isPositive();
        try (Admin admin = new ClusterClient(cluster.bootstrap()).admin()) {
            assertThat(admin.listGroups(ListGroupsOptions.forShareGroups())
                            .all()
                            .get())
                    .isEmpty();
        }
    }

    @Test
    void aReportShowsTheOptionsOfItsRun() throws Exception {
        bench("transactions", "--producers", "1", "--replication-factor", "2", "--seconds", "2", "--warm-up", "1");

        JsonNode settings = new ObjectMapper()
                .readTree(scratch.resolve("figures.json").toFile())
                .get("settings");

        assertThat(settings.get("replication factor").asText()).isEqualTo("2");
        assertThat(settings.get("time").asText()).isEqualTo("2 s");
        assertThat(settings.get("warm-up").asText()).isEqualTo("1 s");
    }

    @Test
    void partitionsAreMadeWrittenAndLeftAlone() throws Exception {
        Map<String, Double> figures =
                bench("partitions", "--partitions", "5", "--topics", "2", "--rest", "1s", "--pids", pids());

        assertThat(figures.get("created and written s")).isGreaterThan(figures.get("created s"));
        assertThat(figures.get("at rest: CPU of the nodes cores")).isBetween(0.0, 64.0);
    }

    @Test
    void partitionsAreWrittenAgainAfterTheCommandThatKillsANode() throws Exception {
        Path victim = scratch.resolve("victim");

        Map<String, Double> figures = bench("partitions", "--partitions", "3", "--kill", "echo $NODE > " + victim);

        assertThat(Files.readString(victim).strip()).isIn("1", "2", "3");
        assertThat(figures.get("after a kill: all partitions written s"))
                .isGreaterThan(figures.get("after a kill: all partitions serve s"));
    }

    @Test
    void groupsAreMeasured() throws Exception {
        // Members learn of a rebalance by their heartbeats, which are three seconds apart by default.
        Path settings = Files.writeString(scratch.resolve("members.properties"), "heartbeat.interval.ms=100\n");

        JsonNode commits = json("bench commits --groups 4 --seconds 1 --warm-up 0 --pids " + pids());
        assertThat(commits.get(0).get("commits").asLong()).isPositive();
        assertThat(commits.get(0).get("thread switches per commit").asDouble()).isPositive();

        JsonNode rebalance = json("bench rebalance --members 2 --rounds 1 --partitions 4 --client-config " + settings);
        assertThat(rebalance.get(0).get("one joins ms").asLong()).isPositive();
        assertThat(json("topic list").toString()).as("their topics are deleted").doesNotContain("bench");
    }

    private static JsonNode json(String line) throws IOException {
        Run run = Run.of((line + " --output json --bootstrap-server " + cluster.bootstrap()).split(" "));
        assertThat(run.err()).as(line).isEmpty();
        assertThat(run.exit()).as(line).isZero();
        return new ObjectMapper().readTree(run.out());
    }

    @Test
    void theLimitNeedsNoCluster() throws Exception {
        Path directory = Files.createDirectory(scratch.resolve("limit"));

        Run run = Run.adjusted(
                BenchLimitCommand.class,
                command -> command.sendOnly(20_000),
                new StringWriter(),
                "bench",
                "limit",
                "--seconds",
                "1",
                "--dir",
                directory.toString());

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(run.out()).contains("disk: sync of 1,000 B p50", "producer: records of 100 B, nothing kept");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void mixedTimesRecordsBesideTheBacklog() throws Exception {
        Map<String, Double> figures = bench(
                "mixed", "--fill", "1000", "--rate", "100", "--seconds", "1", "--warm-up", "0", "--partitions", "2");

        assertThat(figures.get("records records/s")).isGreaterThan(1);
        assertThat(figures.get("end to end p50 ms")).isGreaterThan(0);
        assertThat(figures.get("acknowledgement p50 ms")).isGreaterThan(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "coordinator"})
    void failoverKillsANodeAndBringsItBack(String victim) throws Exception {
        String restart =
                Shell.home().resolve("bin/barnabas") + " quorum bootstrap --local 3 --dir " + cluster.directory();
        String before = pids();

        Map<String, Double> figures = bench(
                "failover",
                "--victim",
                victim,
                "--kills",
                "1",
                "--calm",
                "1s",
                "--kill",
                "kill -9 $(cat " + cluster.directory() + "/node-$NODE/node.pid)",
                "--restart",
                restart);

        assertThat(figures.get("longest silence max ms")).isBetween(1.0, 60_000.0);
        assertThat(figures.get("not acknowledged records")).isZero();
        assertThat(pids()).isNotEqualTo(before);
    }

    @Test
    void moveTimesEachPhaseOfAMove() throws Exception {
        String more = Shell.home().resolve("bin/barnabas")
                + " topic alter moved --replication-factor 2 --no-wait --bootstrap-server " + cluster.bootstrap();

        Map<String, Double> figures = bench(
                "move",
                "--topic",
                "moved",
                "--replication-factor",
                "1",
                "--rate",
                "100",
                "--calm",
                "1s",
                "--change",
                more);

        assertThat(figures.get("nodes before nodes")).isEqualTo(1);
        assertThat(figures.get("nodes after nodes")).isEqualTo(2);
        assertThat(List.of("before", "while moving", "after")).allMatch(phase -> figures.get(phase + " p50 ms") > 0);
    }

    @Test
    void aComparisonGoesOnWhenOneSystemFailsAndLeavesNothingBehind() throws Exception {
        Path directory = Files.createDirectory(scratch.resolve("compare"));
        String compacted = "compacted:partitions=1:per-batch=20:keys=20:size=10000:rate=600:seconds=2:warm-up=0";
        String consumers = "committing-consumers:groups=2:partitions=2:seconds=1:warm-up=0";
        Map<String, String> settings =
                Map.of("log.flush", "async", "log.cleaner.backoff.ms", "50", "group.initial.rebalance.delay.ms", "0");
        List<Workload> workloads = Workload.parseAll(
                List.of(
                        "start",
                        "produce:records=500:warm-up=0",
                        compacted,
                        consumers,
                        "failover-silent:kills=1:calm=0",
                        "restart:partitions=5"),
                List.of(),
                List.of(),
                Map.of());
        StringWriter progress = new StringWriter();

        Comparison comparison = new CompareRun(
                        List.of(new Stillborn(), new BarnabasSystem(settings, false)),
                        new CompareRun.Settings(
                                1, workloads, WarmUp.NONE, directory, COMPARED_PORTS.first(), false, true, Map.of()),
                        new PrintWriter(progress))
                .run(part -> {});

        assertThat(comparison.failures())
                .singleElement()
                .asString()
                .contains("round 1, Stillborn", "stopped while starting", "no settings");
        assertThat(comparison.runs().stream()
                        .map(run -> run.system() + " " + run.measurement().workload())
                        .distinct())
                .containsExactly(
                        "Barnabas start",
                        "Barnabas produce:records=500:warm-up=0",
                        "Barnabas " + compacted,
                        "Barnabas " + consumers,
                        "Barnabas failover-silent:kills=1:calm=0",
                        "Barnabas restart:partitions=5");
        assertThat(comparison.rows())
                .filteredOn(row -> row.figure().equals("afterwards: live heap of the nodes"))
                .hasSize(5)
                .allSatisfy(row -> assertThat(row.candidate().get(1)).isBetween(10.0, 1_500.0));
        assertThat(comparison.rows())
                .as("the producer notices a frozen leader only by its request timeout")
                .filteredOn(row -> row.figure().equals("longest silence max"))
                .singleElement()
                .satisfies(row -> assertThat(row.candidate().get(1)).isBetween(400.0, 60_000.0));
        assertThat(comparison.rows())
                .filteredOn(row -> row.figure().startsWith("share of the machine's"))
                .singleElement()
                .satisfies(row -> assertThat(row.candidate().get(1)).isPositive());
        assertThat(comparison.rows())
                .filteredOn(row -> row.unit().equals("µs/record"))
                .hasSize(2)
                .allSatisfy(row -> assertThat(row.candidate().get(1)).isPositive());
        assertThat(directory).doesNotExist();
        assertThat(ProcessHandle.current().descendants())
                .noneMatch(process -> process.info().commandLine().orElse("").contains(directory.toString()));
        assertThat(progress.toString()).contains("Barnabas, start: from nothing to serving");
    }

    @Test
    void theFloorIsWarmedUpAndDoesOnlyTheWorkloadsThatItCan() throws Exception {
        Path directory = Files.createDirectory(scratch.resolve("floor"));
        List<Workload> workloads = Workload.parseAll(
                List.of("end-to-end-100:keyed=true:partitions=3:batch=131072:warm-up=0", "failover"),
                List.of(),
                List.of(),
                Map.of());
        WarmUp first = WarmUp.fixed(Duration.ofSeconds(1));
        StringWriter progress = new StringWriter();

        Comparison comparison = new CompareRun(
                        List.of(new Stillborn(), new FloorSystem(Duration.ofSeconds(1))),
                        new CompareRun.Settings(
                                1, workloads, first, directory, COMPARED_PORTS.first(), false, false, Map.of()),
                        new PrintWriter(progress))
                .run(part -> {});

        assertThat(comparison.failures()).singleElement().asString().contains("Stillborn");
        assertThat(comparison.workloads())
                .containsExactly("warm-up", workloads.getFirst().name());
        Map<String, Double> figures = comparison.runs().get(1).measurement().figures().stream()
                .collect(Collectors.toMap(figure -> figure.name() + " " + figure.unit(), Figure::value));
        assertThat(figures.get("received records")).isEqualTo(100);
        assertThat(figures.get("each produce request KB allocated")).isPositive();
        assertThat(comparison.notes()).anyMatch(note -> note.contains("with a growing file"));
        assertThat(progress.toString()).startsWith("expected duration: ");
        assertThat(directory).doesNotExist();
    }

    /** A system whose nodes end as soon as they begin. */
    private static final class Stillborn implements ComparedSystem {

        @Override
        public String name() {
            return "Stillborn";
        }

        @Override
        public Layout layOut(Path directory, List<Integer> ports, Hosts hosts) {
            try {
                Files.createDirectory(directory);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return node -> NodeProcess.start(
                    node,
                    new InetSocketAddress(LocalCluster.HOST, ports.get(node - 1)),
                    directory.resolve("node-" + node + ".log"),
                    List.of("sh", "-c", "echo no settings; exit 1"));
        }
    }
}
