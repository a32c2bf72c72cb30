package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.RatisMetadataQuorum;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.awaitility.core.ConditionFactory;

/** Checks of the metadata quorum of {@link TestCluster}. */
final class QuorumChecks {

    private QuorumChecks() {}

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions();
    }

    /** Returns a client that knows only one node to begin with. */
    static Admin admin(TestCluster nodes, int id) {
        return Admin.create(Map.of(
                "bootstrap.servers",
                nodes.config(id).listeners().getFirst().address().toString()));
    }

    /** Creates a topic with one partition on these nodes, which takes a majority of the voters. */
    static void create(Admin admin, String topic, Integer... replicas) {
        eventually().untilAsserted(() -> {
            if (!admin.listTopics().names().get().contains(topic)) {
                admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas)))))
                        .all()
                        .get();
            }
        });
    }

    /** Returns the last Raft configuration that a node has applied. */
    static RaftConfigurationProto stored(NodeConfig node) throws IOException {
        return LogEntryProto.parseFrom(Files.readAllBytes(node.metadataDir()
                        .resolve("metadata/" + RatisMetadataQuorum.GROUP_ID.getUuid() + "/current/raft-meta.conf")))
                .getConfigurationEntry();
    }

    /** Waits until each of these nodes has stored a settled configuration with just them, at their present addresses. */
    static void awaitStoredAddresses(TestCluster nodes, Integer... ids) {
        Map<String, String> expected = Stream.of(ids)
                .collect(Collectors.toMap(
                        Object::toString,
                        id -> nodes.config(id).raft().metadataAddress().toString()));
        for (int id : ids) {
            eventually().untilAsserted(() -> {
                RaftConfigurationProto stored = stored(nodes.config(id));
                List<RaftPeerProto> members = Stream.concat(
                                stored.getPeersList().stream(), stored.getListenersList().stream())
                        .toList();
                assertThat(members.stream()
                                .collect(Collectors.toMap(
                                        peer -> peer.getId().toStringUtf8(), RaftPeerProto::getAddress)))
                        .isEqualTo(expected);
                assertThat(members).allMatch(peer -> peer.getPriority() == 0);
                assertThat(stored.getOldPeersList()).isEmpty();
            });
        }
    }
}
