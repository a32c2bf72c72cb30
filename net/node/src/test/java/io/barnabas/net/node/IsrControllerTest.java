package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.ElectedLeader;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.Route;
import io.barnabas.net.broker.network.rules.RouteState;
import io.barnabas.net.broker.network.rules.RouteTable;
import io.barnabas.net.node.rules.ElectionsFirst;
import io.barnabas.net.node.settings.NodeConfig.LeaderBalance;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Node 1 leads many partitions, and checks only those that need it. The test runs each check, and sets the clock. */
class IsrControllerTest {

    private static final UUID TOPIC = new UUID(2, 2);
    private static final UUID ORPHANED = new UUID(3, 3);
    private static final UUID PAIR = new UUID(4, 4);
    private static final UUID FIRST = PartitionIds.of(TOPIC, 0);
    private static final UUID ONE = PartitionIds.of(TOPIC, 7);
    private static final Duration LAG_TIME = Duration.ofSeconds(10);
    private static final Duration BALANCE_EVERY = Duration.ofSeconds(40);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final FakeQuorum quorum = new FakeQuorum();
    private final CountingHost host = new CountingHost(quorum);
    private long nowNs;
    private int minInsyncReplicas = 1;
    private NetworkState network = NetworkState.UNKNOWN;
    private final Task task = new IsrController(
                    1,
                    quorum,
                    host,
                    new LeaderBalance(true, BALANCE_EVERY),
                    LAG_TIME,
                    (_, _) -> minInsyncReplicas,
                    () -> network,
                    () -> nowNs)
            .task();

    private void lead(int partitions, Integer... replicas) {
        quorum.apply(new MetadataCommand.CreateTopic(
                TOPIC, "orders", -1, -1, Collections.nCopies(partitions, List.of(replicas)), Map.of()));
        elect(TOPIC, partitions, 1, 0);
        run(task.pause().get());
        host.lookups.set(0);
    }

    private void elect(UUID topic, int partitions, int node, int epoch) {
        quorum.apply(new MetadataCommand.LeadersElected(IntStream.range(0, partitions)
                .mapToObj(number -> new ElectedLeader(topic, number, node, epoch))
                .toList()));
    }

    private void run(Duration time) {
        for (long left = time.dividedBy(task.pause().get()); left > 0; left--) {
            nowNs += task.pause().get().toNanos();
            assertThatCode(task.step()::run).doesNotThrowAnyException();
        }
    }

    private Set<Integer> voters(UUID id) {
        return quorum.image().partitionOf(id).orElseThrow().members().voters();
    }

    private int withVoters(Integer... nodes) {
        return quorum.image()
                .partitionIds(partition -> partition.members().voters().equals(Set.of(nodes)))
                .size();
    }

    @Test
    void idlePartitionsAreNotChecked() {
        lead(1_000, 1, 2, 3);
        run(Duration.ofSeconds(50));
        assertThat(host.lookups).hasValue(0);

        host.changed.add(ONE);
        run(Duration.ofSeconds(5));
        assertThat(host.lookups).as("at the change, and once more").hasValue(2);
    }

    @Test
    void aSlowFollowerLeavesAfterTheLagTimeAndJoinsWhenItKeepsUp() {
        lead(1_000, 1, 2, 3);
        host.slow.put(ONE, 3);
        host.changed.add(ONE);
        run(LAG_TIME);
        assertThat(voters(ONE)).containsExactlyInAnyOrder(1, 2, 3);

        run(Duration.ofSeconds(2));
        assertThat(voters(ONE)).containsExactlyInAnyOrder(1, 2);

        host.slow.clear();
        host.changed.add(ONE);
        run(Duration.ofSeconds(1));
        assertThat(withVoters(1, 2, 3)).isEqualTo(1_000);
        assertThat(host.lookups).hasValueLessThan(15);
    }

    @Test
    void aFollowerWithAConstantDelayBelowTheLagTimeStays() {
        lead(1, 1, 2, 3);
        host.distant = 3;
        for (int second = 0; second < 60; second++) {
            host.followerOffset = Math.max(0, ++host.leaderOffset - 3);
            host.changed.add(FIRST);
            run(Duration.ofSeconds(1));
            assertThat(voters(FIRST)).containsExactlyInAnyOrder(1, 2, 3);
        }
    }

    @Test
    void outdatedReplicasLeaveTheIsrThenBeginAnewAndJoin() {
        int partitions = 3 * IsrController.MOST_RENEWALS_AT_ONCE;
        lead(partitions, 1, 2, 3);
        host.outdated.add(membersOfFirst().nameOn(3).orElseThrow());
        host.changed.addAll(quorum.image().partitionIds(_ -> true));
        long index = quorum.image().index();

        run(LAG_TIME);
        assertThat(quorum.image().index()).as("no voter is renewed").isEqualTo(index);

        run(Duration.ofSeconds(5));
        assertThat(withVoters(1, 2, 3)).isEqualTo(partitions);
        assertThat(quorum.image()
                        .partitionIds(partition -> partition.members().current().containsAll(host.outdated)))
                .isEmpty();
    }

    @Test
    void theLeaderOfAPairNeitherRemovesItsFollowerNorYieldsForLag() {
        lead(1, 1, 2);

        fallBehind(Duration.ofMinutes(2));

        assertThat(voters(FIRST)).containsExactlyInAnyOrder(1, 2);
        assertThat(host.transfers).isEmpty();
    }

    @Test
    void aLeaderThatBothFollowersLagBehindYieldsAndThenWaitsLonger() {
        lead(1, 1, 2, 3);
        fallBehind(LAG_TIME.plusSeconds(2));
        awaitTransfers(1);
        assertThat(voters(FIRST)).containsExactlyInAnyOrder(1, 2, 3);

        for (int lagTimes : List.of(2, 4, 8, 16, 16)) {
            host.transfers.remove(FIRST).completeExceptionally(new IOException("too slow"));
            fallBehind(LAG_TIME.multipliedBy(lagTimes).minusSeconds(3));
            assertThat(host.transfers).isEmpty();
            await().atMost(TIMEOUT).pollInSameThread().until(() -> {
                fallBehind(Duration.ofSeconds(1));
                return !host.transfers.isEmpty();
            });
        }
        assertThat(voters(FIRST)).containsExactlyInAnyOrder(1, 2, 3);
    }

    /** The leader's log grows, and no follower's does. */
    private void fallBehind(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            host.leaderOffset++;
            host.changed.add(FIRST);
            run(Duration.ofSeconds(1));
        }
    }

    @Test
    void aPairThatNeedsTwoCopiesShrinksOnlyToTakeInAThirdReplica() {
        minInsyncReplicas = 2;
        lead(10, 1, 2, 3);
        fence(3);
        run(LAG_TIME.plusSeconds(2));

        fence(2);
        run(Duration.ofMinutes(2));
        assertThat(withVoters(1, 2)).isEqualTo(10);

        host.silent.remove(3);
        quorum.apply(new MetadataCommand.UnfenceNode(
                3, quorum.image().node(3).orElseThrow().epoch()));
        run(Duration.ofSeconds(2));
        assertThat(withVoters(1, 3)).isEqualTo(10);
    }

    @Test
    void aPairDoesNotShrinkForAThirdReplicaThatHasStopped() {
        minInsyncReplicas = 2;
        lead(1, 1, 2, 3);
        host.slow.put(FIRST, 3);
        host.changed.add(FIRST);
        run(LAG_TIME.plusSeconds(2));
        host.followerOffset = -1;
        fence(2);
        run(Duration.ofMinutes(2));
        assertThat(voters(FIRST)).containsExactlyInAnyOrder(1, 2);

        host.followerOffset = 0;
        host.changed.add(FIRST);
        run(Duration.ofSeconds(2));
        assertThat(voters(FIRST)).containsExactly(1);
    }

    @Test
    void aPairShrinksAsSoonAsOneCopyIsAllowed() {
        minInsyncReplicas = 2;
        lead(10, 1, 2);
        fence(2);
        run(LAG_TIME.plusSeconds(2));
        assertThat(withVoters(1, 2)).isEqualTo(10);

        minInsyncReplicas = 1;
        quorum.apply(new MetadataCommand.AlterConfigs(
                new ConfigResource.AllNodes(), Map.of("min.insync.replicas", "1"), List.of()));
        run(Duration.ofSeconds(1));

        assertThat(withVoters(1)).isEqualTo(10);
    }

    private void fence(int node) {
        host.silent.add(node);
        quorum.apply(new MetadataCommand.FenceNode(
                node, quorum.image().node(node).orElseThrow().epoch()));
    }

    @Test
    void aSuspendedMemberTakesBackAChangeAndGivesWayToItsPartner() {
        quorum.apply(new MetadataCommand.CreateTopic(TOPIC, "orders", -1, -1, List.of(List.of(2, 1)), Map.of()));
        quorum.apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(2, 1, 3), true));
        quorum.apply(new MetadataCommand.ChangeMembers(List.of(new MembersChange(
                TOPIC, 0, membersOfFirst().generation(), MembersChange.Kind.BEGIN, List.of(2, 1, 3)))));
        assertThat(membersOfFirst().next()).hasSize(3);

        host.suspended.add(PartitionIds.of(TOPIC, 0));
        run(Duration.ofSeconds(1));
        assertThat(membersOfFirst().voters()).containsExactly(2);
    }

    @Test
    void theSweepFindsAFollowerWhoseEventWasMissed() {
        lead(10, 1, 2, 3);
        host.slow.put(ONE, 3);

        run(Duration.ofSeconds(62).plus(LAG_TIME));

        assertThat(voters(ONE)).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aSilentNodeLeavesAllPartitionsInAFewEntries() {
        int partitions = IsrController.MOST_CHANGES_AT_ONCE + 500;
        lead(partitions, 1, 2, 3);
        long index = quorum.image().index();
        host.silent.add(3);
        run(LAG_TIME);
        assertThat(host.lookups)
                .as("one check of each, and none during the lag time")
                .hasValue(partitions);

        run(Duration.ofSeconds(3));
        assertThat(withVoters(1, 2)).isEqualTo(partitions);
        assertThat(quorum.image().index() - index).isBetween(3L, 4L);

        host.lookups.set(0);
        run(LAG_TIME.multipliedBy(2));
        assertThat(host.lookups).as("no checks while the node stays away").hasValue(0);
    }

    @Test
    void aLostNodeLeavesTheIsrsAfterTheElectionsOfItsManyPartitions() {
        int partitions = loseNodeWithManyPartitions();

        run(LAG_TIME.plusSeconds(5));
        assertThat(withVoters(1, 2)).isZero();
        assertThat(withVoters(1)).as("a pair cannot write until it has changed").isEqualTo(1);

        elect(ORPHANED, partitions, 2, 1);
        elect(PAIR, 1, 1, 1);
        run(Duration.ofSeconds(1));
        assertThat(withVoters(1, 2)).isEqualTo(partitions);
    }

    @Test
    void aLostNodeLeavesTheIsrsAlthoughManyPartitionsGetNoLeader() {
        int partitions = loseNodeWithManyPartitions();

        run(Duration.ofSeconds(55));
        assertThat(withVoters(1, 2)).isZero();
        run(Duration.ofSeconds(10));

        assertThat(withVoters(1, 2)).isEqualTo(partitions);
    }

    @Test
    void aReplicaJoinsTheIsrDuringManyElections() {
        lead(1, 1, 2, 3);
        UUID id = PartitionIds.of(TOPIC, 0);
        host.slow.put(id, 2);
        host.changed.add(id);
        run(LAG_TIME.plusSeconds(2));
        assertThat(voters(id)).containsExactlyInAnyOrder(1, 3);

        createWithoutLeaders();
        host.slow.clear();
        host.changed.add(id);
        run(Duration.ofSeconds(1));

        assertThat(voters(id)).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void aDrainedNodeTransfersAPartitionWhoseRemovalIsPostponed() {
        lead(1, 1, 2, 3);
        createWithoutLeaders();
        host.silent.add(3);
        run(LAG_TIME.plusSeconds(2));
        assertThat(withVoters(1, 2)).isZero();

        quorum.apply(new MetadataCommand.AlterConfigs(
                new ConfigResource.Node(1), Map.of(NodeOverrides.DRAINED, "true"), List.of()));

        awaitTransfers(1);
    }

    private int createWithoutLeaders() {
        int partitions = 2 * ElectionsFirst.MANY;
        quorum.apply(new MetadataCommand.CreateTopic(
                ORPHANED, "orphaned", -1, -1, Collections.nCopies(partitions, List.of(3, 2, 1)), Map.of()));
        return partitions;
    }

    /** Nodes 1 and 3 each lead the returned number of partitions, and node 3 also leads a pair. */
    private int loseNodeWithManyPartitions() {
        int partitions = createWithoutLeaders();
        quorum.apply(new MetadataCommand.CreateTopic(PAIR, "pair", -1, -1, List.of(List.of(3, 1)), Map.of()));
        elect(ORPHANED, partitions, 3, 0);
        elect(PAIR, 1, 3, 0);
        lead(partitions, 1, 2, 3);
        host.silent.add(3);
        quorum.apply(new MetadataCommand.FenceNode(
                3, quorum.image().node(3).orElseThrow().epoch()));
        return partitions;
    }

    @Test
    void aChangeIsProposedAgainUntilTheQuorumAnswers() {
        lead(10, 1, 2, 3);
        quorum.available(false);
        host.silent.add(3);
        run(LAG_TIME.plusSeconds(2));
        assertThat(withVoters(1, 2)).isZero();

        quorum.available(true);
        run(Duration.ofSeconds(1));
        assertThat(withVoters(1, 2)).isEqualTo(10);
    }

    @Test
    void theFollowerOfAPairGoesOnAloneWhenItsLeaderIsFenced() {
        quorum.apply(new MetadataCommand.CreateTopic(TOPIC, "orders", -1, -1, List.of(List.of(2, 1)), Map.of()));
        run(Duration.ofSeconds(1));

        quorum.apply(new MetadataCommand.FenceNode(
                2, quorum.image().node(2).orElseThrow().epoch()));
        run(task.pause().get());

        assertThat(withVoters(1)).isEqualTo(1);
    }

    @Test
    void aFollowerTakesBackAChangeThatNeedsItsFencedLeader() {
        quorum.apply(new MetadataCommand.CreateTopic(TOPIC, "orders", -1, -1, List.of(List.of(2, 1, 3)), Map.of()));
        quorum.apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(2, 1), true));
        quorum.apply(new MetadataCommand.ChangeMembers(List.of(
                new MembersChange(TOPIC, 0, membersOfFirst().generation(), MembersChange.Kind.BEGIN, List.of(2, 1)))));
        run(Duration.ofSeconds(1));
        assertThat(membersOfFirst().next()).hasSize(2);

        quorum.apply(new MetadataCommand.FenceNode(
                2, quorum.image().node(2).orElseThrow().epoch()));
        run(task.pause().get());

        assertThat(membersOfFirst().next()).isEmpty();
        assertThat(withVoters(1, 2, 3)).isEqualTo(1);
    }

    @Test
    void aMemberOfAPairGoesOnWithTheLearnerWhenTheRouteToItsLeaderFails() {
        quorum.apply(new MetadataCommand.CreateTopic(TOPIC, "orders", -1, -1, List.of(List.of(2, 1, 3)), Map.of()));
        for (MembersChange.Kind kind : List.of(MembersChange.Kind.BEGIN, MembersChange.Kind.END)) {
            List<Integer> nodes = kind == MembersChange.Kind.BEGIN ? List.of(2, 1) : List.of();
            quorum.apply(new MetadataCommand.ChangeMembers(
                    List.of(new MembersChange(TOPIC, 0, membersOfFirst().generation(), kind, nodes))));
        }
        Route cut = new Route(RouteState.GOOD, RouteState.BAD, RouteState.GOOD);

        network = withRoutes(Map.of(2, cut, 3, cut));
        run(Duration.ofSeconds(1));
        assertThat(withVoters(1, 2)).as("this node is the one with the fault").isEqualTo(1);

        network = withRoutes(Map.of(2, cut));
        run(task.pause().get());
        assertThat(withVoters(1)).isEqualTo(1);
    }

    private static NetworkState withRoutes(Map<Integer, Route> own) {
        return new NetworkState(
                new RouteTable(1, Set.of(1, 2, 3), Map.of(1, own, 3, Map.of())), Map.of(), Set.of(), true);
    }

    private PartitionMembers membersOfFirst() {
        return quorum.image().partition(TOPIC, 0).orElseThrow().members();
    }

    @Test
    void leadershipReturnsToPreferredReplicasALimitedNumberAtATime() {
        int partitions = IsrController.MOST_TRANSFERS_AT_ONCE + 10;
        lead(partitions, 2, 1, 3);
        run(BALANCE_EVERY.plusSeconds(6));
        await().atMost(TIMEOUT).until(() -> host.transfers.size() == IsrController.MOST_TRANSFERS_AT_ONCE);
        assertThat(host.lookups).hasValue(IsrController.MOST_TRANSFERS_AT_ONCE);

        host.transfers.values().forEach(done -> done.complete(null));

        awaitTransfers(partitions);
    }

    @Test
    void aDrainedNodeRepeatsATransferThatFailed() {
        lead(1, 1, 2, 3);
        quorum.apply(new MetadataCommand.AlterConfigs(
                new ConfigResource.Node(1), Map.of(NodeOverrides.DRAINED, "true"), List.of()));
        awaitTransfers(1);

        host.transfers.remove(PartitionIds.of(TOPIC, 0)).completeExceptionally(new IOException("too slow"));

        awaitTransfers(1);
    }

    @Test
    void aNodeTransfersItsIdlePartitionsWhenAnotherSaysThatItIsFenced() {
        lead(3, 1, 2, 3);
        network = new NetworkState(RouteTable.EMPTY, Map.of(), Set.of(3), true);
        awaitTransfers(3);
    }

    /** The node was elected after it had lost the metadata quorum. No client is sent to it. */
    @Test
    void aFencedNodeTransfersPartitionsThatItsImageShowsWithAnotherLeader() {
        lead(3, 1, 2, 3);
        quorum.apply(new MetadataCommand.LeadersElected(IntStream.range(0, 3)
                .mapToObj(number -> new ElectedLeader(TOPIC, number, 3, 1))
                .toList()));
        run(Duration.ofSeconds(1));

        network = new NetworkState(RouteTable.EMPTY, Map.of(), Set.of(3), true);
        awaitTransfers(3);
    }

    @Test
    void aFencedNodeTransfersBeforeItChangesTheIsr() {
        lead(3, 1, 2, 3);
        quorum.available(false);
        host.silent.add(2);
        run(LAG_TIME.plusSeconds(2));

        network = new NetworkState(RouteTable.EMPTY, Map.of(), Set.of(3), true);
        awaitTransfers(3);
    }

    /** The clock stands still, so that no sweep helps. */
    private void awaitTransfers(int count) {
        await().atMost(TIMEOUT).pollInSameThread().until(() -> {
            assertThatCode(task.step()::run).doesNotThrowAnyException();
            return host.transfers.size() == count;
        });
    }
}
