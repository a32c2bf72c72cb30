package io.barnabas.cli.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("cluster")
class OutdatedVoterStatusTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.withLogins(3);

    @Test
    void statusNamesTheVoterThatKeepsTheQuorumFromElectingALeader() throws Exception {
        LocalNode second = CLUSTER.files().node(2);
        Path data = second.home().resolve("data");
        CLUSTER.nodes().stop(2);
        Path copy = SingleNodeRecoveryTest.copyOf(data);
        CLUSTER.nodes().startAll();
        CLUSTER.nodes().stop(3);
        CLUSTER.succeed("topic create newer --partitions 1 --replication-factor 2");
        CLUSTER.nodes().stop(2);
        await().atMost(TIMEOUT).until(() -> CLUSTER.run("status").out().contains("majority-lost.md"));
        Utils.delete(data.toFile());
        Files.move(copy, data);

        try (WaitingNode _ = new WaitingNode(second)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(CLUSTER.run("status").out()).contains("Node 2 runs on an outdated disk"));

            CLUSTER.nodes().stop(1);
            try (WaitingNode first = new WaitingNode(CLUSTER.files().node(1))) {
                assertThat(CLUSTER.fail("status")).contains("no cluster answers", "add --http");
                await().atMost(TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(first.status(CLUSTER)).contains("Node 2 runs on an outdated disk"));
            }
        }
    }
}
