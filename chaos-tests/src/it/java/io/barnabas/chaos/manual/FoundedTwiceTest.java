package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.FoundingFile;
import io.barnabas.net.node.data.PeersFile;
import io.barnabas.net.raft.PeerDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** All three voters are formatted again with their cluster id, and create a second cluster. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("manual")
class FoundedTwiceTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @TempDir
    Path directory;

    private Machines machines;
    private String clusterId;

    @BeforeEach
    void start() throws Exception {
        machines = new Machines(directory, NODES.size(), Map.of());
        clusterId = DataDirectories.identityOf(machines.nodes().config(1))
                .orElseThrow()
                .clusterId();
    }

    @AfterEach
    void stop() throws Exception {
        machines.nodes().stopAll();
    }

    @Test
    void disksThatReturnOneByOneTakeNothingFromTheSecondCluster() throws Exception {
        Records orders = Records.create(machines, "orders", 3, 1, 2, 3);
        String first = awaitCommonFoundingId();
        machines.nodes().stopAll();
        for (int node : NODES) {
            startOnEmptyDisk(node);
        }
        machines.nodes().awaitServing();
        // The second log must be the longer one, so that Raft would append its last entries to the first.
        for (String topic : List.of("orders", "a", "b", "c", "d", "e", "f", "g")) {
            Records.create(machines, topic, 1, 1, 2, 3);
        }
        assertThat(awaitCommonFoundingId()).isNotEqualTo(first);

        for (int node : NODES) {
            machines.nodes().stop(node);
            Files.move(machines.data(node), directory.resolve("hidden-" + node));
            Files.move(unmounted(node), machines.data(node));
            if (node == 1) {
                startAndAwaitRefusal(node);
            } else {
                machines.nodes().launch(node);
            }
        }
        machines.nodes().awaitServing();

        assertThat(orders.read()).containsExactly(0, 1, 2);
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            assertThat(admin.listTopics().names().get()).containsExactly("orders");
        }
    }

    @Test
    void nodesThatHaveWaitedForTheOldClusterTakePartInTheNewOne() throws Exception {
        String first = awaitCommonFoundingId();
        machines.nodes().stop(2, 3);
        for (int node : List.of(2, 3)) {
            startOnEmptyDisk(node);
            await().atMost(Operator.TIMEOUT)
                    .until(() ->
                            new PeersFile(machines.data(node)).read().members().containsKey("1"));
        }
        machines.nodes().stop(1);
        startOnEmptyDisk(1);
        machines.nodes().awaitServing();

        assertThat(awaitCommonFoundingId()).isNotEqualTo(first);
    }

    private void startAndAwaitRefusal(int node) {
        AtomicBoolean isRefused = new AtomicBoolean();
        AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getFormattedMessage().contains("their clusters were created separately")) {
                    isRefused.set(true);
                }
            }
        };
        Logger transport = (Logger) LoggerFactory.getLogger(PeerDirectory.class.getPackageName());
        log.start();
        transport.setLevel(Level.WARN);
        transport.addAppender(log);
        try {
            machines.nodes().launch(node);
            await().atMost(Operator.TIMEOUT).untilTrue(isRefused);
        } finally {
            transport.detachAppender(log);
            transport.setLevel(null);
        }
    }

    private Path unmounted(int node) {
        return directory.resolve("unmounted-" + node);
    }

    private void startOnEmptyDisk(int node) throws Exception {
        Files.move(machines.data(node), unmounted(node));
        DataDirectories.format(machines.nodes().config(node), clusterId);
        machines.nodes().launch(node);
    }

    private String awaitCommonFoundingId() throws IOException {
        await().atMost(Operator.TIMEOUT)
                .untilAsserted(() -> assertThat(foundingId(1))
                        .isNotEmpty()
                        .isEqualTo(foundingId(2))
                        .isEqualTo(foundingId(3)));
        return foundingId(1);
    }

    private String foundingId(int node) throws IOException {
        return new FoundingFile(machines.data(node)).read();
    }
}
