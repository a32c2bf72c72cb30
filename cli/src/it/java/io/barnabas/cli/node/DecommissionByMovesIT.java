package io.barnabas.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.testing.BarnabasExtension;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The way of clusters without the balancer. It uses only Kafka's requests, and so can be tried on any cluster. */
@Tag("cluster")
class DecommissionByMovesIT {

    @RegisterExtension
    static final BarnabasExtension NODES = BarnabasExtension.ofNodes(3);

    @Test
    void aLostNodeIsRemovedOnceItHasNoVote() throws Exception {
        ClusterClient cluster = new ClusterClient(NODES.bootstrapServers());
        StringWriter out = new StringWriter();
        Progress progress = new Progress(new CommandLine(CommandSpec.create()).setOut(new PrintWriter(out)));
        DecommissionByMoves decommission = new DecommissionByMoves(cluster, List.of(3), false, progress);
        try (Admin admin = cluster.admin()) {
            cluster.get(admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 3)))))
                    .all());
            assertThatThrownBy(() -> decommission.run(admin, new PrintWriter(out), true))
                    .hasMessageContaining("remove-voter 3");
            cluster.get(admin.removeRaftVoter(3, Uuid.randomUuid()).all());
            NODES.stop(3);

            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .ignoreExceptions()
                    .until(() -> {
                        decommission.run(admin, new PrintWriter(out), true);
                        return true;
                    });
            decommission.run(admin, new PrintWriter(out), false);

            assertThat(out.toString())
                    .contains("orders:0 has the replicas 1,2", "node 3 is no longer part of the cluster");
            Awaitility.await()
                    .untilAsserted(() -> assertThat(new ClusterReplicas(cluster, admin).nodes())
                            .extracting(Node::id)
                            .containsExactlyInAnyOrder(1, 2));
        }
    }
}
