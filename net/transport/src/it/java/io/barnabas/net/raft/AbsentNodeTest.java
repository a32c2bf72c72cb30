package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.NodePoll;
import io.barnabas.metadata.rules.QuorumSurvey.Answer;
import io.barnabas.seeds.OwnPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whether a node that gives no answer may still be running. */
@Tag("cluster")
class AbsentNodeTest {
    private final int port = OwnPorts.take(1).getFirst();

    @Test
    void aNodeIsAbsentWhenNothingListensOrAnotherNodeDoes() throws IOException {
        assertThat(ask(port).mayRun()).isFalse();
        try (CallerWatch _ = new CallerWatch(LocalServers.config("3", port))) {
            Answer.Silent answer = ask(port);

            assertThat(answer.reason()).contains("it expects node 2");
            assertThat(answer.mayRun()).isFalse();
        }
    }

    @Test
    void aFrozenNodeMayRun() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            assertThat(ask(frozen.getLocalPort()).mayRun()).isTrue();
        }
    }

    @Test
    void aNodeWhoseRecoveryIsBeingPlannedMayRun() throws IOException {
        try (CallerWatch _ = new CallerWatch(LocalServers.config("2", port))) {
            Answer.Silent answer = ask(port);

            assertThat(answer.reason())
                    .endsWith(
                            "it rejects this node: it accepts the connection, but 'barnabas quorum recover' is running there");
            assertThat(answer.mayRun()).isTrue();
        }
    }

    private static Answer.Silent ask(int port) throws IOException {
        RaftProperties raft = new RaftProperties();
        RaftConfigKeys.Rpc.setType(raft, new NettyRpcType());
        return (Answer.Silent) NodePoll.ask(
                        Map.of(2, "127.0.0.1:" + port),
                        raft,
                        new RaftTransport(LocalServers.config("1", 0)).parameters())
                .get(2);
    }
}
