package io.barnabas.cli.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.Run;
import io.barnabas.cli.local.JoinTarget;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.NodeJoin;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.local.NodeWait;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.secure.JoinToken;
import io.barnabas.cli.secure.NodeSecurity;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.KnownClusters;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.OfflineLogs;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;

/** A secure cluster of three processes loses two of them under load. */
@Tag("cluster")
@DefaultLocale(
        "en") // As in the launcher: Kafka's client writes the numbers of a SCRAM login in the digits of the locale.
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class QuorumRecoverCommandTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final ProgressWait WAIT = new ProgressWait(TIMEOUT, _ -> {});
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 6;

    @TempDir
    Path directory;

    private final ReservedPorts ports = ReservedPorts.forCluster(3);
    private final ReservedPorts newPorts = ReservedPorts.none();
    private final List<LocalNode> joined = new ArrayList<>();
    private LocalCluster cluster;
    private long lapNs;

    @BeforeEach
    void start() throws Exception {
        cluster = LocalCluster.create(directory, 3, ports.first(), true);
        Files.writeString(cluster.node(1).settings(), "balance.interval.ms=500\n", StandardOpenOption.APPEND);
        cluster.start(WAIT);
        try (Admin admin = client(1).admin()) {
            admin.createTopics(List.of(
                            new NewTopic(TOPIC, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2"))))
                    .all()
                    .get();
        }
    }

    @AfterEach
    void stop() throws IOException {
        cluster.nodes().forEach(LocalNode::kill);
        KnownClusters.forget(cluster.bootstrap());
        for (LocalNode node : joined) {
            node.kill();
            KnownClusters.forget(node.address().toString());
        }
        newPorts.close();
        ports.close();
    }

    @Test
    void oneSurvivorKeepsItsRecordsStopsTheOldNodesAndFillsNewOnes() throws Exception {
        assertThat(recover("--yes").err()).contains("the metadata quorum has a leader");

        killMajorityUnderLoad();
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .until(() -> recover("--yes").err().contains("node 1 is running. Stop it"));
        cluster.node(1).kill();
        List<String> survived = onDisk(1);
        assertThat(survived).isNotEmpty();
        aFrozenNodeCountsAsLostOnlyWhenItIsNamed();

        lap("");
        Run recovered = recover("--yes");
        lap("quorum recover");
        assertThat(recovered.exit()).as("%s", recovered).isZero();
        assertThat(recovered.out())
                .contains("orders:0,1,2,3,4,5", "node 2: ", "node 3: ", "6 partitions checked, each has a leader")
                .contains("transaction hanging", "transaction abort --partition");

        theOldNodesFormAClusterUntilTheyMeetTheSurvivor();
        assertThat(read(1)).containsExactlyInAnyOrderElementsOf(survived);
        write(1, "after");
        survived.add("after");

        addOneNodeUnderItsOldIdAndOneUnderANewOne();
        lap("two empty nodes serve");
        try (Admin admin = client(1).admin()) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(
                                    client(1).topic(admin, TOPIC).partitions())
                            .allSatisfy(partition -> assertThat(partition.isr()).hasSize(3)));
            lap("three replicas in sync");
            await().atMost(TIMEOUT)
                    .until(() -> admin.describeMetadataQuorum()
                                    .quorumInfo()
                                    .get()
                                    .voters()
                                    .size()
                            == 3);
            lap("three voters");
        }
        cluster.node(1).kill();
        assertThat(read(2)).containsExactlyInAnyOrderElementsOf(survived);
    }

    /** The port of a frozen process accepts connections, and never answers. */
    private void aFrozenNodeCountsAsLostOnlyWhenItIsNamed() throws Exception {
        int port = NodeConfig.read(cluster.node(3).settings(), _ -> {})
                .raft()
                .metadataListener()
                .port();
        await().atMost(TIMEOUT).until(() -> cluster.node(3).process().isEmpty());
        try (ServerSocket _ = new ServerSocket(port, 50, InetAddress.getByName(LocalCluster.HOST))) {
            Run refused = recover("--yes");
            assertThat(refused.exit()).as("%s", refused).isOne();
            assertThat(refused.err())
                    .contains("may still be running", "does not respond to the handshake", "add --lost 3");
        }
        try (ServerSocket proxy = new ServerSocket(port, 50, InetAddress.getByName(LocalCluster.HOST))) {
            Thread.ofVirtual().start(() -> closeConnections(proxy));
            Run named = Run.of("quorum", "recover", "--config", settings(1), "--dry-run", "--lost", "3");
            assertThat(named.out())
                    .as("%s", named)
                    .contains("Permanently excluded", "node 3: ", "accepts the connection");
            JsonNode result = new ObjectMapper()
                    .readTree(Run.of(
                                    "quorum",
                                    "recover",
                                    "--config",
                                    settings(1),
                                    "--dry-run",
                                    "--lost",
                                    "3",
                                    "--output",
                                    "json")
                            .out());
            assertThat(result.at("/plan/nodes/shutOut/3").asText()).contains("accepts the connection");
        }
    }

    private static void closeConnections(ServerSocket proxy) {
        try {
            while (true) {
                proxy.accept().close();
            }
        } catch (IOException e) {
            // The test has closed the port.
        }
    }

    private void theOldNodesFormAClusterUntilTheyMeetTheSurvivor() throws Exception {
        List<NodeProcess> old = List.of(cluster.node(2).start(), cluster.node(3).start());
        new NodeWait(WAIT).untilServing(old);
        write(2, "written to the old nodes");

        lap("");
        NodeProcess survivor = cluster.node(1).start();
        await().atMost(TIMEOUT).until(() -> old.stream().noneMatch(NodeProcess::isRunning));
        lap("the survivor starts, and the old nodes have stopped");
        for (NodeProcess node : old) {
            assertThat(Files.readString(node.log())).contains("node " + node.id() + " was excluded from its cluster");
        }
        assertThat(Stream.concat(onDisk(2).stream(), onDisk(3).stream())).contains("written to the old nodes");

        new NodeWait(WAIT).untilServing(List.of(survivor));
        String login = cluster.clientSettings().toString();
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(
                                Run.of("status", "--bootstrap-server", address(1), "--client-config", login)
                                        .out())
                        .contains("Node 2 started with data from before", "Node 3 started with data from before"));
    }

    private void addOneNodeUnderItsOldIdAndOneUnderANewOne() throws Exception {
        String clusterId = DataDirectory.identityOf(data(1)).orElseThrow().clusterId();
        String survivor =
                "1@" + NodeConfig.read(cluster.node(1).settings()).raft().metadataAddress();
        Run rejoin = Run.of("quorum", "rejoin", "--config", settings(2), "--to", survivor, "--yes");
        assertThat(rejoin.exit()).as("%s", rejoin).isZero();
        assertThat(rejoin.out()).containsPattern("Node 2 has [1-9]\\d* set-aside log");
        Optional<JoinToken> token =
                Optional.of(new NodeSecurity(cluster.node(1).settings()).invite(clusterId, List.of(LocalCluster.HOST)));
        JoinTarget target = JoinTarget.at(cluster.node(1).address(), token, TIMEOUT);
        joined.add(new NodeJoin(
                        directory.resolve("new"), target, token, cluster.node(1).site(), OptionalInt.empty())
                .prepare(newPorts, _ -> {}));
        assertThat(joined.getFirst().id())
                .as("after the ids that the lost voters may have given")
                .isEqualTo(104);
        lap("");
        new NodeWait(WAIT)
                .untilServing(List.of(cluster.node(2).start(), joined.getFirst().start()));
    }

    private void killMajorityUnderLoad() throws InterruptedException {
        Producer<byte[], byte[]> producer = client(1).producer(Map.of());
        AtomicInteger acknowledged = new AtomicInteger();
        Semaphore window = new Semaphore(200);
        Thread load = Thread.ofPlatform().daemon().start(() -> {
            for (int number = 0; acknowledged.get() < 3_000; number++) {
                window.acquireUninterruptibly();
                producer.send(record(number % PARTITIONS, "record-" + number), (_, error) -> {
                    acknowledged.addAndGet(error == null ? 1 : 0);
                    window.release();
                });
            }
            // The last records are still on their way.
            cluster.node(2).kill();
            cluster.node(3).kill();
        });
        load.join();
        producer.close(Duration.ZERO);
    }

    private static ProducerRecord<byte[], byte[]> record(int partition, String value) {
        return new ProducerRecord<>(TOPIC, partition, null, value.getBytes(StandardCharsets.UTF_8));
    }

    private void write(int node, String value) throws Exception {
        try (Producer<byte[], byte[]> producer = client(node).producer(Map.of())) {
            producer.send(record(0, value)).get();
        }
    }

    private List<String> read(int node) {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new TopicPartition(TOPIC, number))
                .toList();
        List<String> values = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = client(node).consumer(Map.of("fetch.max.wait.ms", 10))) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, TIMEOUT);
            await().atMost(TIMEOUT).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> values.add(new String(record.value(), StandardCharsets.UTF_8)));
                return partitions.stream().allMatch(one -> consumer.position(one, TIMEOUT) >= ends.get(one));
            });
        }
        return values;
    }

    /** Returns the values in the segments and the journal of a stopped node. */
    private List<String> onDisk(int node) throws IOException {
        List<String> values = new ArrayList<>();
        OfflineLogs.at(data(node)).dump(true, 0, Long.MAX_VALUE, (kind, item) -> {
            if (kind.equals("record")) {
                values.add(String.valueOf(item.get("value")));
            }
        });
        return values;
    }

    private Run recover(String option) {
        return Run.of("quorum", "recover", "--config", settings(1), option);
    }

    private ClusterClient client(int node) {
        return new ClusterClient(address(node), cluster.clientSettings());
    }

    private String address(int node) {
        return LocalCluster.HOST + ":" + cluster.node(node).port();
    }

    private String settings(int node) {
        return cluster.node(node).settings().toString();
    }

    private Path data(int node) {
        return cluster.node(node).home().resolve("data");
    }

    /** Prints the time since the last call, unless there is no name for it. */
    private void lap(String name) {
        long nowNs = System.nanoTime();
        if (!name.isEmpty()) {
            System.out.println(name + ": " + Duration.ofNanos(nowNs - lapNs).toMillis() + " ms");
        }
        lapNs = nowNs;
    }
}
