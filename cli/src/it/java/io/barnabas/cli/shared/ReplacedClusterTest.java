package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.net.node.TestCluster;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Another cluster takes over the address of a profile, as when a tunnel is opened again, while commands run. */
@Tag("cluster")
class ReplacedClusterTest {

    @RegisterExtension
    static final ClusterFixture SOURCE = ClusterFixture.ofOneNode();

    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private final String profile = "test-" + UUID.randomUUID();

    @TempDir
    Path directory;

    @Test
    void runningCommandsEndAndWriteNoRecordsThere() throws Exception {
        succeed("topic create copied -p 1", SOURCE.bootstrap());
        InputStream before = System.in;
        Pipe input = Pipe.open();
        try (ReservedPorts ports = ReservedPorts.forCluster(1);
                Pipe.SinkChannel lines = input.sink()) {
            String address = LocalCluster.HOST + ":" + ports.first();
            System.setIn(Channels.newInputStream(input.source()));
            List<CompletableFuture<Run>> readers;
            CompletableFuture<Run> writer;
            try (TestCluster _ = startNode("own", ports)) {
                succeed("profile add " + profile, address);
                succeed("config set group:queue share.auto.offset.reset=earliest", address);
                lines.write(StandardCharsets.UTF_8.encode("first\n"));
                writer = start("produce orders", "Created topic");
                readers = List.of(
                        start("consume orders --group billing", "first"),
                        start("take orders --group queue", "first"),
                        start("follow --all " + SOURCE.bootstrap(), "all copied"));
            }
            lines.write(StandardCharsets.UTF_8.encode("second\n"));
            lines.close();
            try (TestCluster _ = startNode("other", ports)) {
                assertRefused(writer);
                assertThat(writer.join().err()).contains("not stored: 1 of 2 records (line 2)");
                readers.forEach(ReplacedClusterTest::assertRefused);
                assertThat(succeed("topic list", address)).doesNotContain("copied");
                assertThat(Run.of("consume", "orders", "-e", "--brokers", address)
                                .out())
                        .isEmpty();
            }
        } finally {
            System.setIn(before);
            Run.of("profile", "remove", profile);
        }
    }

    private static void assertRefused(CompletableFuture<Run> command) {
        assertThat(command).succeedsWithin(DEADLINE).satisfies(run -> {
            assertThat(run.exit()).as("%s", run).isOne();
            assertThat(run.err()).contains("but cluster", "answers at");
        });
    }

    private TestCluster startNode(String name, ReservedPorts ports) throws Exception {
        LocalCluster.create(directory.resolve(name), 1, ports.first());
        TestCluster node = TestCluster.in(directory.resolve(name), 1);
        node.changeAll(ClusterFixture.QUICK_GROUPS);
        node.startAll();
        return node;
    }

    private CompletableFuture<Run> start(String line, String awaited) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CompletableFuture<Run> run = CompletableFuture.supplyAsync(
                () -> Run.of(out, err, (line + " --profile " + profile).split(" ")),
                Thread.ofPlatform().daemon()::start);
        await().atMost(DEADLINE)
                .untilAsserted(
                        () -> assertThat(out.toString()).as("%s: %s", line, err).contains(awaited));
        return run;
    }

    private static String succeed(String line, String address) {
        Run run = Run.of((line + " --bootstrap-server " + address).split(" "));
        assertThat(run.exit()).as("%s", run).isZero();
        return run.out();
    }
}
