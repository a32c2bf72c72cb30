package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operator runs the recovery on a node that was down while the cluster moved on. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("manual")
class UnknownNodeRecoveryTest {

    @TempDir
    Path directory;

    @Test
    void theCommandHearsALeaderThatItDoesNotRemember() throws Exception {
        Machines machines = new Machines(directory, 3, Map.of("balance.mode", "off"));
        try {
            Operator operator = new Operator(machines);
            machines.useNode(2);
            machines.nodes().stop(1);
            machines.writeSettings(4);
            DataDirectories.format(
                    machines.nodes().config(4),
                    DataDirectory.identityOf(machines.data(2)).orElseThrow().clusterId());
            machines.nodes().launch(4);
            machines.nodes().awaitServing();
            machines.useNode(4);
            operator.repeat(List.of("barnabas quorum add-voter 4"));
            for (int node = 1; node <= 3; node++) {
                operator.repeat(List.of("barnabas quorum remove-voter " + node + " --yes"));
            }
            machines.nodes().stop(2, 3);

            await().atMost(Operator.TIMEOUT)
                    .pollInSameThread()
                    .untilAsserted(() -> assertThat(
                                    operator.type(1, "barnabas quorum recover --config node.properties --dry-run")
                                            .text())
                            .contains("the metadata quorum has a leader, node 4")
                            .containsPattern("Node 4 at [\\w.]+:\\d+ has reported that leader"));
        } finally {
            machines.nodes().stopAll();
        }
    }
}
