package io.barnabas.net.feature.balance.rules;

import static io.barnabas.net.feature.balance.rules.ModelCluster.DAY_MS;
import static io.barnabas.net.feature.balance.rules.ModelCluster.GB;
import static io.barnabas.net.feature.balance.rules.ModelCluster.HEAL_AFTER_MS;
import static io.barnabas.net.feature.balance.rules.ModelCluster.HOUR_MS;
import static io.barnabas.net.feature.balance.rules.ModelCluster.MB;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.feature.balance.rules.BalancePlan.Obstacle;
import io.barnabas.net.feature.balance.rules.ModelCluster.Figures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalancePlannerTest {

    private static final Figures ONE_GB = new Figures(GB, 0, 0);

    private final ModelCluster cluster = new ModelCluster();

    private List<String> obstacles(Kind kind) {
        return cluster.plan().obstacles().stream()
                .filter(one -> one.kind() == kind)
                .map(Obstacle::text)
                .toList();
    }

    private List<Integer> nodesOf(String topic) {
        return cluster.image.topic(topic).orElseThrow().partitions().stream()
                .flatMap(partition -> partition.replicas().stream())
                .sorted()
                .toList();
    }

    @Test
    void newNodesGetTheirShareOfEachTopicOnceTheyHaveSettled() {
        cluster.nodes(1).topic("a", 4, 1, () -> ONE_GB);
        cluster.topic("b", 8, 1, () -> ONE_GB);
        cluster.nodes(2, 3, 4).after(10_000);
        assertThat(cluster.settle()).isEmpty();
        assertThat(obstacles(Kind.WAITING)).singleElement().asString().contains("starts in 20 seconds");

        assertThat(cluster.after(20_000).settle()).hasSize(9);
        assertThat(nodesOf("a")).containsExactly(1, 2, 3, 4);
        assertThat(nodesOf("b")).containsExactly(1, 1, 2, 2, 3, 3, 4, 4);
        assertThat(cluster.plan().obstacles()).isEmpty();
    }

    @Test
    void eachModeDoesOnlyItsOwnWorkUnlessAnOperatorAsks() {
        cluster.nodes(1, 2, 3)
                .topic(
                        "a",
                        6,
                        2,
                        IntStream.range(0, 6).mapToObj(_ -> List.of(1, 2)).toList(),
                        () -> ONE_GB);
        cluster.noteEnds();
        cluster.after(2 * DAY_MS);
        for (Mode mode : Mode.values()) {
            cluster.mode = mode;
            assertThat(cluster.plan().steps().isEmpty()).as("%s", mode).isEqualTo(mode == Mode.OFF);
            assertThat(cluster.plan().bytes() > 0).as("%s", mode).isEqualTo(mode == Mode.ALL);
        }

        cluster.mode = Mode.OFF;
        cluster.apply(new MetadataCommand.RequestBalance(cluster.nowMs, true));
        cluster.settle();
        assertThat(cluster.counts().values()).containsExactly(4, 4, 4);
        assertThat(cluster.image.balance().run()).as("the request is used up").isEmpty();
    }

    @Test
    void aRollingRestartMovesNothing() {
        cluster.nodes(1, 2, 3, 4).topic("a", 24, 3, () -> new Figures(GB, MB, MB));
        cluster.after(DAY_MS).settle();
        for (int node = 1; node <= 4; node++) {
            cluster.kill(node);
            assertThat(cluster.after(HEAL_AFTER_MS - 1).settle()).isEmpty();
            assertThat(obstacles(Kind.WAITING).getFirst()).contains("Unless node " + node + " returns", "in 1 second");
            cluster.restart(node);
            assertThat(cluster.after(60_000).settle()).isEmpty();
        }
    }

    @Test
    void aLostNodeIsHealedInItsRackAndWhatCannotMoveIsNamed() {
        IntStream.rangeClosed(1, 6).forEach(node -> cluster.node(node, Optional.of("r" + node % 3), 1_000 * GB));
        cluster.topic("three", 12, 3, () -> ONE_GB);
        cluster.topic("single", 1, 1, List.of(List.of(1)), () -> ONE_GB);
        cluster.mode = Mode.HEAL;
        cluster.kill(1);

        assertThat(cluster.after(HEAL_AFTER_MS).settle().stream().filter(move -> move.bytes() > 0))
                .hasSize(6)
                .allMatch(move -> move.reason() == Reason.HEAL && move.adding().equals(List.of(4)));
        assertThat(obstacles(Kind.BLOCKED))
                .singleElement()
                .asString()
                .contains("single:0 cannot move without a leader", "partition recover");
    }

    @Test
    void aPairIsHealedFromTheMemberThatIsLeft() {
        cluster.nodes(1, 2, 3).topic("pair", 1, 2, List.of(List.of(1, 2)), () -> ONE_GB);
        cluster.mode = Mode.HEAL;
        cluster.kill(1);

        assertThat(cluster.after(HEAL_AFTER_MS).settle())
                .anyMatch(move -> move.reason() == Reason.HEAL && move.adding().equals(List.of(3)));
    }

    @Test
    void healingIsPromisedOnlyForReplicasThatHaveASourceAndATarget() {
        cluster.nodes(1, 2, 3, 4).topic("single", 1, 1, List.of(List.of(4)), () -> ONE_GB);
        cluster.topic("everywhere", 1, 4, List.of(List.of(1, 2, 3, 4)), () -> ONE_GB);
        cluster.kill(4);
        assertThat(obstacles(Kind.WAITING).getFirst()).startsWith("No other node can take");

        cluster.restart(4);
        cluster.topic("usual", 1, 3, List.of(List.of(1, 2, 4)), () -> ONE_GB);
        cluster.kill(4);
        assertThat(obstacles(Kind.WAITING).getFirst()).contains("1 of its 3 replicas is rebuilt");
    }

    @Test
    void threeNodesHealWhenAFourthJoins() {
        cluster.nodes(1, 2, 3).topic("a", 2, 3, () -> ONE_GB);
        cluster.kill(3);
        assertThat(cluster.after(1_000).settle()).isEmpty();
        assertThat(obstacles(Kind.WAITING).getFirst()).startsWith("No other node can take the replicas of node 3.");
        assertThat(cluster.after(HOUR_MS).settle()).isEmpty();
        assertThat(obstacles(Kind.BLOCKED))
                .singleElement()
                .asString()
                .contains("a:0, a:1 cannot be moved off node 3", "start --join");

        cluster.nodes(4).settle();
        assertThat(nodesOf("a")).containsExactly(1, 1, 2, 2, 4, 4);
    }

    @Test
    void aManualMoveStaysForADayUnlessItsNodeLeaves() {
        TopicInfo topic = cluster.nodes(1, 2).topic("a", 2, 1, () -> ONE_GB);
        for (int partition = 0; partition < 2; partition++) {
            cluster.apply(new MetadataCommand.ReassignPartition(topic.id(), partition, List.of(1), false));
        }
        cluster.carryOut();
        assertThat(cluster.after(60_000).settle()).isEmpty();
        assertThat(cluster.after(DAY_MS - 1).settle()).isEmpty();
        assertThat(obstacles(Kind.NOTE).getFirst()).contains("placed manually");

        cluster.set(1, NodeOverrides.DECOMMISSIONED, "true");
        assertThat(cluster.plan().steps()).hasSize(2);
        cluster.set(1, NodeOverrides.DECOMMISSIONED, "false");
        assertThat(cluster.after(60_000).settle()).hasSize(1);
    }

    @Test
    void twoHotPartitionsOnOneNodeAreSeparatedByAnExchange() {
        cluster.nodes(1, 2).topic("a", 8, 1, () -> ONE_GB);
        List<Integer> hot = IntStream.range(0, 8)
                .filter(number -> cluster.replicas("a", number).contains(1))
                .limit(2)
                .boxed()
                .toList();
        hot.forEach(number -> cluster.figures.put(cluster.id("a", number), new Figures(GB, 10 * MB, 10 * MB)));
        assertThat(cluster.after(60_000).settle()).isEmpty();
        assertThat(obstacles(Kind.NOTE)).singleElement().asString().contains("Traffic is unbalanced", "59 minutes");

        assertThat(cluster.after(HOUR_MS).settle()).hasSize(2).allMatch(move -> move.reason() == Reason.TRAFFIC);
        assertThat(cluster.replicas("a", hot.getFirst())).isNotEqualTo(cluster.replicas("a", hot.getLast()));
        assertThat(cluster.counts().values()).containsExactly(4, 4);
    }

    @Test
    void aSingleHotPartitionDoesNotWanderAndNoiseMovesNothing() {
        cluster.nodes(1, 2, 3).topic("a", 9, 1, () -> ONE_GB);
        SplittableRandom random = new SplittableRandom(1);
        for (int hour = 0; hour < 50; hour++) {
            cluster.figures.replaceAll((id, _) -> new Figures(
                    (long) (GB * random.nextDouble(0.8, 1.2)),
                    id.equals(cluster.id("a", 0))
                            ? (long) (50 * MB * random.nextDouble(0.8, 1.2))
                            : random.nextLong(50_000),
                    0));
            assertThat(cluster.after(HOUR_MS).settle()).isEmpty();
        }
        assertThat(obstacles(Kind.NOTE)).singleElement().asString().contains("of traffic", "smaller partitions");
    }

    @Test
    void aFullDiskIsRelievedAndNotFilledAgain() {
        cluster.node(1, Optional.empty(), 100 * GB).nodes(2).topic("a", 20, 1, () -> new Figures(9 * GB, 0, 0));
        cluster.mode = Mode.HEAL;
        assertThat(cluster.settle()).hasSize(2).allMatch(move -> move.reason() == Reason.DISK_FULL);

        cluster.mode = Mode.ALL;
        assertThat(cluster.after(DAY_MS).settle()).isEmpty();
        assertThat(obstacles(Kind.NOTE).getFirst()).contains("node 1 does not have enough disk space");
    }

    @Test
    void nodesThatShareAFullDiskAreStillEvenedOut() {
        cluster.nodes(1).topic("a", 4, 1, () -> Figures.NONE);
        cluster.nodes(2).after(60_000);
        NodeLoad load = new NodeLoad(
                List.of(new NodeLoad.Volume("/", 500 * GB, 50 * GB, GB)), List.of(), List.of(), List.of(), 0);

        BalancePlan plan = BalancePlanner.plan(cluster.input(Map.of(1, load, 2, load)));

        assertThat(plan.steps()).hasSize(2);
        assertThat(plan.obstacles()).isEmpty();
    }

    @Test
    void replicasInOneRackAreSeparatedWhenAnotherRackJoins() {
        cluster.node(1, Optional.of("a"), 1_000 * GB)
                .node(2, Optional.of("a"), 1_000 * GB)
                .topic("t", 4, 2, () -> ONE_GB);
        cluster.node(3, Optional.of("b"), 1_000 * GB).after(60_000).settle();

        assertThat(nodesOf("t")).containsExactly(1, 1, 2, 2, 3, 3, 3, 3);
        assertThat(obstacles(Kind.NOTE).getFirst()).contains("two replicas into one rack");
    }

    @Test
    void theSchemasTopicGrowsAndShrinksWithTheCluster() {
        cluster.nodes(1).topic(TopicNames.SCHEMAS, 1, 1, () -> ONE_GB);
        cluster.nodes(2, 3, 4).settle();
        assertThat(nodesOf(TopicNames.SCHEMAS)).hasSize(3);

        List.of(1, 2).forEach(node -> cluster.set(node, NodeOverrides.DECOMMISSIONED, "true"));
        cluster.settle();
        assertThat(nodesOf(TopicNames.SCHEMAS)).containsExactly(3, 4);
    }

    @Test
    void aReplicationFactorWaitsForNodesAndALowerOneKeepsTheReplicasThatWork() {
        TopicInfo topic = cluster.nodes(1).topic("a", 2, 1, () -> ONE_GB);
        cluster.mode = Mode.OFF;
        cluster.apply(new MetadataCommand.SetReplicationFactors(Map.of(topic.id(), 3)));
        cluster.nodes(2).settle();
        assertThat(nodesOf("a")).containsExactly(1, 1, 2, 2);
        cluster.nodes(3).settle();
        assertThat(cluster.image.balance().replicationFactors()).isEmpty();

        cluster.kill(1);
        cluster.apply(new MetadataCommand.SetReplicationFactors(Map.of(topic.id(), 2)));
        cluster.settle();
        assertThat(nodesOf("a")).containsExactly(2, 2, 3, 3);
    }

    @Test
    void aLowerReplicationFactorDropsTheReplicasOfANodeThatDoesNotAnswerAndIsNotFencedYet() {
        TopicInfo topic = cluster.nodes(1, 2, 3).topic("a", 6, 3, () -> ONE_GB);
        cluster.apply(new MetadataCommand.SetReplicationFactors(Map.of(topic.id(), 2)));
        Map<Integer, NodeLoad> loads = new HashMap<>(cluster.input().loads());
        loads.remove(3);

        assertThat(BalancePlanner.plan(cluster.input(loads)).steps())
                .hasSize(6)
                .allSatisfy(step -> assertThat(step.move().to()).containsExactlyInAnyOrder(1, 2));
    }

    @Test
    void aPreviewPromisesHealingOnlyInAModeThatHeals() {
        cluster.nodes(1, 2, 3, 4).topic("a", 4, 3, () -> ONE_GB);
        cluster.kill(3);
        assertThat(BalancePlanner.plan(cluster.input().with(cluster.image, true))
                        .obstacles())
                .anyMatch(obstacle -> obstacle.text().contains("are rebuilt"));

        cluster.mode = Mode.OFF;
        assertThat(BalancePlanner.plan(cluster.input().with(cluster.image, true))
                        .obstacles())
                .singleElement()
                .matches(obstacle -> obstacle.text().contains("is waiting for node 3"));
    }

    @Test
    void theDisksOfOneNodeAreEvenedOutOneReplicaAtATime() {
        cluster.nodes(1).topic("a", 6, 1, () -> Figures.NONE);
        List<NodeLoad.Replica> replicas = new ArrayList<>();
        IntStream.range(0, 6)
                .forEach(number -> replicas.add(new NodeLoad.Replica(cluster.id("a", number), 0, 10 * GB, false)));
        List<NodeLoad.Volume> volumes = List.of(
                new NodeLoad.Volume("/old", 100 * GB, 40 * GB, GB),
                new NodeLoad.Volume("/new", 200 * GB, 200 * GB, GB));
        BalanceInput input = cluster.input(Map.of(1, new NodeLoad(volumes, replicas, List.of(), List.of(), 0)));

        BalancePlan plan = BalancePlanner.plan(input);

        assertThat(plan.steps())
                .hasSize(4)
                .allMatch(step -> step.move().disk().equals(Optional.of(new Move.Directory(1, "/new"))));
        cluster.budgetBytes = Long.MAX_VALUE;
        assertThat(MoveBudget.select(cluster.input(input.loads()), plan)).hasSize(1);
    }
}
