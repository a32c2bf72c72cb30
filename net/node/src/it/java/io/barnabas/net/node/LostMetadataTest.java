package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.RatisMetadataQuorum;
import io.barnabas.net.frame.FrameMemory;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.RaftSettings;
import io.barnabas.net.raft.RaftTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A voter of the metadata quorum whose metadata directory was deleted or damaged. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class LostMetadataTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    @Test
    void itGrantsNoVoteUntilTheOthersHaveLetItInAgain() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 3, Map.of("default.replication.factor", "1"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            nodes.startAll();
            create(admin, "before");
            nodes.stop(3);
            nodes.stop(2);
            FileUtils.deleteFully(nodes.config(3).metadataDir().resolve("metadata"));

            CompletableFuture<Node> third = start(nodes.config(3));
            try (Candidate second = new Candidate(nodes, 2)) {
                for (int i = 0; i < 20; i++) {
                    second.assertNoVoteOf(nodes, 3, 1_000 + i);
                }
            }
            assertThat(third).isNotDone();

            nodes.start(2);
            try (Node back = third.get(60, TimeUnit.SECONDS)) {
                await().atMost(TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> Files.readString(
                                        back.config().metadataDir().resolve("metadata-membership"))
                                .equals("MEMBER\n"));
                await().atMost(TIMEOUT)
                        .ignoreExceptions()
                        .untilAsserted(() -> assertThat(admin.describeMetadataQuorum()
                                        .quorumInfo()
                                        .get()
                                        .voters())
                                .extracting(QuorumInfo.ReplicaState::replicaId)
                                .containsExactlyInAnyOrder(1, 2, 3));
                nodes.stop(1);
                create(admin, "after");
                assertThat(admin.listTopics().names().get()).contains("before", "after");
            }
        }
    }

    @Test
    void aDamagedFileIsNamedInsteadOfStarting() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 1)) {
            nodes.startAll();
            nodes.stop(1);
            Path vote;
            try (Stream<Path> files = Files.walk(nodes.config(1).metadataDir())) {
                vote = files.filter(file -> file.endsWith("current/raft-meta"))
                        .filter(file -> file.toString().contains("/metadata/"))
                        .findFirst()
                        .orElseThrow();
            }
            Files.writeString(vote, "?");
            assertThatThrownBy(() -> Node.start(nodes.config(1)))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageStartingWith(vote + " is damaged")
                    .hasMessageContaining("restart this node");
        }
    }

    private static CompletableFuture<Node> start(NodeConfig config) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return Node.start(config);
                    } catch (NodeStartException | InterruptedException e) {
                        throw new CompletionException(e);
                    }
                },
                Thread::startVirtualThread);
    }

    private static void create(Admin admin, String topic) {
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            if (!admin.listTopics().names().get().contains(topic)) {
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .all()
                        .get();
            }
        });
    }

    /** Stands in for a stopped voter and asks for votes with a log longer than anybody's. */
    private final class Candidate implements AutoCloseable {

        private final String id;
        private final RaftServer server;

        Candidate(TestCluster nodes, int id) throws IOException {
            this.id = Integer.toString(id);
            NodeConfig config = nodes.config(id);
            RaftProperties raft = RaftSettings.metadata(config.raft());
            RaftServerConfigKeys.setStorageDir(
                    raft, List.of(directory.resolve("candidate").toFile()));
            server = RaftServer.newBuilder()
                    .setServerId(org.apache.ratis.protocol.RaftPeerId.valueOf(this.id))
                    .setProperties(raft)
                    .setParameters(new RaftTransport(RaftSettings.metadataTransport(
                                    config, nodes.clusterId(), new FrameMemory("tests", 1 << 20, 16 << 20)))
                            .parameters())
                    .setStateMachineRegistry(group -> new BaseStateMachine())
                    .build();
            server.start();
        }

        void assertNoVoteOf(TestCluster nodes, int voter, long term) {
            RaftPeer peer = RaftPeer.newBuilder()
                    .setId(Integer.toString(voter))
                    .setAddress(nodes.config(voter).raft().metadataAddress().toString())
                    .build();
            server.getServerRpc().addRaftPeers(List.of(peer));
            RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setRequestorId(ByteString.copyFromUtf8(id))
                            .setReplyId(ByteString.copyFromUtf8(peer.getId().toString()))
                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RatisMetadataQuorum.GROUP_ID)))
                    .setCandidateTerm(term)
                    .setCandidateLastEntry(
                            TermIndexProto.newBuilder().setTerm(term - 1).setIndex(1_000_000))
                    .build();
            await().atMost(TIMEOUT).until(() -> {
                try {
                    RequestVoteReplyProto reply = server.getServerRpc().requestVote(request);
                    assertThat(reply.getServerReply().getSuccess())
                            .as("a vote in term %s", term)
                            .isFalse();
                    return true;
                } catch (IOException e) {
                    // Not reached yet, or the answer: the group does not run there.
                    return String.valueOf(e.getMessage()).contains("not found");
                }
            });
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }
}
