package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.Continuation.Kind;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.group.GroupRecord.ShareRun;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.StorageGenerations;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Five nodes at feature level 4, of which 1 and 2 survive. */
class QuorumRecoveryRulesTest {

    private static final UUID TOPIC = new UUID(7, 7);
    private static final long INDEX = QuorumRecoveryRules.SKIPPED_INDEXES;

    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void register() {
        apply(new MetadataCommand.InitClusterAtLevel("cluster", 4));
        for (int node = 1; node <= 5; node++) {
            UUID id = new UUID(0, node);
            apply(new MetadataCommand.RegisterNode("cluster", node, id, List.of(), "m", "p", Optional.empty(), id));
        }
    }

    private void apply(MetadataCommand command) {
        image = ((Outcome.Changed) MetadataRules.apply(image, command, image.index() + 1)).image();
    }

    private void create(Integer... replicas) {
        apply(new MetadataCommand.CreateTopic(
                TOPIC, "orders", 0, 0, List.of(List.of(replicas)), Map.of("remote.storage.enable", "true")));
        apply(new MetadataCommand.LeadersElected(List.of(new MetadataCommand.ElectedLeader(TOPIC, 0, replicas[0], 3))));
    }

    private PartitionInfo partition() {
        return image.partition(TOPIC, 0).orElseThrow();
    }

    private PartitionInfo recover() {
        image = QuorumRecoveryRules.recover(image, 1, Map.of(1, "a", 2, "b"), Map.of(3, "c", 4, "d", 5, "e"), INDEX, 1);
        return partition();
    }

    @Test
    void countersSkipWhatTheLostVotersMayHaveUsed() {
        create(1, 2);
        apply(new MetadataCommand.AllocateProducerIds(1, 1_000));

        PartitionInfo partition = recover();

        assertThat(image.index()).isEqualTo(INDEX);
        assertThat(image.nextProducerId()).isGreaterThan(1_000_001_000L);
        assertThat(image.highestRetiredNodeId()).isEqualTo(1_100);
        assertThat(image.has(FeatureLevels.Feature.QUORUM_RECOVERY)).isTrue();
        assertThat(image.nodes().values()).allMatch(NodeInfo::fenced);
        assertThat(partition.members().generation()).isEqualTo(INDEX);
        assertThat(partition.members().firstLeader()).isEqualTo(PartitionInfo.NO_LEADER);
        assertThat(partition.recovery().orElseThrow().epoch()).isBetween(10_003, 1_010_003);
        assertThat(partition.needsRepairFromBucket()).isFalse();
    }

    private PartitionInfo choose(Kind kind, ReplicaName chosen, Integer... holders) {
        apply(new MetadataCommand.ContinuePartitions(
                List.of(new Continuation(TOPIC, 0, kind, chosen, List.of(holders)))));
        return partition();
    }

    private ReplicaName nameOn(int node) {
        return partition().members().nameOn(node).orElseThrow();
    }

    @Test
    void aMinorityContinuesWithOneReplicaThatIsRepairedFromTheBucket() {
        create(1, 2, 3, 4, 5);
        ReplicaName name = nameOn(2);
        assertThat(recover().members().current()).hasSize(5);
        assertThat(RecoveryState.of(image).progress().isChoosing()).isTrue();
        PartitionInfo partition = choose(Kind.MINORITY, name, 1, 2);
        assertThat(partition.replicas()).containsExactly(2);
        assertThat(partition.members().current()).containsExactly(name);
        assertThat(partition.needsRepairFromBucket()).isTrue();
    }

    @Test
    void aPartitionWithoutSurvivorsGetsANewReplica() {
        create(3, 4, 5);
        recover();
        PartitionInfo partition = choose(Kind.SALVAGE, new ReplicaName(1, 0));
        assertThat(partition.members().current()).containsExactly(new ReplicaName(1, INDEX + 1));
        assertThat(partition.needsRepairFromBucket()).isTrue();
    }

    @Test
    void theRestOfAMajorityKeepsItsFilesAsLearners() {
        create(1, 2, 3);
        ReplicaName first = nameOn(1);
        apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(1, 4, 5), false));
        recover();
        PartitionInfo partition = choose(Kind.MAJORITY, nameOn(2), 1, 2);
        assertThat(partition.wanted()).containsExactly(1, 2);
        assertThat(partition.members().voters()).containsExactly(2);
        assertThat(partition.members().learners()).containsExactly(first);
        assertThat(partition.minInsyncReplicas(2)).isEqualTo(2);
        assertThat(partition.needsRepairFromBucket()).isFalse();
    }

    @Test
    void aMajorityProvesNothingDuringAChangeOfMembers() {
        create(1, 2, 3);
        apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(1, 4, 5), false));
        assertThat(QuorumRecoveryRules.fate(partition(), Set.of(1, 2))).isEqualTo(QuorumRecoveryRules.Fate.COMPLETE);
        changeMembers(MembersChange.Kind.BEGIN, 1, 4, 5);
        assertThat(QuorumRecoveryRules.fate(partition(), Set.of(1, 2))).isEqualTo(QuorumRecoveryRules.Fate.MINORITY);
        recover();
        changeMembers(MembersChange.Kind.TAKE_BACK);
        assertThat(partition().members().next()).hasSize(3);
    }

    @Test
    void inAPostponedPartitionOnlyReplicasThatExistVote() {
        create(1, 2, 3);
        recover();
        PartitionInfo partition = choose(Kind.POSTPONED, nameOn(1), 1);
        assertThat(partition.members().current()).hasSize(3);
        assertThat(partition.members().voters()).containsExactly(1);
    }

    @Test
    void aChoiceIsRefusedOutsideARecovery() {
        assertThat(MetadataRules.apply(image, new MetadataCommand.ContinuePartitions(List.of()), INDEX))
                .isInstanceOf(Outcome.Refused.class);
    }

    private void changeMembers(MembersChange.Kind kind, Integer... nodes) {
        apply(new MetadataCommand.ChangeMembers(
                List.of(new MembersChange(TOPIC, 0, partition().members().generation(), kind, List.of(nodes)))));
    }

    @Test
    void aRepeatedRecoveryRemembersThatAPartitionHadNoIntactReplica() {
        create(1, 3, 4);
        recover();
        choose(Kind.SALVAGE, nameOn(1));

        image = QuorumRecoveryRules.recover(image, 1, Map.of(1, "a"), Map.of(), 2 * INDEX, 2);

        RecoveryState state = RecoveryState.of(image);
        assertThat(state.progress().salvaged()).containsOnly(Map.entry(TOPIC, Set.of(0)));
        apply(new SafetyCommand.FinishRecovery());
        assertThat(RecoveryState.of(image).progress().salvaged()).isEmpty();
    }

    @Test
    void aRepeatedRecoveryRemembersTheReplicationFactorAndWhoWasShutOut() {
        create(1, 3, 4);
        recover();
        choose(Kind.MINORITY, nameOn(1), 1);

        image = QuorumRecoveryRules.recover(image, 1, Map.of(1, "a", 3, "new"), Map.of(2, "b"), 2 * INDEX, 2);

        RecoveryState state = RecoveryState.of(image);
        assertThat(state.progress().replicationFactors()).containsOnly(Map.entry(TOPIC, 3));
        assertThat(state.shutOut()).containsOnlyKeys(2, 4, 5);
        assertThat(state.progress().incomplete()).containsOnly(Map.entry(TOPIC, Set.of(0)));
        apply(new SafetyCommand.FinishRecovery());
        assertThat(RecoveryState.of(image).isUnfinished()).isFalse();
        assertThat(RecoveryState.of(image).shutOut()).isEqualTo(state.shutOut());
    }

    @Test
    void aShareGroupForgetsDeliveriesBeyondARecoveredLog() {
        ShareProgress progress =
                new ShareProgress("g", "orders", 0, 10, List.of(new ShareRun(2, 1, false), new ShareRun(5, 1, true)));

        assertThat(progress.endOffset()).isEqualTo(17);
        assertThat(progress.upTo(13).runs()).containsExactly(new ShareRun(2, 1, false), new ShareRun(1, 1, true));
        assertThat(progress.upTo(4)).isEqualTo(new ShareProgress("g", "orders", 0, 4, List.of()));
    }

    @Test
    void twoRecoveriesOfOneImageShareNoEpochAndNoNewDirectory() {
        apply(new MetadataCommand.CreateTopic(TOPIC, "orders", 1, 1, List.of(), Map.of()));
        TopicInfo rival = QuorumRecoveryRules.recover(image, 3, Map.of(3, "c"), Map.of(), INDEX, 2)
                .topic(TOPIC)
                .orElseThrow();

        assertThat(Math.abs(
                        recover().leaderEpoch() - rival.partitions().getFirst().leaderEpoch()))
                .isGreaterThan(1_000);
        Map<String, String> own = image.topic(TOPIC).orElseThrow().configs();
        Map<String, String> disabled =
                Map.of(StorageGenerations.KEY, StorageGenerations.afterDisabling(own, INDEX + 9));
        assertThat(StorageGenerations.hasGivenUp(disabled, generation(own))).isTrue();
        assertThat(List.of(0L, 77L, generation(rival.configs())))
                .doesNotContain(generation(own))
                .noneMatch(other -> StorageGenerations.hasGivenUp(own, other))
                .noneMatch(other -> StorageGenerations.hasGivenUp(disabled, other));
    }

    private static long generation(Map<String, String> configs) {
        return Long.parseLong(configs.getOrDefault(StorageGenerations.KEY, "0"));
    }

    @Test
    void aPartitionThatIsAddedAgainContinuesAfterItsUploads() {
        create(1, 2);
        int epoch = recover().leaderEpoch();
        apply(new MetadataCommand.CreatePartitions("orders", 2, List.of(List.of(1, 2))));

        PartitionInfo added = image.partition(TOPIC, 1).orElseThrow();
        assertThat(added.recovery()).contains(new PartitionInfo.Recovery(1, epoch, List.of()));
        assertThat(added.members().firstLeader()).isEqualTo(PartitionInfo.NO_LEADER);
        assertThat(added.needsRepairFromBucket()).isTrue();
        assertThat(generation(image.topic(TOPIC).orElseThrow().configs())).isZero();
    }
}
