package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.NoPeers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 believes that it leads two partitions of three replicas in epoch 1. */
class LeadershipCheckTest {

    private final Caller caller = new Caller();
    private FakeBroker leader;
    private FakeBroker follower;

    @BeforeEach
    void create(@TempDir Path first, @TempDir Path second) {
        leader = new FakeBroker(first);
        follower = new FakeBroker(second);
        List<Integer> nodes = List.of(1, 2, 3);
        var topic = new MetadataCommand.CreateTopic(new UUID(1, 0), "t", 2, 3, List.of(nodes, nodes), Map.of());
        leader.quorum().apply(topic);
        follower.quorum().apply(topic);
        follower.fake("t", 0).lead(new Leadership(1, 1, false));
        follower.fake("t", 1).lead(new Leadership(1, 1, false));
    }

    @AfterEach
    void close() {
        caller.close();
        leader.close();
        follower.close();
    }

    /** Node 2 answers, and node 3 hangs or is down. */
    private void connect(boolean thirdHangs) {
        leader.peers(new NoPeers() {
            @Override
            public CompletableFuture<ApiMessage> ask(
                    NodeInfo node, short version, ApiMessage request, Duration timeout) {
                if (node.id() == 3) {
                    return thirdHangs ? new CompletableFuture<>() : super.ask(node, version, request, timeout);
                }
                return caller.send(new OffsetForLeaderEpochHandler(follower), version, (OffsetForLeaderEpochRequestData)
                                request)
                        .thenApply(ApiMessage.class::cast);
            }
        });
    }

    private List<String> endOffsets() throws Exception {
        ListOffsetsTopic topic = new ListOffsetsTopic()
                .setName("t")
                .setPartitions(IntStream.range(0, 2)
                        .mapToObj(partition -> new ListOffsetsPartition()
                                .setPartitionIndex(partition)
                                .setTimestamp(-1))
                        .toList());
        var response =
                caller.call(new ListOffsetsHandler(leader), 7, new ListOffsetsRequestData().setTopics(List.of(topic)));
        return response.topics().getFirst().partitions().stream()
                .map(answer -> Errors.forCode(answer.errorCode()) + " " + answer.offset())
                .toList();
    }

    @Test
    void oneFollowerIsEnoughAndTheOtherIsNotAwaited() throws Exception {
        connect(true);

        assertThat(endOffsets()).containsExactly("NONE 0", "NONE 0");
    }

    @Test
    void aPartitionThatHasANewerEpochGetsNoOffset() throws Exception {
        connect(true);
        follower.fake("t", 1).lead(new Leadership(3, 2, false));

        assertThat(endOffsets()).containsExactly("NONE 0", "NOT_LEADER_OR_FOLLOWER -1");
    }

    @Test
    void aNodeWithoutTheReplicaRejectsAnEpochThatIsOldInTheMetadata() throws Exception {
        connect(true);
        follower.quorum()
                .apply(new MetadataCommand.LeadersElected(
                        List.of(new MetadataCommand.ElectedLeader(new UUID(1, 0), 1, 3, 2))));
        follower.partitions().remove(follower.fake("t", 1).partitionId()).join();

        assertThat(endOffsets()).containsExactly("NONE 0", "NOT_LEADER_OR_FOLLOWER -1");
    }

    @Test
    void aLeaderThatNobodyAnswersNamesNoOffset() throws Exception {
        assertThat(endOffsets()).containsExactly("NOT_LEADER_OR_FOLLOWER -1", "NOT_LEADER_OR_FOLLOWER -1");
    }

    @Test
    void aFollowerThatHasStoppedDoesNotKeepConsumersFromStarting() throws Exception {
        connect(false);
        follower.fake("t", 0).lead(new Leadership(-1, -1, false));

        assertThat(endOffsets()).containsExactly("NONE 0", "NONE 0");
    }
}
