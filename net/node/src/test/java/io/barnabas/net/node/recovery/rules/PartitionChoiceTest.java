package io.barnabas.net.node.recovery.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.Continuation;
import io.barnabas.metadata.rules.Continuation.Kind;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.admin.report.HeldReplica;
import io.barnabas.net.admin.report.ReplicaCondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A partition with replicas on the nodes 3, 2 and 1. */
class PartitionChoiceTest {

    private static final UUID TOPIC = new UUID(7, 0);
    private static final long LISTED = 10;
    private static final long SURVIVING_INDEX = 20;

    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void create() {
        apply(new MetadataCommand.InitCluster("cluster"));
        for (int node = 1; node <= 3; node++) {
            UUID id = new UUID(0, node);
            apply(new MetadataCommand.RegisterNode("cluster", node, id, List.of(), "m", "p", Optional.empty(), id));
        }
        apply(new MetadataCommand.CreateTopic(TOPIC, "orders", 0, 0, List.of(List.of(3, 2, 1)), Map.of()));
    }

    private void apply(MetadataCommand command) {
        image = ((Outcome.Changed) MetadataRules.apply(image, command, LISTED)).image();
    }

    private PartitionChoice choose(HeldReplica... held) {
        return PartitionChoice.of(
                image.topic(TOPIC).orElseThrow(),
                image.partition(TOPIC, 0).orElseThrow(),
                List.of(held),
                SURVIVING_INDEX,
                1);
    }

    private static HeldReplica working(int node, long incarnation, int epoch, long end) {
        return working(node, incarnation, epoch, 0, end);
    }

    private static HeldReplica working(int node, long incarnation, int epoch, long start, long end) {
        return described(
                node,
                incarnation,
                start,
                new ReplicaCondition(
                        Optional.empty(), Optional.empty(), Optional.of(new ReplicaCondition.End(epoch, end)), 0),
                Errors.NONE);
    }

    private static HeldReplica failed(int node, Errors ofDirectory) {
        return described(
                node,
                LISTED,
                0,
                new ReplicaCondition(Optional.of("I/O error"), Optional.empty(), Optional.empty(), 0),
                ofDirectory);
    }

    private static HeldReplica described(
            int node, long incarnation, long start, ReplicaCondition condition, Errors ofDirectory) {
        DescribeLogDirsPartition partition = new DescribeLogDirsPartition();
        condition.addTo(partition, ReplicaCondition.FIRST_VERSION);
        HeldReplica.addTo(partition, TOPIC, incarnation, start);
        DescribeLogDirsResult directory = new DescribeLogDirsResult()
                .setLogDir("/second")
                .setErrorCode(ofDirectory.code())
                .setTopics(List.of(new DescribeLogDirsTopic().setName("orders").setPartitions(List.of(partition))));
        return HeldReplica.in(node, new DescribeLogDirsResponseData().setResults(List.of(directory)))
                .getFirst();
    }

    @Test
    void aMajorityContinuesWithItsPreferredReplicaAndLosesNothing() {
        PartitionChoice choice =
                choose(working(1, LISTED, 1, 9), working(2, LISTED, 1, 9), failed(3, Errors.KAFKA_STORAGE_ERROR));
        assertThat(choice.continuation())
                .isEqualTo(new Continuation(TOPIC, 0, Kind.MAJORITY, new ReplicaName(2, LISTED), List.of(1, 2, 3)));
        assertThat(choice.loss()).isEmpty();
    }

    @Test
    void aNewerReplicaWinsOverAStaleMajorityAndOneThatWasGivenUpDoesNot() {
        PartitionChoice choice =
                choose(working(1, LISTED, 1, 9), working(2, LISTED, 1, 9), working(4, 30, 2, 12), working(5, 5, 3, 99));
        assertThat(choice.continuation().chosen()).isEqualTo(new ReplicaName(4, 30));
        assertThat(choice.loss()).map(Loss::extent).contains(Loss.Extent.NEWEST);
    }

    @Test
    void anOfflineDirectoryPostponesTheChoiceAmongListedReplicas() {
        HeldReplica offline = failed(2, Errors.KAFKA_STORAGE_ERROR);
        PartitionChoice choice = choose(working(1, LISTED, 1, 9), offline);
        assertThat(choice.continuation().kind()).isEqualTo(Kind.POSTPONED);
        assertThat(choice.offlineDirectory()).contains("/second of node 2");
        assertThat(choose(offline, working(4, 30, 2, 12)).continuation())
                .isEqualTo(new Continuation(TOPIC, 0, Kind.MINORITY, new ReplicaName(4, 30), List.of(2)));
        assertThat(choose(offline).continuation().kind()).isEqualTo(Kind.MINORITY);
        assertThat(choose(failed(2, Errors.NONE)).continuation().kind()).isEqualTo(Kind.SALVAGE);
    }

    @Test
    void recordsThatAnotherSurvivorKnowsAsCommittedAreExpectedToo() {
        PartitionChoice choice = choose(working(1, LISTED, 2, 5), working(2, LISTED, 1, 9));
        assertThat(choice.continuation().chosen().node()).isEqualTo(1);
        assertThat(choice.heldEnd()).isEqualTo(9);
        assertThat(choice.continuation().holders())
                .as("node 2 sets its replica aside")
                .containsExactly(1);
    }

    @Test
    void aReplicaWithOlderRecordsIsSetAsideAndReportedUnlessTheTopicIsTiered() {
        HeldReplica[] held = {
            working(1, LISTED, 1, 0, 1_000), working(2, LISTED, 2, 1_000, 1_001), working(3, LISTED, 1, 0, 0)
        };

        assertThat(choose(held).continuation().holders()).containsExactly(2, 3);
        Loss loss = choose(held).missingStart().orElseThrow();
        assertThat(loss.extent()).isEqualTo(Loss.Extent.HELD);
        assertThat(loss.sentence())
                .startsWith("orders:0 starts at offset 1000, but node 1 held records from offset 0.");

        apply(new MetadataCommand.AlterConfigs(
                new ConfigResource.Topic("orders"), Map.of("remote.storage.enable", "true"), List.of()));
        assertThat(choose(held).continuation().holders()).containsExactly(1, 2, 3);
        assertThat(choose(held).missingStart()).isEmpty();
    }
}
