package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.balance.BalanceReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** One cluster goes through what docs/operate/rebalance.md describes, while a producer writes numbered records. */
@Tag("manual")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SelfManagementTest {

    private static final int PARTITIONS = 8;

    @TempDir
    static Path directory;

    private static Machines machines;
    private static Operator operator;
    private static final AtomicBoolean WRITES = new AtomicBoolean(true);
    private static FutureTask<Integer> writer;

    @BeforeAll
    static void start() throws Exception {
        machines = new Machines(directory, 1, Map.of("balance.interval.ms", "500", "balance.disk.max.percent", "100"));
        operator = new Operator(machines);
        operator.run("barnabas topic create orders --partitions " + PARTITIONS + " --replication-factor 1");
        writer = inBackground(() -> {
            int number = 0;
            try (Producer<byte[], byte[]> producer = client().producer(Map.of("linger.ms", 20))) {
                for (; WRITES.get(); number++) {
                    producer.send(new ProducerRecord<>(
                                    "orders",
                                    number % PARTITIONS,
                                    new byte[1_000],
                                    ByteBuffer.allocate(4).putInt(number).array()))
                            .get();
                }
            }
            return number;
        });
    }

    @AfterAll
    static void stop() throws Exception {
        WRITES.set(false);
        machines.nodes().stopAll();
    }

    private static <T> FutureTask<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    private static ClusterClient client() {
        return new ClusterClient(machines.bootstrap());
    }

    private static void join(int... ids) throws Exception {
        for (int id : ids) {
            machines.writeSettings(id);
            operator.on(
                    id,
                    List.of(
                            "barnabas quorum format --config node.properties --join node1:9092",
                            "barnabas node start --config node.properties"));
        }
        machines.nodes().awaitServing();
    }

    private static BalanceReport report() throws IOException {
        return ReportJson.read(operator.run("barnabas balance --output json").text(), BalanceReport.class);
    }

    private static BalanceReport awaitReport(Predicate<BalanceReport> condition) {
        return await().atMost(Operator.TIMEOUT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(300))
                .until(SelfManagementTest::report, condition);
    }

    private static List<Integer> replicas(BalanceReport report) {
        return report.nodes().stream().map(BalanceReport.Node::replicas).toList();
    }

    private static List<Integer> voters(BalanceReport report) {
        return report.nodes().stream()
                .filter(BalanceReport.Node::voter)
                .map(BalanceReport.Node::id)
                .toList();
    }

    private static List<Integer> leaders(String topic) {
        try (Admin admin = client().admin()) {
            return client().topic(admin, topic).partitions().stream()
                    .map(one -> one.replicas().getFirst())
                    .map(Node::id)
                    .toList();
        }
    }

    @Test
    @Order(1)
    void oneNodeGrowsToFourWithoutAnotherCommand() throws Exception {
        join(2, 3, 4);

        awaitReport(report ->
                replicas(report).equals(List.of(2, 2, 2, 2)) && voters(report).size() == 3);
        awaitReport(report -> !report.history().isEmpty());
        assertThat(operator.run("barnabas balance --history").text()).contains("orders:", "even replicas", "done");
    }

    @Test
    @Order(2)
    void twoHotPartitionsOnOneNodeAreSeparated() throws Exception {
        operator.run("barnabas topic create hot --partitions 8 --replication-factor 1");
        List<Integer> before = leaders("hot");
        List<Integer> hot = IntStream.range(0, 8)
                .filter(number -> before.get(number) == 1)
                .boxed()
                .toList();
        assertThat(hot).hasSize(2);
        AtomicBoolean heats = new AtomicBoolean(true);
        FutureTask<?> heater = inBackground(() -> {
            try (Producer<byte[], byte[]> producer =
                    client().producer(Map.of("linger.ms", 50, "batch.size", 1 << 20))) {
                while (heats.get()) {
                    producer.send(new ProducerRecord<>("hot", hot.getFirst(), null, new byte[300_000]));
                    producer.send(new ProducerRecord<>("hot", hot.getLast(), null, new byte[300_000]))
                            .get();
                }
            }
            return null;
        });
        try {
            operator.run("barnabas config set nodes balance.traffic.window.ms=2s");
            await().atMost(Operator.TIMEOUT)
                    .until(() -> leaders("hot"), now -> !now.get(hot.getFirst()).equals(now.get(hot.getLast())));
        } finally {
            heats.set(false);
        }
        heater.get();
        operator.run("barnabas config unset nodes balance.traffic.window.ms");
        awaitReport(report -> report.history().stream().anyMatch(move -> move.reason() == BalanceReport.Goal.TRAFFIC));
        operator.run("barnabas topic delete hot");
    }

    @Test
    @Order(3)
    void aChangeOfTheReplicationFactorOutlastsTheQuorumsLeader() throws Exception {
        operator.run("barnabas config set nodes balance.mode=off balance.budget.bytes=1");
        assertThat(operator.refused("barnabas topic alter orders --replication-factor 5 --config retention.ms=1")
                        .text())
                .contains("the cluster has 4");
        assertThat(operator.run("barnabas config describe topic:orders").text())
                .doesNotContainPattern("retention.ms +1 ");
        List<Integer> voters = voters(report());
        operator.run("barnabas quorum transfer " + voters.getFirst());

        operator.run("barnabas topic alter ord* --replication-factor 3 --no-wait");
        operator.run("barnabas quorum transfer " + voters.getLast());

        BalanceReport done = awaitReport(report -> report.replicationFactors().isEmpty());
        assertThat(replicas(done).stream().mapToInt(Integer::intValue).sum()).isEqualTo(3 * PARTITIONS);
        operator.run("barnabas config unset nodes balance.budget.bytes");
    }

    @Test
    @Order(4)
    void withoutAModeANewNodeStaysEmptyUntilThePlanIsApplied() throws Exception {
        join(5);
        BalanceReport planned = awaitReport(report -> report.planned().bytes() > 0);
        assertThat(replicas(planned).getLast()).isZero();

        assertThat(operator.run("barnabas balance --apply").text()).contains("to copy");
        assertThat(replicas(report())).containsExactlyInAnyOrder(4, 5, 5, 5, 5);
    }

    @Test
    @Order(5)
    void aLostVoterIsReplacedAndItsReplicasAreRebuilt() throws Exception {
        operator.run("barnabas config set nodes balance.mode=heal balance.heal.after.ms=2s");
        int lost = voters(report()).getLast();
        machines.nodes().stop(lost);

        BalanceReport healed = awaitReport(report -> replicas(report).get(lost - 1) == 0
                && !voters(report).contains(lost)
                && report.moving().count() == 0);
        assertThat(voters(healed)).hasSize(3);
        operator.run(
                operator.awaitFailure(List.of("barnabas status"), "is lost").advice("node decommission " + lost));
        operator.repeat(List.of("barnabas status"));
    }

    @Test
    @Order(6)
    void theFirstNodeIsDecommissionedByOneCommandAndNoRecordIsLost() throws Exception {
        machines.useNode(report().nodes().getLast().id());
        operator.run("barnabas quorum transfer 1");
        operator.run("barnabas node decommission 1 --keep-running");
        assertThat(operator.run("barnabas node list").text().lines().filter(line -> line.endsWith(" true")))
                .singleElement()
                .asString()
                .startsWith("1 ");
        machines.nodes().stop(1);
        assertThat(voters(awaitReport(report -> report.nodes().size() == 3))).hasSize(3);
        operator.repeat(List.of("barnabas status"));

        WRITES.set(false);
        int written = writer.get();
        List<Integer> read = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = client().consumer(Map.of("auto.offset.reset", "earliest"))) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(number -> new TopicPartition("orders", number))
                    .toList());
            await().atMost(Operator.TIMEOUT).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record ->
                                read.add(ByteBuffer.wrap(record.value()).getInt()));
                return read.size() >= written;
            });
        }
        assertThat(read.stream().sorted().toList())
                .isEqualTo(IntStream.range(0, written).boxed().toList());
    }
}
