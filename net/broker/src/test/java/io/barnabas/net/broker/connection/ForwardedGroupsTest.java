package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.PeerRpc;
import io.barnabas.net.broker.Peers;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.proto.PageQuestion;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.MetadataRequestData;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForwardedGroupsTest implements PeerRpc {

    private int sent;

    @Override
    public CompletableFuture<ByteBuffer> ask(int node, String address, ByteBuffer question, Duration timeout) {
        sent++;
        return new CompletableFuture<>();
    }

    @Override
    public void answer(Answerer answers) {}

    @ParameterizedTest
    @CsvSource({
        "9, ?*, Group:a, false",
        "9, ?Group:a, Group:a, false",
        "9, ?Group:b, Group:a, true",
        "9, Group:a, Group:a, true",
        "9, ?*, User:ben, true",
        "10, ?*, Group:a, true"
    })
    void aRequestIsNotForwardedIfAnEarlierReleaseWouldMissADeny(
            int level, String group, String denied, boolean isSent, @TempDir Path directory) throws Exception {
        try (FakeBroker broker = new FakeBroker(directory)) {
            AccessRule deny = new AccessRule(
                    new ResourcePattern(ResourceKind.TOPIC, false, "t"), denied, "*", Operation.READ, false);
            broker.quorum().apply(new MetadataCommand.RaiseFeatureLevel(level));
            broker.quorum().apply(new MetadataCommand.ChangeAccessRules(List.of(deny), List.of()));
            NodeInfo other = broker.quorum().image().node(broker.nodeId()).orElseThrow();
            PeerRequests peers =
                    new PeerRequests(other.id() + 1, this, new CompletableFuture<>(), broker.quorum()::image);
            Peers.ForwardedUser user =
                    new Peers.ForwardedUser(new Identity("User:anna", Set.of(group)), InetAddress.getLoopbackAddress());

            assertThat(List.of(
                            peers.ask(other, user, (short) 12, new MetadataRequestData(), Duration.ZERO),
                            peers.ask(
                                    other,
                                    PageQuestion.newBuilder().addGroups(group).build(),
                                    Duration.ZERO)))
                    .allMatch(answer -> answer.isCompletedExceptionally() != isSent);
            assertThat(sent).isEqualTo(isSent ? 2 : 0);
        }
    }
}
