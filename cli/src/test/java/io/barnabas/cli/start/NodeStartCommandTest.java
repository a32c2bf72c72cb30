package io.barnabas.cli.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Run;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.net.node.data.DataDirectory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeStartCommandTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "node start --config n.properties, true",
        "node start --config n.properties --format, true",
        "node start --config n.properties --format --cluster-id a_b, true",
        "node start --config n.properties --cluster-id a_b, false",
        "node start --config n.properties --format --cluster-id a/b, false",
        "node start --config n.properties --verbose, false",
        "node start --config --help, false",
        "node start --config @arguments, false",
        "node start --config, false",
        "node list --config n.properties, false"
    })
    void leavesAllButTheUsualArgumentsToPicocli(String line, boolean isUsual) {
        assertThat(NodeStartCommand.ofUsualArguments(line.split(" ", -1)).isPresent())
                .isEqualTo(isUsual);
    }

    /** The start itself fails, at the port that is taken. */
    @Test
    void formatsOnlyWhenAskedAndNoDirectoryIsFormatted() throws Exception {
        try (ReservedPorts ports = ReservedPorts.successive(4);
                ServerSocket taken = new ServerSocket(ports.first(), 1, InetAddress.getLoopbackAddress())) {
            String config = Files.writeString(directory.resolve("node.properties"), """
                            node.id=7
                            log.dirs=data
                            listeners=PLAINTEXT://127.0.0.1:%s
                            quorum.voters=7@127.0.0.1:%s
                            partition.raft.listener=127.0.0.1:%s
                            http.listener=127.0.0.1:%s
                            """.formatted(
                                    ports.first(), ports.first() + 1, ports.first() + 2, ports.first() + 3))
                    .toString();
            Path data = directory.resolve("data");

            assertThat(Run.of("node", "start", "--config", config, "--cluster-id", "first")
                            .err())
                    .contains("needs --format");
            assertThat(Run.of("node", "start", "--config", config).exit()).isEqualTo(1);
            assertThat(DataDirectory.identityOf(data)).isEmpty();

            for (String id : List.of("first", "second")) {
                Run run = Run.of("node", "start", "--config", config, "--format", "--cluster-id", id);

                assertThat(run.err()).contains(":" + taken.getLocalPort());
                assertThat(run.out()).contains(id.equals("first") ? "Formatted" : "second is ignored");
                assertThat(DataDirectory.identityOf(data)).contains(new DataDirectory.Identity("first", 7));
            }
        }
    }
}
