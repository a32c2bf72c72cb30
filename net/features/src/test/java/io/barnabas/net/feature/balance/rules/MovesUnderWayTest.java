package io.barnabas.net.feature.balance.rules;

import static io.barnabas.net.feature.balance.rules.ModelCluster.GB;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceSettings;
import io.barnabas.net.feature.balance.rules.ModelCluster.Figures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The events between a plan and the end of its moves. Node 2 has joined node 1, which has 8 partitions of 4 GB. */
class MovesUnderWayTest {

    private final ModelCluster cluster = new ModelCluster();
    private TopicInfo topic;
    private List<BalancePlan.Step> first;

    @BeforeEach
    void plan() {
        topic = cluster.nodes(1).topic("a", 8, 1, () -> new Figures(4 * GB, 0, 0));
        cluster.nodes(2).after(60_000);
        first = MoveBudget.select(cluster.input(), cluster.plan());
    }

    private int firstPartition() {
        return PartitionIds.partition(first.getFirst().move().partitionId());
    }

    private BalanceReport report() {
        return Reporter.report(cluster.input(), cluster.plan(), Set.of(1), 10);
    }

    @Test
    void movesStayWithinTheBudgetAndTheProgressCountsAllOfThem() {
        assertThat(first).hasSize(2);
        assertThat(report().planned().seconds()).as("16 GB at 100 MB/s").isEqualTo(164);
        cluster.start(first);
        assertThat(MoveBudget.select(cluster.input(), cluster.plan())).isEmpty();

        cluster.carryOut();
        cluster.after(80_000).noteEnds();
        assertThat(report().progress())
                .isEqualTo(new BalanceReport.Progress(false, cluster.nowMs - 80_000, 2, 4, 8 * GB, 16 * GB, 50, 80));

        cluster.budgetBytes = 1;
        assertThat(cluster.settle()).hasSize(2);
        assertThat(report().progress()).isNull();
        assertThat(report().history()).hasSize(4).noneMatch(BalanceReport.Item::cancelled);
    }

    @Test
    void theLoadInTheReportOfARoundIncludesTheMovesThatItHasBegun() {
        BalancePlan plan = cluster.plan();
        cluster.start(first);

        BalanceReport report = Reporter.report(cluster.input(), plan.withoutBegun(cluster.input()), Set.of(1), 10);

        assertThat(report.planned().count()).isEqualTo(2);
        assertThat(report.nodes()).extracting(node -> node.load().bytes()).containsExactly(24 * GB, 8 * GB);
        assertThat(report.nodes())
                .extracting(node -> node.plannedLoad().bytes())
                .containsExactly(16 * GB, 16 * GB);
    }

    @Test
    void aStepIsLeftOutWhenAnOperatorHasMovedItsPartitionMeanwhile() {
        cluster.nodes(3);
        cluster.apply(new MetadataCommand.ReassignPartition(topic.id(), firstPartition(), List.of(3), false));
        cluster.start(first);
        cluster.carryOut();

        assertThat(cluster.replicas("a", firstPartition())).containsExactly(3);
        assertThat(cluster.counts().values()).containsExactly(6, 1, 1);
    }

    @Test
    void noStepBeginsTwiceOrTowardsANodeThatWasDrainedMeanwhile() {
        cluster.start(first.subList(0, 1));
        cluster.carryOut();
        cluster.noteEnds();
        cluster.set(2, NodeOverrides.DRAINED, "true");
        cluster.start(first);

        assertThat(cluster.image.balance().moves().values())
                .singleElement()
                .matches(move -> move.state() == Move.State.DONE);
    }

    @Test
    void aMoveWhoseNewNodeStaysAwayIsTakenBackButAManualOneWaits() {
        cluster.start(first);
        cluster.apply(new MetadataCommand.ReassignPartition(topic.id(), firstPartition(), List.of(2), false));
        cluster.kill(2);
        cluster.after(MoveWatch.NODE_WAIT_MS - 1).noteEnds();
        assertThat(report().moving().count()).isEqualTo(2);

        cluster.after(1).noteEnds();
        assertThat(report().history()).singleElement().matches(BalanceReport.Item::cancelled);
        assertThat(report().moving().first())
                .singleElement()
                .matches(move -> move.reason() == BalanceReport.Goal.MANUAL);
        assertThat(cluster.counts().values()).containsExactly(8, 1);
    }

    @Test
    void theStaleReplicaOfALostNodeIsKeptUntilItsReplacementIsComplete() {
        cluster.mode = BalanceSettings.Mode.HEAL;
        TopicInfo pair = cluster.nodes(3).topic("pair", 1, 2, List.of(List.of(1, 2)), () -> new Figures(GB, 0, 0));
        PartitionMembers members = pair.partitions().getFirst().members();
        cluster.kill(2);
        cluster.apply(new MetadataCommand.ChangeMembers(List.of(
                new MembersChange(pair.id(), 0, members.generation(), MembersChange.Kind.GO_ALONE, List.of(1)))));
        cluster.start(cluster.after(ModelCluster.HEAL_AFTER_MS).plan().steps());

        assertThat(cluster.replicas("pair", 0)).containsExactly(1, 3, 2);
        assertThat(cluster.image.partition(pair.id(), 0).orElseThrow().members().nameOn(2))
                .isEqualTo(members.nameOn(2));
        cluster.carryOut();
        assertThat(cluster.replicas("pair", 0)).containsExactly(1, 3);
    }

    @Test
    void aLowerReplicationFactorKeepsOtherReplicasAtOnceWhenOneThatWasToStayIsFenced() {
        cluster.mode = BalanceSettings.Mode.OFF;
        TopicInfo three = cluster.nodes(3).topic("three", 1, 3, () -> new Figures(GB, 0, 0));
        cluster.apply(new MetadataCommand.SetReplicationFactors(Map.of(three.id(), 2)));
        List<BalancePlan.Step> steps = cluster.plan().steps();
        cluster.start(steps);
        int failed = steps.getFirst().move().to().getLast();
        cluster.noteEnds();
        assertThat(report().moving().count()).isEqualTo(1);

        cluster.kill(failed);
        cluster.noteEnds();

        assertThat(report().history()).singleElement().matches(BalanceReport.Item::cancelled);
        assertThat(cluster.settle()).hasSize(1);
        assertThat(cluster.replicas("three", 0)).hasSize(2).doesNotContain(failed);
    }

    @Test
    void aMoveWhoseOnlySourceIsLostHoldsUpNeitherHealingNorTheEndOfTheRun() {
        cluster.nodes(3).topic("pair", 1, 2, List.of(List.of(1, 3)), () -> new Figures(4 * GB, 0, 0));
        cluster.start(first);
        cluster.kill(1);
        assertThat(report().moving().count()).as("while node 1 may return").isEqualTo(2);
        TopicInfo pair = cluster.image.topic("pair").orElseThrow();
        long generation = pair.partitions().getFirst().members().generation();
        cluster.apply(new MetadataCommand.ChangeMembers(
                List.of(new MembersChange(pair.id(), 0, generation, MembersChange.Kind.GO_ALONE, List.of(3)))));
        cluster.after(ModelCluster.HEAL_AFTER_MS);

        assertThat(MoveBudget.select(cluster.input(), cluster.plan()))
                .extracting(step -> step.move().topic())
                .containsExactly("pair");

        cluster.apply(new MetadataCommand.DeleteTopic(pair.id()));
        assertThat(report().moving().count()).isZero();
        assertThat(Conclusions.of(cluster.input(), cluster.plan(), Set.of(2)))
                .containsExactly(new MetadataCommand.EndBalanceRun(0));
    }

    @Test
    void aDecommissionIsBlockedWhenItsNodeStopsWithTheOnlyCopyOfAPartitionThatMoves() {
        cluster.set(1, NodeOverrides.DECOMMISSIONED, "true");
        cluster.start(cluster.plan().steps());
        cluster.kill(1);

        assertThat(report().moving().count()).isZero();
        assertThat(report().obstacles())
                .singleElement()
                .matches(obstacle -> obstacle.blocks(BalanceReport.Goal.DECOMMISSION))
                .matches(obstacle -> obstacle.text().contains("nodes [1] are down"));

        cluster.restart(1);
        assertThat(report().moving().count()).isEqualTo(8);
    }

    @Test
    void aDecommissionSaysThatItsMovesWereGivenUpAndBeginsThemAgain() {
        cluster.set(1, NodeOverrides.DECOMMISSIONED, "true");
        cluster.start(cluster.plan().steps());
        cluster.kill(2);
        cluster.after(MoveWatch.NODE_WAIT_MS).noteEnds();
        cluster.restart(2);

        assertThat(report().obstacles()).anyMatch(obstacle -> obstacle.text().contains("is retried"));
        assertThat(cluster.after(ClusterModel.RETRY_MS).plan().steps()).hasSize(8);
    }

    @Test
    void aNewReplicaIsNotGivenUpWhileItMayBeTheLastCopy() {
        cluster.start(first);
        cluster.kill(1);
        cluster.kill(2);
        cluster.after(ModelCluster.HEAL_AFTER_MS).noteEnds();

        assertThat(cluster.replicas("a", firstPartition())).containsExactly(2, 1);
    }

    @Test
    void aMoveThatAnOperatorCancelsIsNotBegunAgain() {
        cluster.start(first);
        cluster.apply(new MetadataCommand.CancelReassignment(topic.id(), firstPartition()));
        cluster.carryOut();
        cluster.after(ModelCluster.HOUR_MS).settle();

        assertThat(cluster.replicas("a", firstPartition())).containsExactly(1);
        assertThat(cluster.counts().values()).containsExactly(4, 4);
    }

    @Test
    void aDeletedTopicEndsItsMovesAndLeavesNothingBehind() {
        cluster.start(first);
        cluster.apply(new MetadataCommand.SetReplicationFactors(Map.of(topic.id(), 2)));
        cluster.apply(new MetadataCommand.DeleteTopic(topic.id()));
        cluster.settle();
        assertThat(report().history())
                .hasSize(2)
                .allMatch(move -> move.cancelled() && move.partition().startsWith("a:"));

        cluster.after(2 * ModelCluster.DAY_MS).settle();
        assertThat(cluster.image.balance().moves()).isEmpty();
        assertThat(cluster.image.balance().replicationFactors()).isEmpty();
        assertThat(cluster.image.balance().run()).isEmpty();
    }

    @Test
    void aRequestThatComesWhileARunEndsIsKept() {
        cluster.apply(new MetadataCommand.RequestBalance(cluster.nowMs, true));
        cluster.apply(new MetadataCommand.EndBalanceRun(0));
        assertThat(cluster.image.balance().isRequested()).isTrue();
    }

    @Test
    void aDecommissionedNodeIsUnregisteredOnlyWhenItIsEmptyStoppedAndWithoutAVote() {
        cluster.set(1, NodeOverrides.DECOMMISSIONED, "true");
        cluster.settle();
        assertThat(cluster.counts().values()).containsExactly(0, 8);

        cluster.kill(1);
        assertThat(Conclusions.of(cluster.input(), cluster.plan(), Set.of(1, 2)))
                .isEmpty();
        assertThat(Conclusions.of(cluster.input(), cluster.plan(), Set.of(2)))
                .containsExactly(new MetadataCommand.UnregisterNode(1));
    }

    @Test
    void everyReasonHasItsNameInTheReport() {
        assertThat(Move.Reason.values())
                .allMatch(reason -> Reporter.goalOf(reason).name().equals(reason.name()));
    }

    @Test
    void aNodeReceivesLargePartitionsFromSeveralOthersAtOnce() {
        ModelCluster large = new ModelCluster();
        large.nodes(IntStream.rangeClosed(1, 12).toArray()).topic("a", 12 * 13, 1, () -> new Figures(5 * GB, 0, 0));
        large.budgetBytes = GB;
        large.nodes(13).after(60_000);

        List<BalancePlan.Step> begun = MoveBudget.select(large.input(), large.plan());

        assertThat(begun)
                .hasSize(MoveBudget.MOST_SENDERS)
                .allMatch(step -> step.move().adding().contains(13));
        assertThat(begun).extracting(BalancePlan.Step::leader).doesNotHaveDuplicates();
        large.start(begun);
        assertThat(MoveBudget.select(large.input(), large.plan())).isEmpty();
    }
}
