package io.barnabas.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.Run;
import io.barnabas.net.admin.report.NodeContact;
import io.barnabas.net.common.config.HostPort;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hosts and options that {@code barnabas start} accepts. No node is started. */
class SiteTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --host 192.0.2.1                   | 1 | add --insecure
            --host 192.0.2.1 --insecure        | 1 | not an address of this machine
            --host 0.0.0.0 --insecure          | 1 | this machine's name or IP address
            --secure --insecure                | 2 | either
            --port 70000                       | 2 | --port must be between
            --join 127.0.0.1:1 --nodes 3       | 2 | adds one node
            --join 127.0.0.1:0                 | 2 | HOST:PORT
            --join barnabas1.c2VjcmV0          | 2 | --token-file
            --join 127.0.0.1:1 --token nothing | 1 | not a valid join token
            """)
    void badOptionsCreateNoNode(String options, int exit, String reason) {
        Run run = Run.of(("start --dir " + directory + " " + options).split(" "));

        assertThat(run.exit()).isEqualTo(exit);
        assertThat(run.err()).contains(reason).doesNotContain("c2VjcmV0");
        assertThat(LocalCluster.find(directory)).isEmpty();
    }

    @Test
    void aNodeOnLoopbackCannotJoinNodesOnOtherMachines() {
        JoinTarget target = new JoinTarget(
                new HostPort("node1", 9092), new NodeContact(1, "node1:19093", Optional.empty()), "id", "192.0.2.2");

        assertThatThrownBy(() -> target.requireReachable(Site.LOOPBACK, false))
                .hasMessageContaining("add --host 192.0.2.2 --insecure");
    }

    @Test
    void stoppedNodesGetAnotherHostAndRack() {
        LocalCluster before = LocalCluster.create(directory, 2, 20_400, false, Site.LOOPBACK);
        assertThatThrownBy(() -> Relocation.to(new Site("192.0.2.1", Optional.empty(), false), before))
                .hasMessageContaining("--insecure");

        LocalCluster moved = Relocation.to(new Site("127.0.0.2", Optional.of("zone-a"), false), before);

        assertThat(moved.bootstrap()).isEqualTo("127.0.0.2:20400,127.0.0.2:20401");
        for (LocalNode node : moved.nodes()) {
            assertThat(node.addresses()).extracting(HostPort::host).containsOnly("127.0.0.2");
            assertThat(node.config().raft().voters())
                    .extracting(voter -> voter.address().host())
                    .containsOnly("127.0.0.2");
            assertThat(node.config().rack()).hasValue("zone-a");
        }
    }
}
