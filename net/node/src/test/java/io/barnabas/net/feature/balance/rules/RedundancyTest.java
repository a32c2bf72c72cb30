package io.barnabas.net.feature.balance.rules;

import static io.barnabas.net.feature.balance.rules.ModelCluster.GB;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.admin.message.balance.BalanceSettings;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.feature.balance.rules.ModelCluster.Figures;
import io.barnabas.net.node.rules.IsrChange;
import io.barnabas.seeds.Seeds;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failures during the moves of one partition, with the real rules of the balancer, the metadata and the partition's leader. */
class RedundancyTest {

    private static final int NODES = 7;

    private ModelCluster cluster;
    private UUID topic;
    /** The nodes whose replicas have all records. */
    private final Set<Integer> complete = new HashSet<>();

    private void create(List<Integer> replicas) {
        cluster = new ModelCluster().nodes(1, 2, 3, 4, 5, 6, 7);
        cluster.mode = BalanceSettings.Mode.HEAL;
        topic = cluster.topic("a", 1, replicas.size(), List.of(replicas), () -> new Figures(GB, 0, 0))
                .id();
        cluster.noteEnds();
        complete.clear();
        complete.addAll(replicas);
    }

    private PartitionInfo partition() {
        return cluster.image.partition(topic, 0).orElseThrow();
    }

    private List<Integer> inSync() {
        return partition().members().voters().stream()
                .filter(cluster.image::isLive)
                .sorted()
                .toList();
    }

    private void round() {
        cluster.noteEnds();
        cluster.start(cluster.plan().steps());
    }

    private void setFactor(int factor) {
        cluster.apply(new MetadataCommand.SetReplicationFactors(Map.of(topic, factor)));
    }

    /** Lets the leader change the members once. */
    private void lead() {
        int leader = inSync().stream()
                .filter(partition().wanted()::contains)
                .findFirst()
                .orElse(inSync().getFirst());
        Map<Integer, LedPartition.Follower> followers = new HashMap<>();
        complete.forEach(node -> followers.put(node, new LedPartition.Follower(true, true, false, 0, 0)));
        IntPredicate isBehind = node -> !complete.contains(node);
        do {
            long generation = partition().members().generation();
            LedPartition led = new LedPartition(1, generation, true, followers);
            if (IsrChange.of(partition(), leader, led, new IsrChange.Peers(cluster.image::isLive, isBehind, isBehind))
                    instanceof IsrChange.Change change) {
                cluster.apply(new MetadataCommand.ChangeMembers(
                        List.of(new MembersChange(topic, 0, generation, change.kind(), change.nodes()))));
            }
        } while (!partition().members().next().isEmpty());
    }

    private void catchUp(int node) {
        complete.add(node);
        lead();
    }

    private void fallBehind(int node) {
        complete.remove(node);
        lead();
    }

    @Test
    @Tag("search")
    void onlyFailuresAndOperatorsLowerTheNumberOfInSyncReplicas() {
        long first = Seeds.draw();
        for (long seed = first; seed < first + Seeds.bound(60, 300); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int factor = random.nextInt(1, 5);
            create(List.of(1, 2, 3, 4).subList(0, random.nextInt(1, 5)));
            int leastReplicas = Math.min(factor, partition().replicas().size());
            setFactor(factor);
            random.ints(random.nextInt(3), 1, 4)
                    .forEach(node -> cluster.set(node, NodeOverrides.DECOMMISSIONED, "true"));
            for (int step = 0; step < 30; step++) {
                happen(random);
                int least = Math.min(
                        inSync().size(), Math.min(factor, partition().wanted().size()));
                String before =
                        "seed " + seed + ": " + inSync() + " of " + partition().reassignment();
                round();
                assertThat(inSync()).as(before).hasSizeGreaterThanOrEqualTo(least);
                lead();
                complete.retainAll(partition().replicas());
                assertThat(inSync()).as(before).hasSizeGreaterThanOrEqualTo(least);
                assertThat(partition().wanted()).as(before).hasSizeGreaterThanOrEqualTo(leastReplicas);
            }
        }
    }

    private void happen(SplittableRandom random) {
        int node = random.nextInt(1, NODES + 1);
        boolean isLive = cluster.image.isLive(node);
        int event = random.nextInt(6);
        if (event == 0) {
            cluster.after(ModelCluster.HEAL_AFTER_MS);
        } else if (event == 1 && !isLive) {
            cluster.restart(node);
        } else if (event == 1 && !inSync().equals(List.of(node))) {
            cluster.kill(node);
        } else if (!isLive) {
            complete.remove(node);
        } else if (partition().replicas().contains(node)) {
            complete.add(node);
        }
        complete.addAll(inSync());
    }

    @Test
    void onlyTheNewReplicaThatFailedIsDroppedAndItIsReplacedLater() {
        create(List.of(1));
        setFactor(3);
        round();
        catchUp(2);
        cluster.kill(3);
        cluster.after(MoveWatch.NODE_WAIT_MS).noteEnds();
        assertThat(partition().replicas()).containsExactly(1, 2);

        cluster.after(ClusterModel.RETRY_MS).settle();
        assertThat(partition().replicas()).containsExactly(1, 2, 4);
    }

    @Test
    void cancelledHealingKeepsTheReplicaThatItHasRebuilt() {
        create(List.of(1, 2, 3));
        for (int node : List.of(2, 3)) {
            cluster.kill(node);
            fallBehind(node);
        }
        cluster.after(ModelCluster.HEAL_AFTER_MS);
        round();
        catchUp(4);
        cluster.apply(new MetadataCommand.CancelReassignment(topic, 0));
        lead();

        assertThat(partition().replicas()).containsExactly(1, 2, 4);
    }

    @Test
    void aNewReplicaThatIsNotReportedIsDroppedAtOnceOnAFullDiskAndOtherwiseLater() {
        create(List.of(1));
        setFactor(2);
        round();
        Map<Integer, NodeLoad> loads = new HashMap<>(cluster.input().loads());
        MoveWatch watch = new MoveWatch();
        loads.put(2, new NodeLoad(List.of(new NodeLoad.Volume("/data", GB, 0, 0)), List.of(), List.of(), List.of(), 0));
        assertThat(watch.look(cluster.input(loads)).orElseThrow().abandoned()).hasSize(1);

        loads.remove(2);
        assertThat(watch.look(cluster.input(loads))).isEmpty();
        cluster.after(MoveWatch.NODE_WAIT_MS);
        assertThat(watch.look(cluster.input(loads)).orElseThrow().abandoned()).hasSize(1);

        loads.remove(1);
        assertThat(watch.look(cluster.input(loads)))
                .as("without a report of the source")
                .isEmpty();
    }

    @Test
    void aReplicaThatAFullDiskKeepsOutOfSyncMovesUnlessItWasPlacedManually() {
        create(List.of(1, 2, 3));
        cluster.capacities.put(3, GB);
        fallBehind(3);
        assertThat(cluster.plan().steps()).isEmpty();

        assertThat(cluster.after(ModelCluster.DAY_MS).plan().steps())
                .singleElement()
                .matches(step -> step.move().to().equals(List.of(1, 2, 4)));

        Map<Integer, NodeLoad> loads = new HashMap<>(cluster.input().loads());
        List<NodeLoad.Volume> disks =
                List.of(new NodeLoad.Volume("/full", 4 * GB, 0, 0), new NodeLoad.Volume("/new", 4 * GB, 4 * GB, 0));
        loads.put(3, new NodeLoad(disks, loads.get(3).replicas(), List.of(), List.of(), 0));
        assertThat(BalancePlanner.plan(cluster.input(loads)).steps())
                .extracting(step -> step.move().disk().orElseThrow())
                .containsExactly(new Move.Directory(3, "/new"));
    }
}
