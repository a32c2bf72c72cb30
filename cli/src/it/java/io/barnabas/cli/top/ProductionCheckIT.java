package io.barnabas.cli.top;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import io.barnabas.cli.local.NodeProgram;
import io.barnabas.testkit.BarnabasCluster;
import io.barnabas.testkit.ClusterExtension;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("cluster")
class ProductionCheckIT {

    @RegisterExtension
    static final ClusterExtension NODES =
            new ClusterExtension(BarnabasCluster.builder().nodes(3).fallbackCommand(NodeProgram.fromClassPath()));

    private static Run run(String line) {
        return Run.with(
                "x".repeat(500_000),
                (line + " --bootstrap-server " + NODES.cluster().bootstrapServers()).split(" "));
    }

    private static void succeed(String line) {
        Run done = run(line);
        assertThat(done.exit()).as(done.err()).isZero();
    }

    @Test
    void replicasCountOnlyWhenTheyHaveBeenCopied() {
        succeed("topic create single -p 1 -r 1");
        for (int i = 0; i < 10; i++) {
            succeed("produce single");
        }
        succeed("config set nodes replica.catchup.bytes.per.second=1000");
        succeed("partition move single:0 --to 1,2,3 --no-wait");

        await().during(Duration.ofSeconds(2))
                .atMost(Duration.ofMinutes(1))
                .until(() -> run("status --production").out().contains("fewer than three replicas, so"));

        succeed("config unset nodes replica.catchup.bytes.per.second");
        await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> run("status --production").out(),
                        out -> out.contains("two disks") && !out.contains("fewer than three replicas, so"));
    }
}
