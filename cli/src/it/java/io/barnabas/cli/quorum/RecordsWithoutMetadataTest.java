package io.barnabas.cli.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows "The only node has lost its metadata" in {@code docs/operate/recover/nodes.md}. */
@Tag("cluster")
class RecordsWithoutMetadataTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @RegisterExtension
    static final ClusterFixture NODE = ClusterFixture.withLogins(1);

    @Test
    void theNodeWaitsAndANewClusterCanRestoreItsRecords() throws Exception {
        LocalNode node = NODE.files().node(1);
        String clusterId = NODE.admin().describeCluster().clusterId().get();
        NODE.succeed("topic create orders --partitions 1");
        NODE.write(new TopicPartition("orders", 0), 0, 3);
        NODE.nodes().stopAll();
        for (String name : List.of("metadata", "metadata-membership", "metadata-peers")) {
            Utils.delete(node.home().resolve("data", name).toFile());
        }

        try (WaitingNode waiting = new WaitingNode(node)) {
            await().atMost(TIMEOUT)
                    .during(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(waiting.status(NODE)).contains("it has no metadata"));
        }

        Files.writeString(node.settings(), "log.dirs=new\n", StandardOpenOption.APPEND);
        Run format = Run.of("quorum", "format", "--config", node.settings().toString(), "--cluster-id=" + clusterId);
        assertThat(format.exit()).as("%s", format).isZero();
        NODE.nodes().startAll();
        NODE.nodes().stopAll();
        Files.writeString(node.settings(), "log.dirs=new,data\n", StandardOpenOption.APPEND);
        NODE.nodes().startAll();
        await().atMost(TIMEOUT).until(() -> NODE.succeed("set-aside list").contains("orders:0"));
        NODE.succeed("set-aside restore orders --as restored");

        assertThat(NODE.read(new TopicPartition("restored", 0))).containsExactly("0=0", "1=1", "2=2");
    }
}
