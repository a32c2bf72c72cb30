package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange.Kind;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The effects of reassignments on the image. */
class ReassignmentRulesTest {

    private static final UUID TOPIC = new UUID(7, 7);
    private MetadataImage image = cluster(6, List.of(1, 2, 3));
    private long index = 100;

    private static MetadataImage cluster(int nodes, List<Integer> replicas) {
        MetadataImage image = accepted(MetadataImage.EMPTY, new MetadataCommand.InitCluster("c"), 1);
        for (int id = 1; id <= nodes; id++) {
            image = accepted(
                    image,
                    new MetadataCommand.RegisterNode(
                            "c",
                            id,
                            new UUID(0, id),
                            List.of(),
                            "m:" + id,
                            "p:" + id,
                            Optional.empty(),
                            new UUID(0, 0)),
                    1 + id);
        }
        return accepted(
                image, new MetadataCommand.CreateTopic(TOPIC, "orders", 0, 0, List.of(replicas), Map.of()), nodes + 2);
    }

    private static MetadataImage accepted(MetadataImage image, MetadataCommand command, long index) {
        return ((Outcome.Changed) MetadataRules.apply(image, command, index)).image();
    }

    private Optional<Refusal> propose(MetadataCommand command) {
        return switch (MetadataRules.apply(image, command, ++index)) {
            case Outcome.Changed changed -> {
                image = changed.image();
                yield Optional.empty();
            }
            case Outcome.Refused refused -> Optional.of(refused.reason());
        };
    }

    private Optional<Refusal> reassign(Integer... target) {
        return propose(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(target), true));
    }

    private void change(Kind kind, Integer... nodes) {
        change(partition().members().generation(), kind, nodes);
    }

    private void change(long generation, Kind kind, Integer... nodes) {
        assertThat(propose(new MetadataCommand.ChangeMembers(
                        List.of(new MetadataCommand.MembersChange(TOPIC, 0, generation, kind, List.of(nodes))))))
                .isEmpty();
    }

    /** What a leader does who finds that the replicas wanted have all records. */
    private void finish() {
        change(Kind.BEGIN, partition().wanted().toArray(Integer[]::new));
        change(Kind.END);
    }

    private Set<Integer> voters() {
        return partition().members().voters();
    }

    private PartitionInfo partition() {
        return image.topic(TOPIC).orElseThrow().partitions().getFirst();
    }

    @Test
    void replicasThatLeaveStayUntilOthersDecide() {
        assertThat(reassign(4, 2)).isEmpty();
        assertThat(partition().replicas()).containsExactly(4, 2, 1, 3);
        assertThat(partition().adding()).containsExactly(4);
        assertThat(partition().removing()).containsExactly(1, 3);
        assertThat(voters()).containsExactlyInAnyOrder(1, 2, 3);
        finish();
        assertThat(partition().replicas()).containsExactly(4, 2);
        assertThat(partition().reassignment()).isEmpty();
        assertThat(voters()).containsExactlyInAnyOrder(2, 4);
        assertThat(partition().members().learners()).isEmpty();
    }

    @Test
    void anotherTargetKeepsThoseWhoDecideAlready() {
        reassign(4, 2, 3);
        reassign(5, 2, 3);
        assertThat(partition().replicas()).containsExactly(5, 2, 3, 1);
        change(Kind.BEGIN, 5, 2, 3);
        reassign(6, 2, 3);
        assertThat(partition().replicas()).containsExactly(6, 2, 3, 5, 1);
        assertThat(partition().adding()).containsExactly(6);
        assertThat(partition().removing()).containsExactly(5, 1);
    }

    @Test
    void aCancelledMoveGoesBackAndThenIsOver() {
        assertThat(propose(new MetadataCommand.CancelReassignment(TOPIC, 0)))
                .contains(Refusal.NO_REASSIGNMENT_IN_PROGRESS);
        reassign(4, 5, 6);
        change(Kind.BEGIN, 4, 5, 6);
        assertThat(propose(new MetadataCommand.CancelReassignment(TOPIC, 0))).isEmpty();
        assertThat(partition().replicas()).containsExactly(1, 2, 3, 4, 5, 6);
        assertThat(partition().adding()).isEmpty();
        assertThat(partition().removing()).containsExactly(4, 5, 6);
        change(Kind.TAKE_BACK);
        assertThat(partition().replicas()).containsExactly(1, 2, 3);
        assertThat(partition().reassignment()).isEmpty();
        reassign(4, 5, 6);
        assertThat(propose(new MetadataCommand.CancelReassignment(TOPIC, 0))).isEmpty();
        assertThat(partition().reassignment()).as("nothing had begun").isEmpty();
    }

    @Test
    void aChangeOfMembersThatAreNoMoreIsIgnored() {
        reassign(4, 2, 3);
        long before = partition().members().generation();
        change(Kind.BEGIN, 4, 2, 3);
        change(before, Kind.END);
        assertThat(voters()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(partition().members().next()).hasSize(3);
    }

    @Test
    void ofTwoMembersOneGoesOnAlone() {
        change(Kind.BEGIN, 1, 2);
        change(Kind.END);
        change(Kind.GO_ALONE, 1);
        assertThat(voters()).containsExactly(1);
        assertThat(partition().replicas()).containsExactly(1, 2, 3);
        change(Kind.GO_ALONE, 2);
        assertThat(voters()).containsExactly(1);
    }

    @Test
    void aReplicaThatBeginsAnewDoesNotCountUntilItHasAll() {
        ReplicaName old = partition().members().nameOn(3).orElseThrow();
        assertThat(renew(3)).isEmpty();
        PartitionMembers members = partition().members();
        assertThat(members.voters()).containsExactlyInAnyOrder(1, 2);
        assertThat(members.current()).contains(old);
        assertThat(members.learners())
                .singleElement()
                .isNotEqualTo(old)
                .extracting(ReplicaName::node)
                .isEqualTo(3);
        assertThat(renew(2)).as("one of three is too few").contains(Refusal.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        finish();
        assertThat(voters()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(partition().members().current()).doesNotContain(old);
    }

    private Optional<Refusal> renew(int node) {
        return propose(new MetadataCommand.RenewReplica(TOPIC, 0, node));
    }

    @Test
    void nothingOnNewDisksIsTakenForWhatWasOnTheOldOnes() {
        propose(new MetadataCommand.RegisterNode(
                "c", 2, new UUID(1, 2), List.of(), "m:2", "p:2", Optional.empty(), new UUID(0, 0)));
        assertThat(voters()).as("the same disks").containsExactlyInAnyOrder(1, 2, 3);
        propose(new MetadataCommand.RegisterNode(
                "c", 2, new UUID(2, 2), List.of(), "m:2", "p:2", Optional.empty(), new UUID(9, 9)));
        assertThat(voters()).containsExactlyInAnyOrder(1, 3);
    }

    @Test
    void aMemberWhoseDiskReturnsResumesOnlyIfThePartitionNeedsIt() {
        image = image.withFeatureLevel(FeatureLevels.Feature.RETURNING_DISKS.level());
        Map<UUID, Long> kept = loseDisks(2, 3);
        registerWithOtherDisk(2, kept);
        assertThat(voters()).containsExactlyInAnyOrder(1, 2);
        registerWithOtherDisk(3, kept);
        assertThat(voters()).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aMemberDoesNotResumeAtLevel8OrOnceItsReplacementVotes() {
        image = image.withFeatureLevel(8);
        Map<UUID, Long> kept = loseDisks(2, 3);
        registerWithOtherDisk(2, kept);
        assertThat(voters()).containsExactly(1);
        image = image.withFeatureLevel(FeatureLevels.Feature.RETURNING_DISKS.level());
        propose(new MetadataCommand.ChangeMembers(
                List.of(new MembersChange(TOPIC, 0, partition().members().generation(), Kind.BEGIN, List.of(1, 2)))));
        registerWithOtherDisk(2, kept);
        assertThat(voters()).containsExactly(1);
    }

    /** Returns the replica that each of the lost disks has. */
    private Map<UUID, Long> loseDisks(int... nodes) {
        long incarnation = partition().members().nameOn(1).orElseThrow().incarnation();
        for (int node : nodes) {
            registerWithOtherDisk(node, Map.of());
        }
        return Map.of(PartitionIds.of(TOPIC, 0), incarnation);
    }

    private void registerWithOtherDisk(int node, Map<UUID, Long> kept) {
        UUID fresh = new UUID(index, node);
        assertThat(propose(new MetadataCommand.RegisterNode(
                        "c", node, fresh, List.of(), "m", "p", Optional.empty(), fresh, kept, FeatureLevels.NEWEST)))
                .isEmpty();
    }

    @Test
    void anotherOrderIsDoneAtOnce() {
        reassign(3, 1, 2);
        assertThat(partition().replicas()).containsExactly(3, 1, 2);
        assertThat(partition().reassignment()).isEmpty();
    }

    @Test
    void invalidRequestsAreRefused() {
        assertThat(reassign()).contains(Refusal.INVALID_REPLICA_ASSIGNMENT);
        assertThat(reassign(1, 1)).contains(Refusal.INVALID_REPLICA_ASSIGNMENT);
        assertThat(reassign(1, 2, 9)).contains(Refusal.INVALID_REPLICA_ASSIGNMENT);
        assertThat(reassign(-1, 2, 3)).contains(Refusal.INVALID_REPLICA_ASSIGNMENT);
        assertThat(propose(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(1, 2), false)))
                .contains(Refusal.INVALID_REPLICATION_FACTOR);
        assertThat(propose(new MetadataCommand.ReassignPartition(TOPIC, 1, List.of(1, 2, 3), true)))
                .contains(Refusal.UNKNOWN_TOPIC);
        assertThat(propose(new MetadataCommand.CancelReassignment(new UUID(8, 8), 0)))
                .contains(Refusal.UNKNOWN_TOPIC);
        reassign(4, 2, 3);
        assertThat(propose(new MetadataCommand.UnregisterNode(4))).contains(Refusal.NODE_IN_USE);
        assertThat(propose(new MetadataCommand.UnregisterNode(1))).contains(Refusal.NODE_IN_USE);
    }

    private void fence(int node) {
        propose(new MetadataCommand.FenceNode(
                node, image.node(node).orElseThrow().epoch()));
    }

    private Optional<Refusal> recover(int node) {
        return recover(node, Map.of());
    }

    private Optional<Refusal> recover(int node, Map<Integer, Long> failed) {
        return propose(new MetadataCommand.RecoverPartition(TOPIC, 0, node, failed, true));
    }

    private void elected(int node, int epoch) {
        propose(new MetadataCommand.LeadersElected(List.of(new MetadataCommand.ElectedLeader(TOPIC, 0, node, epoch))));
    }

    @Test
    void aPartitionIsBroughtBackOnlyWithoutItsMajorityAndFromALiveReplica() {
        elected(1, 5);
        assertThat(recover(3)).contains(Refusal.ELECTION_NOT_NEEDED);
        fence(1);
        assertThat(recover(3)).contains(Refusal.ELECTION_NOT_NEEDED);
        fence(2);
        assertThat(recover(2)).contains(Refusal.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        assertThat(recover(4)).contains(Refusal.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        assertThat(recover(3)).isEmpty();
        assertThat(partition().replicas()).containsExactly(3);
        assertThat(partition().recovery()).contains(new PartitionInfo.Recovery(3, 5, List.of(1, 2)));
        assertThat(partition().leader()).isEqualTo(PartitionInfo.NO_LEADER);
        assertThat(recover(3)).contains(Refusal.ELECTION_NOT_NEEDED);
    }

    @Test
    void replicasThatFailedOnLivingNodesAreNoMajority() {
        Map<Integer, Long> failed = Map.of(1, epochOf(1), 2, epochOf(2));
        assertThat(recover(3, Map.of(1, epochOf(1)))).contains(Refusal.ELECTION_NOT_NEEDED);
        assertThat(recover(3, Map.of(1, epochOf(1), 2, epochOf(2) - 1)))
                .as("node 2 was started again")
                .contains(Refusal.ELECTION_NOT_NEEDED);
        assertThat(recover(2, failed)).as("damaged itself").contains(Refusal.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        assertThat(recover(3, failed)).isEmpty();
        assertThat(partition().replicas()).containsExactly(3);
    }

    @Test
    void whenAllHaveFailedOneGoesOnUnderAnotherName() {
        ReplicaName before = partition().members().nameOn(2).orElseThrow();
        Map<Integer, Long> all = Map.of(1, epochOf(1), 2, epochOf(2), 3, epochOf(3));
        assertThat(propose(new MetadataCommand.RecoverPartition(TOPIC, 0, 2, all, false)))
                .as("as the release that wrote it decided")
                .contains(Refusal.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        assertThat(recover(2, all)).isEmpty();
        assertThat(partition().replicas()).containsExactly(2);
        assertThat(partition().members().current()).singleElement().satisfies(name -> {
            assertThat(name.node()).isEqualTo(2);
            assertThat(name.incarnation()).isGreaterThan(before.incarnation());
        });
        assertThat(partition().members().learners()).isEmpty();
    }

    private long epochOf(int node) {
        return image.node(node).orElseThrow().epoch();
    }

    @Test
    void theReplicasGivenUpLeadNoMore() {
        elected(1, 5);
        fence(1);
        fence(2);
        recover(3);
        elected(2, 9);
        assertThat(partition().leader()).isEqualTo(PartitionInfo.NO_LEADER);
        elected(3, 6);
        assertThat(partition().leader()).isEqualTo(3);
    }

    @Test
    void aMoveThatLostTheMajorityOfEitherSideIsGivenUp() {
        reassign(1, 4, 5);
        change(Kind.BEGIN, 1, 4, 5);
        fence(4);
        fence(5);
        assertThat(recover(1)).isEmpty();
        assertThat(partition().reassignment()).isEmpty();
        assertThat(partition().recovery().orElseThrow().givenUp()).containsExactly(4, 5, 2, 3);
    }

    /** Whatever is asked in whatever order, no node may drop a replica that decides. */
    @Test
    void everyReplicaThatDecidesStays() throws Exception {
        Seeds.run("reassignments", 200, this::askAndChange);
    }

    private void askAndChange(SplittableRandom random) {
        image = cluster(6, List.of(1, 2, 3));
        for (int step = 0; step < 20; step++) {
            switch (random.nextInt(5)) {
                case 0, 1 -> {
                    Integer[] target = random.ints(random.nextInt(1, 5), 1, 7)
                            .distinct()
                            .boxed()
                            .toArray(Integer[]::new);
                    assertThat(reassign(target)).isEmpty();
                }
                case 2 -> propose(new MetadataCommand.CancelReassignment(TOPIC, 0));
                case 3 -> change(random.nextBoolean() ? Kind.END : Kind.TAKE_BACK);
                default -> change(Kind.BEGIN, partition().wanted().toArray(Integer[]::new));
            }
            PartitionInfo partition = partition();
            Set<Integer> deciding = PartitionMembers.nodes(partition.members().current());
            deciding.addAll(PartitionMembers.nodes(partition.members().next()));
            assertThat(partition.replicas())
                    .containsAll(deciding)
                    .doesNotHaveDuplicates()
                    .startsWith(partition.wanted().toArray(Integer[]::new));
            partition
                    .replicas()
                    .forEach(
                            node -> assertThat(partition.members().nameOn(node)).isPresent());
        }
    }
}
