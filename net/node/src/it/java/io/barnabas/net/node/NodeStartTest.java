package io.barnabas.net.node;

import static io.barnabas.net.node.Node.start;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.recovery.RecoveryProgress;
import io.barnabas.seeds.OwnPorts;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("cluster")
class NodeStartTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    /** Groups and partitions may be its own from then on, and stand still until clients reach it. */
    @Test
    void aNodeAnswersClientsAsSoonAsOthersNameIt() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 2, 1, Map.of())) {
            nodes.start(1);
            nodes.launch(2);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address(nodes, 1)))) {
                Node named = await().atMost(TIMEOUT)
                        .pollInterval(Duration.ofMillis(1))
                        .until(
                                () -> admin.describeCluster().nodes().get().stream()
                                        .filter(node -> node.id() == 2)
                                        .findFirst()
                                        .orElse(null),
                                node -> node != null);
                try (KafkaConnection connection = new KafkaConnection(named, Map.of(), TIMEOUT)) {
                    assertThat(connection
                                    .call(
                                            ApiKeys.API_VERSIONS,
                                            (short) 0,
                                            new ApiVersionsRequestData(),
                                            ApiVersionsResponseData.class)
                                    .errorCode())
                            .isZero();
                }
            }
            nodes.awaitServing();
        }
    }

    /** The other voters do not run. Clients that wait here would not find the nodes that serve. */
    @Test
    void aNodeThatNoQuorumAnswersRefusesClients() throws Exception {
        int console = OwnPorts.take(1).getFirst();
        try (TestCluster nodes = new TestCluster(directory, 3, Map.of("http.listener", "127.0.0.1:" + console));
                HttpClient http = HttpClient.newHttpClient()) {
            nodes.launch(1);
            HttpRequest health = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + console + "/health/ready"))
                    .build();
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(
                            () -> http.send(health, HttpResponse.BodyHandlers.ofString())
                                    .body(),
                            text -> text.contains("majority of the metadata quorum"));
            assertThatThrownBy(() -> new Socket(
                                    "127.0.0.1",
                                    nodes.config(1)
                                            .listeners()
                                            .getFirst()
                                            .address()
                                            .port())
                            .close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    /** The start is held while it reads a file, which is a named pipe here. */
    @Test
    void aStopLeavesTheDirectoriesLockedUntilTheStartHasEnded() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 1)) {
            Path data = nodes.config(1).metadataDir();
            Path pipe = data.resolve("recovery-pending");
            assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                    .isZero();
            CompletableFuture<AutoCloseable> node = new CompletableFuture<>();
            FutureTask<?> start = new FutureTask<>(() -> start(nodes.config(1), RecoveryProgress.NONE, node::complete));
            Thread.ofPlatform().daemon().start(start);

            try (OutputStream _ = Files.newOutputStream(pipe)) {
                node.get().close();
                assertThat(DataDirectory.isInUse(data)).isTrue();
            }

            assertThatThrownBy(start::get).hasMessageContaining("stopped during startup");
            assertThat(DataDirectory.isInUse(data)).isFalse();
        }
    }

    @Test
    void anInterruptedThreadWaitsForTheStop() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 1)) {
            nodes.start(1);

            Thread.currentThread().interrupt();
            nodes.stop(1);

            assertThat(Thread.interrupted()).isTrue();
            assertThat(DataDirectory.isInUse(nodes.config(1).metadataDir())).isFalse();
        }
    }

    private static String address(TestCluster nodes, int id) {
        return nodes.config(id).listeners().getFirst().address().toString();
    }

    @Test
    void nodesServeWithTheLongestDurations() throws Exception {
        String longest = Long.toString(Long.MAX_VALUE);
        Map<String, String> settings = NodeKeys.all().values().stream()
                .filter(setting -> setting.name().endsWith(".ms")
                        && setting.validationError(longest).isEmpty())
                .collect(Collectors.toMap(setting -> setting.name(), _ -> longest));
        assertThat(settings).containsKeys("replica.lag.time.max.ms", "balance.interval.ms");
        settings.put("default.replication.factor", "2");
        settings.put("min.insync.replicas", "2");
        try (TestCluster nodes = new TestCluster(directory, 2, settings)) {
            nodes.startAll();
            TopicPartition partition = new TopicPartition("orders", 0);
            TestRecords.produce(nodes, partition, 0, 10);

            assertThat(TestRecords.readAll(nodes, partition)).hasSize(10);
        }
    }
}
