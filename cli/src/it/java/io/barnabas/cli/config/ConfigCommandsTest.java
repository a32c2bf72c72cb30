package io.barnabas.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import io.barnabas.cli.local.NodeProgram;
import io.barnabas.testkit.BarnabasCluster;
import io.barnabas.testkit.ClusterExtension;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class ConfigCommandsTest {

    @RegisterExtension
    static final ClusterExtension CLUSTER =
            new ClusterExtension(BarnabasCluster.builder().nodes(3).fallbackCommand(NodeProgram.fromClassPath()));

    @Test
    void aNodeThatIsDownIsNamed() {
        // On a busy machine, a node can be fenced for a moment after its start.
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(config("describe node:3")).returns(0, Run::exit));
        assertThat(config("describe node:4").err()).contains("there is no node 4; the nodes are [1, 2, 3]");

        CLUSTER.cluster().kill(3);

        assertThat(config("set node:3 max.connections=100").err()).contains("node 3 is not running");
        assertThat(config("unset loggers:3 io.barnabas.log").err()).contains("node 3 is not running");
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(config("describe node:3").err()).contains("node 3 is not running;"));
        assertThat(config("describe node:2").exit()).isZero();
    }

    private static Run config(String arguments) {
        return Run.of(("config " + arguments + " --bootstrap-server "
                        + CLUSTER.cluster().bootstrapServers())
                .split(" "));
    }
}
