package io.barnabas.net.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.LedPartition.Follower;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange.Kind;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leaders that ask real metadata for other members. */
class IsrChangeTest {

    private static final UUID TOPIC = new UUID(7, 0);
    private static final int NODES = 5;

    private MetadataImage image = MetadataImage.EMPTY;
    private final Set<Integer> behind = new HashSet<>();

    private void cluster(List<Integer> replicas) {
        image = MetadataImage.EMPTY;
        behind.clear();
        apply(new MetadataCommand.InitCluster("c"));
        for (int id = 1; id <= NODES; id++) {
            apply(new MetadataCommand.RegisterNode(
                    "c", id, new UUID(0, id), List.of(), "m:" + id, "p:" + id, Optional.empty(), new UUID(0, id)));
        }
        apply(new MetadataCommand.CreateTopic(TOPIC, "t", 0, 0, List.of(replicas), Map.of()));
    }

    private void apply(MetadataCommand command) {
        Outcome outcome = MetadataRules.apply(image, command, image.index() + 1);
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        image = ((Outcome.Changed) outcome).image();
    }

    private PartitionInfo partition() {
        return image.partition(TOPIC, 0).orElseThrow();
    }

    private IsrChange step(int leader) {
        Map<Integer, Follower> followers = new HashMap<>();
        for (int node = 1; node <= NODES; node++) {
            followers.put(node, new Follower(image.isLive(node), !behind.contains(node), false, 0, 0));
        }
        followers.remove(leader);
        boolean canEnd = !partition().members().next().isEmpty();
        LedPartition led = new LedPartition(1, partition().members().generation(), canEnd, followers);
        return IsrChange.of(partition(), leader, led, peers(behind::contains));
    }

    private IsrChange.Peers peers(IntPredicate isLagging) {
        return new IsrChange.Peers(image::isLive, isLagging, node -> !image.isLive(node));
    }

    /** Takes steps until there is nothing to do; gives the leader at the end. */
    private int settle(int first) {
        int leader = first;
        for (int steps = 0; steps < 10; steps++) {
            switch (step(leader)) {
                case IsrChange.Renew renew -> throw new AssertionError("no replica is outdated");
                case IsrChange.YieldLeadership _ -> throw new AssertionError("only IsrRule decides that");
                case IsrChange.Rest rest -> {
                    return leader;
                }
                case IsrChange.TransferLeadership(int node) -> {
                    assertThat(partition().members().voters()).contains(node);
                    leader = node;
                }
                case IsrChange.Change(Kind kind, List<Integer> nodes) ->
                    apply(new MetadataCommand.ChangeMembers(List.of(
                            new MembersChange(TOPIC, 0, partition().members().generation(), kind, nodes))));
            }
            assertThat(partition().members().voters()).contains(leader);
        }
        throw new AssertionError("no end: " + partition());
    }

    /** Every way from up to four of five nodes to up to four others, with every leader. */
    @Test
    @Tag("cluster")
    void everyMoveArrives() {
        List<Set<Integer>> sets = new ArrayList<>();
        for (int bits = 1; bits < 1 << NODES; bits++) {
            Set<Integer> nodes = new TreeSet<>();
            for (int node = 1; node <= NODES; node++) {
                if ((bits >> node - 1 & 1) != 0) {
                    nodes.add(node);
                }
            }
            if (nodes.size() < NODES) {
                sets.add(nodes);
            }
        }
        for (Set<Integer> from : sets) {
            for (Set<Integer> to : sets) {
                for (int leader : from) {
                    cluster(List.copyOf(from));
                    apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.copyOf(to), true));
                    int last = settle(leader);
                    assertThat(partition().reassignment()).isEmpty();
                    assertThat(partition().members().voters()).isEqualTo(to).contains(last);
                    assertThat(partition().replicas()).containsExactlyInAnyOrderElementsOf(to);
                }
            }
        }
    }

    @Test
    void aReplicaThatStaysBehindNoLongerCountsUntilItHasAll() {
        cluster(List.of(1, 2, 3));
        behind.add(3);
        settle(1);
        assertThat(partition().members().voters()).containsExactlyInAnyOrder(1, 2);
        behind.clear();
        settle(1);
        assertThat(partition().members().voters()).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void threeReplicasSurviveTwoLossesOneAfterTheOther() {
        cluster(List.of(1, 2, 3));
        lose(3);
        settle(1);
        lose(2);
        settle(1);
        assertThat(partition().members().voters()).containsExactly(1);
    }

    @Test
    void aPartnerThatOnlyLagsLeavesOnlyForALearnerThatKeepsUp() {
        cluster(List.of(1, 2, 3));
        behind.add(3);
        settle(1);
        behind.add(2);
        settle(1);
        assertThat(partition().members().voters()).containsExactlyInAnyOrder(1, 2);

        behind.remove(3);

        assertThat(step(1)).isEqualTo(new IsrChange.Change(Kind.BEGIN, List.of(1, 3)));
        change(Kind.BEGIN, List.of(1, 3));
        LedPartition waiting = new LedPartition(1, partition().members().generation(), false, Map.of());
        assertThat(IsrChange.of(partition(), 1, waiting, peers(behind::contains)))
                .isInstanceOf(IsrChange.Rest.class);
    }

    @Test
    void aLowerReplicationFactorKeepsTheSecondCopyUntilAnotherHasAll() {
        cluster(List.of(1, 2, 3));
        lose(2);
        apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(1, 2), true));

        settle(1);
        assertThat(partition().members().voters()).containsExactlyInAnyOrder(1, 3);

        behind.clear();
        apply(new MetadataCommand.UnfenceNode(2, image.node(2).orElseThrow().epoch()));
        settle(1);
        assertThat(partition().replicas()).containsExactly(1, 2);
    }

    private void lose(int node) {
        behind.add(node);
        stopServing(node);
    }

    private void stopServing(int node) {
        apply(new MetadataCommand.FenceNode(node, image.node(node).orElseThrow().epoch()));
    }

    /** A node that stops leaves first and ends its replicas last. */
    @Test
    void aReplicaDoesNotJoinWhileItsNodeStopsThoughItKeepsUp() {
        cluster(List.of(1, 2));
        lose(2);
        settle(1);
        behind.clear();
        assertThat(step(1)).isInstanceOf(IsrChange.Rest.class);
        assertThat(partition().members().voters()).containsExactly(1);
        apply(new MetadataCommand.UnfenceNode(2, image.node(2).orElseThrow().epoch()));
        settle(1);
        assertThat(partition().members().voters()).containsExactlyInAnyOrder(1, 2);
    }

    /** Either member of two in the middle of a change that needs both, in both directions. */
    @Test
    void aChangeThatNeedsALostNodeIsTakenBack() {
        for (List<Integer> next : List.of(List.of(1), List.of(1, 2), List.of(1, 3))) {
            cluster(List.of(1, 2));
            apply(new MetadataCommand.ReassignPartition(TOPIC, 0, next, true));
            apply(new MetadataCommand.ChangeMembers(
                    List.of(new MembersChange(TOPIC, 0, partition().members().generation(), Kind.BEGIN, next))));
            lose(2);
            assertThat(IsrChange.alone(partition(), 1, behind::contains))
                    .isEqualTo(new IsrChange.Change(Kind.TAKE_BACK, List.of()));
            LedPartition waiting = new LedPartition(
                    1, partition().members().generation(), false, Map.of(2, new Follower(false, false, false, 0, 0)));
            assertThat(IsrChange.of(partition(), 1, waiting, peers(behind::contains)))
                    .isEqualTo(new IsrChange.Change(Kind.TAKE_BACK, List.of()));
            settle(1);
            assertThat(partition().members().voters()).contains(1).doesNotContain(2);
        }
    }

    @Test
    void aChangeThatNeedsAFencedNodeIsTakenBackAtOnceAndNotBegunAgain() {
        cluster(List.of(1, 2, 3));
        apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(1, 2), true));
        change(Kind.BEGIN, List.of(1, 2));
        stopServing(2);

        assertThat(stepOfWaitingLeader()).isEqualTo(new IsrChange.Change(Kind.TAKE_BACK, List.of()));
        change(Kind.TAKE_BACK, List.of());
        assertThat(step(1)).isInstanceOf(IsrChange.Rest.class);

        apply(new MetadataCommand.UnfenceNode(2, image.node(2).orElseThrow().epoch()));
        settle(1);
        assertThat(partition().replicas()).containsExactly(1, 2);
    }

    @Test
    void aChangeIsTakenBackWhenThePresentMembersNeedAFencedNode() {
        cluster(List.of(1, 2));
        apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(1, 2, 3), true));
        change(Kind.BEGIN, List.of(1, 2, 3));
        stopServing(3);
        assertThat(stepOfWaitingLeader()).as("nodes 1 and 2 can end it").isInstanceOf(IsrChange.Rest.class);

        apply(new MetadataCommand.UnfenceNode(3, image.node(3).orElseThrow().epoch()));
        stopServing(2);
        assertThat(stepOfWaitingLeader()).isEqualTo(new IsrChange.Change(Kind.TAKE_BACK, List.of()));
    }

    private void change(Kind kind, List<Integer> nodes) {
        apply(new MetadataCommand.ChangeMembers(
                List.of(new MembersChange(TOPIC, 0, partition().members().generation(), kind, nodes))));
    }

    /** The step of node 1 while its change cannot end yet, and no follower has been behind for the lag time. */
    private IsrChange stepOfWaitingLeader() {
        LedPartition led = new LedPartition(1, partition().members().generation(), false, Map.of());
        return IsrChange.of(partition(), 1, led, peers(_ -> false));
    }

    @Test
    void theOneThatIsLeftOfTwoGoesOnThoughItDidNotLead() {
        cluster(List.of(1, 2));
        assertThat(IsrChange.alone(partition(), 2, node -> false))
                .as("it may be back soon")
                .isInstanceOf(IsrChange.Rest.class);
        assertThat(IsrChange.alone(partition(), 2, node -> true))
                .isEqualTo(new IsrChange.Change(Kind.GO_ALONE, List.of(2)));
    }

    @Test
    void replicasThatLeaveStayWhileOthersLackRecords() {
        cluster(List.of(1, 2, 3));
        apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(1, 4, 5), true));
        behind.add(5);
        settle(1);
        assertThat(partition().members().voters()).containsExactlyInAnyOrder(1, 2, 3, 4);
        behind.clear();
        settle(1);
        assertThat(partition().members().voters()).containsExactlyInAnyOrder(1, 4, 5);
    }
}
