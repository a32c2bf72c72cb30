package io.barnabas.cli.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.Run;
import io.barnabas.cli.Shell;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.ClusterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Grows a cluster with {@code barnabas start}, run as processes in one working directory. */
@Tag("cluster")
class StartJoinIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @AutoClose
    private final ReservedPorts ports = ReservedPorts.forCluster(1);

    @AutoClose
    private final ReservedPorts unused = ReservedPorts.successive(1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path scratch;

    private final List<Terminal> terminals = new ArrayList<>();

    /** A command that runs in the foreground, and the file that has its output. */
    private record Terminal(Process process, Path output) {

        /** Waits until its nodes serve, and returns what it has printed. */
        String greeting() throws IOException {
            await().atMost(TIMEOUT)
                    .until(() -> !process.isAlive() || Files.readString(output).contains("Ctrl-C to stop"));
            assertThat(output).content().contains("Ctrl-C to stop");
            return Files.readString(output);
        }

        void stop() throws InterruptedException {
            process.destroy();
            assertThat(process.waitFor(TIMEOUT)).isTrue();
        }
    }

    @AfterEach
    void killAll() throws InterruptedException {
        for (Terminal terminal : terminals) {
            terminal.process().destroyForcibly().waitFor();
        }
        LocalCluster.find(directory()).ifPresent(cluster -> cluster.nodes().forEach(LocalNode::kill));
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void oneNodeGrowsToFour() throws Exception {
        String first = "127.0.0.1:" + ports.first();
        start("--port " + ports.first()).greeting();
        assertThat(factorOfNewTopic("alone", first)).isEqualTo(1);

        Terminal one = start("--join " + first + " --rack a");
        Terminal other = start("--join " + first + " --rack b");
        int idOfOne = one.greeting().contains("Node:    2") ? 2 : 3;
        assertThat(other.greeting()).contains("Node:    " + (5 - idOfOne));
        LocalNode joined = cluster().node(idOfOne);
        assertThat(joined.site().rack()).hasValue("a");
        await().atMost(TIMEOUT).until(() -> states(joined.address().toString()).size() == 3);
        assertThat(factorOfNewTopic("together", joined.address().toString())).isEqualTo(3);

        one.stop();
        assertThat(cluster().stoppedNodes())
                .as("a command stops only its own nodes")
                .containsExactly(joined);
        assertThat(start("--join 127.0.0.1:" + unused.first()).greeting())
                .as("no node answers at this address")
                .contains("Node:    " + idOfOne, joined.address().toString());

        assertThat(start("--nodes 4").greeting()).contains("Node 4 is joining", "Node:    4");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(states(first)).containsExactly("live", "live", "live", "live"));

        assertThat(Run.of("quorum", "stop", "--dir", directory().toString())
                        .out()
                        .lines())
                .containsExactly("node 1 stopped", "node 2 stopped", "node 3 stopped", "node 4 stopped");
    }

    private Path directory() {
        return scratch.resolve("barnabas-data");
    }

    private LocalCluster cluster() {
        return LocalCluster.find(directory()).orElseThrow();
    }

    private Terminal start(String options) throws IOException {
        List<String> line =
                new ArrayList<>(List.of(Shell.home().resolve("bin/barnabas").toString(), "start"));
        line.addAll(List.of(options.split(" ")));
        Path output = Files.createTempFile(scratch, "start", ".txt");
        Terminal terminal = new Terminal(
                new ProcessBuilder(line)
                        .directory(scratch.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start(),
                output);
        terminals.add(terminal);
        return terminal;
    }

    private static List<String> states(String bootstrap) throws IOException {
        Run nodes = Run.of("node", "list", "--output", "json", "--bootstrap-server", bootstrap);
        return new ObjectMapper().readTree(nodes.out()).findValuesAsText("state");
    }

    private static int factorOfNewTopic(String name, String bootstrap) throws Exception {
        try (Admin admin = new ClusterClient(bootstrap).adminWithTimeout(TIMEOUT)) {
            return admin.createTopics(List.of(new NewTopic(name, Optional.empty(), Optional.empty())))
                    .replicationFactor(name)
                    .get();
        }
    }
}
