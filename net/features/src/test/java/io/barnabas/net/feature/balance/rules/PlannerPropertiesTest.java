package io.barnabas.net.feature.balance.rules;

import static io.barnabas.net.feature.balance.rules.ModelCluster.DAY_MS;
import static io.barnabas.net.feature.balance.rules.ModelCluster.GB;
import static io.barnabas.net.feature.balance.rules.ModelCluster.MB;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.feature.balance.rules.ModelCluster.Figures;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Small clusters of any shape, to which anything happens, run by the rounds of the balancer. */
@Tag("search")
class PlannerPropertiesTest {

    private static final int CLUSTERS = Seeds.bound(100, 500);

    /** A move off a full disk was undone for the count, and so was half of an exchange. */
    @ParameterizedTest
    @ValueSource(longs = {4482912313263297484L, 4482912313263297573L, -8196224101169760027L})
    void clustersThatOnceOscillated(long seed) {
        run(new SplittableRandom(seed));
    }

    @Test
    void everyRunEndsKeepsTheRulesAndIsNeverUndone() {
        long first = Seeds.draw();
        for (long seed = first; seed < first + CLUSTERS; seed++) {
            try {
                run(new SplittableRandom(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("with seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static void run(SplittableRandom random) {
        ModelCluster cluster = new ModelCluster();
        cluster.budgetBytes = (1 + random.nextInt(50)) * GB;
        int racks = random.nextInt(5);
        for (int nodes = 1 + random.nextInt(5); nodes > 0; nodes--) {
            join(cluster, racks, random);
        }
        for (int event = 0; event < 8; event++) {
            happen(cluster, event, racks, random);
            cluster.after(random.nextBoolean() ? 60_000 : 2 * ModelCluster.HOUR_MS);
            settle(cluster);
            everyLeftoverHasAReason(cluster);
        }
        // Partitions that had to rest may move now, but with the same figures all comes to an end for good.
        int days = 0;
        while (!settle(cluster.after(2 * DAY_MS)).isEmpty()) {
            assertThat(++days)
                    .as(
                            "days with moves; the last were %s",
                            cluster.image.balance().history().reversed().stream()
                                    .limit(6)
                                    .map(move -> move.topic() + ":"
                                            + move.partitionId().getLeastSignificantBits() % 256 + move.from()
                                            + move.to() + move.reason())
                                    .toList())
                    .isLessThan(8);
        }
        assertThat(settle(cluster.after(2 * DAY_MS))).isEmpty();
        assertThat(cluster.image.balance().run()).isEmpty();
    }

    private static List<Move> settle(ModelCluster cluster) {
        Map<Integer, NodeLoad> before = cluster.input().loads();
        List<Move> moves = cluster.settle(PlanChecks::keepsTheRules);
        cluster.input().loads().forEach((node, load) -> {
            NodeLoad.Volume volume = load.volumes().getFirst();
            if (volume.usedBytes() > before.get(node).volumes().getFirst().usedBytes()) {
                assertThat(volume.roomBytes()).as("room on node %d", node).isPositive();
            }
        });
        return moves;
    }

    private static void everyLeftoverHasAReason(ModelCluster cluster) {
        BalanceInput input = cluster.input();
        BalancePlan plan = BalancePlanner.plan(input);
        cluster.counts().forEach((node, replicas) -> {
            NodeState state = input.stateOf(node);
            if (replicas > 0 && (state == NodeState.LOST || state == NodeState.DECOMMISSIONED)) {
                assertThat(plan.obstacles())
                        .as("replicas on node %d", node)
                        .anyMatch(one -> PlanChecks.NEEDED.contains(one.goal()));
            }
        });
        if (!cluster.image.balance().replicationFactors().isEmpty()) {
            assertThat(plan.obstacles()).anyMatch(one -> PlanChecks.NEEDED.contains(one.goal()));
        }
        List<Long> open = cluster.counts().keySet().stream()
                .filter(node -> input.stateOf(node) == NodeState.OPEN)
                .map(node -> plan.before().get(node).replicas())
                .toList();
        double mean = open.stream().mapToLong(Long::longValue).average().orElse(0);
        if (!open.isEmpty() && Collections.max(open) - Collections.min(open) > Math.max(1, 0.2 * mean)) {
            assertThat(plan.obstacles()).as("replicas %s", open).anyMatch(one -> one.goal() == Move.Reason.REPLICAS);
        }
    }

    private static void join(ModelCluster cluster, int racks, SplittableRandom random) {
        Optional<String> rack = racks == 0 ? Optional.empty() : Optional.of("rack-" + random.nextInt(racks));
        cluster.node(cluster.capacities.size() + 1, rack, (random.nextInt(4) == 0 ? 60 : 300) * GB);
    }

    private static void happen(ModelCluster cluster, int event, int racks, SplittableRandom random) {
        List<Integer> live = new ArrayList<>(cluster.image.nodes().keySet());
        live.removeIf(node -> !cluster.image.isLive(node));
        Collections.shuffle(live, random);
        List<TopicInfo> topics = List.copyOf(cluster.image.topics().values());
        List<Integer> staying = live.stream()
                .filter(node -> !NodeOverrides.isDecommissioned(cluster.image, node))
                .toList();
        if (staying.isEmpty()) {
            // No other event could place a replica.
            join(cluster, racks, random);
            return;
        }
        switch (topics.isEmpty() ? 0 : random.nextInt(10)) {
            case 0, 1, 2 -> {
                double size = Math.exp(random.nextGaussian());
                cluster.topic(
                        "topic-" + event,
                        1 + random.nextInt(30),
                        1 + random.nextInt(Math.min(3, staying.size())),
                        () -> new Figures(
                                (long) (GB * size * Math.exp(random.nextGaussian())),
                                (long) (MB * Math.exp(random.nextGaussian()) / 4),
                                (long) (MB * Math.exp(random.nextGaussian()) / 2)));
            }
            case 3, 4, 5 -> join(cluster, racks, random);
            case 6 -> {
                if (live.size() > 1) {
                    cluster.kill(live.getFirst());
                }
            }
            case 7 ->
                cluster.set(
                        live.getFirst(),
                        random.nextBoolean() ? NodeOverrides.DRAINED : NodeOverrides.DECOMMISSIONED,
                        "true");
            case 8 ->
                cluster.apply(new MetadataCommand.SetReplicationFactors(
                        Map.of(topics.get(random.nextInt(topics.size())).id(), 1 + random.nextInt(4))));
            default -> {
                cluster.apply(new MetadataCommand.ReassignPartition(
                        topics.getFirst().id(),
                        0,
                        staying.subList(0, 1 + random.nextInt(Math.min(3, staying.size()))),
                        true));
                cluster.carryOut();
            }
        }
    }
}
