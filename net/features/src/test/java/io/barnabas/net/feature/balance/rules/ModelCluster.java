package io.barnabas.net.feature.balance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.message.balance.BalanceSettings;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import io.barnabas.net.admin.message.balance.NodeLoad;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** A cluster without processes: real metadata rules, and sizes and traffic that a test chooses. */
final class ModelCluster {

    static final long MB = 1 << 20;
    static final long GB = 1 << 30;
    static final long HOUR_MS = 3_600_000;
    static final long DAY_MS = 24 * HOUR_MS;
    static final long HEAL_AFTER_MS = 900_000;

    /** The figures of one partition. */
    record Figures(long bytes, long in, long out) {
        static final Figures NONE = new Figures(0, 0, 0);
    }

    final Map<UUID, Figures> figures = new HashMap<>();
    final Map<Integer, Long> capacities = new TreeMap<>();
    MetadataImage image = MetadataImage.EMPTY;
    Mode mode = Mode.ALL;
    Optional<Integer> voters = Optional.empty();
    long budgetBytes = 10 * GB;
    long nowMs = 1_000 * DAY_MS;

    private final SplittableRandom ids = new SplittableRandom(7);
    private final NodeWatch nodeWatch = new NodeWatch(nowMs);
    private final MoveWatch moveWatch = new MoveWatch();

    ModelCluster() {
        apply(new MetadataCommand.InitClusterAtLevel("cluster", FeatureLevels.NEWEST));
    }

    void apply(MetadataCommand command) {
        Outcome outcome = MetadataRules.apply(image, command, image.index() + 1);
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        image = ((Outcome.Changed) outcome).image();
        nodeWatch.look(image, nowMs);
    }

    ModelCluster nodes(int... nodes) {
        for (int node : nodes) {
            node(node, Optional.empty(), 1_000 * GB);
        }
        return this;
    }

    ModelCluster node(int id, Optional<String> rack, long capacity) {
        capacities.put(id, capacity);
        apply(new MetadataCommand.RegisterNode(
                "cluster", id, new UUID(0, ids.nextLong()), List.of(), "m", "p", rack, new UUID(0, id)));
        apply(new MetadataCommand.NodeCaughtUp(id, image.node(id).orElseThrow().epoch()));
        return this;
    }

    void kill(int id) {
        apply(new MetadataCommand.FenceNode(id, image.node(id).orElseThrow().epoch()));
    }

    void restart(int id) {
        node(id, image.node(id).orElseThrow().rack(), capacities.get(id));
    }

    void set(int node, String key, String value) {
        apply(new MetadataCommand.AlterConfigs(new ConfigResource.Node(node), Map.of(key, value), List.of()));
    }

    TopicInfo topic(String name, int partitions, int replicas, Supplier<Figures> each) {
        return topic(name, partitions, replicas, List.of(), each);
    }

    TopicInfo topic(String name, int partitions, int replicas, List<List<Integer>> on, Supplier<Figures> each) {
        UUID id = new UUID(ids.nextLong(), ids.nextLong());
        Map<String, String> settings = name.equals(TopicNames.SCHEMAS) ? Map.of("cleanup.policy", "compact") : Map.of();
        apply(new MetadataCommand.CreateTopic(id, name, partitions, replicas, on, settings));
        TopicInfo topic = image.topic(id).orElseThrow();
        topic.partitions().forEach(one -> figures.put(PartitionIds.of(id, one.partition()), each.get()));
        elect(topic.partitions().stream()
                .map(one -> PartitionIds.of(id, one.partition()))
                .toList());
        return topic;
    }

    UUID id(String topic, int partition) {
        return PartitionIds.of(image.topic(topic).orElseThrow().id(), partition);
    }

    List<Integer> replicas(String topic, int partition) {
        return image.partitionOf(id(topic, partition)).orElseThrow().replicas();
    }

    void forEachPartition(BiConsumer<UUID, PartitionInfo> action) {
        for (TopicInfo topic : image.topics().values()) {
            topic.partitions().forEach(one -> action.accept(PartitionIds.of(topic.id(), one.partition()), one));
        }
    }

    /** Lets the first live replica of each partition lead. */
    private void elect(List<UUID> partitions) {
        List<MetadataCommand.ElectedLeader> elected = new ArrayList<>();
        for (UUID id : partitions) {
            PartitionInfo partition = image.partitionOf(id).orElseThrow();
            partition.replicas().stream()
                    .filter(image::isLive)
                    .findFirst()
                    .ifPresent(leader -> elected.add(new MetadataCommand.ElectedLeader(
                            image.topicOf(id).orElseThrow().id(),
                            partition.partition(),
                            leader,
                            partition.leaderEpoch() + 1)));
        }
        apply(new MetadataCommand.LeadersElected(elected));
    }

    BalanceInput input() {
        Map<Integer, List<NodeLoad.Replica>> replicas = new HashMap<>();
        Map<Integer, List<NodeLoad.Traffic>> traffic = new HashMap<>();
        forEachPartition((id, partition) -> {
            Figures of = figures.getOrDefault(id, Figures.NONE);
            partition
                    .replicas()
                    .forEach(node -> replicas.computeIfAbsent(node, _ -> new ArrayList<>())
                            .add(new NodeLoad.Replica(
                                    id, 0, partition.adding().contains(node) ? 0 : of.bytes(), false)));
            traffic.computeIfAbsent(partition.leader(), _ -> new ArrayList<>())
                    .add(new NodeLoad.Traffic(id, of.in(), of.out()));
        });
        Map<Integer, NodeLoad> loads = new TreeMap<>();
        image.nodes().keySet().stream().filter(image::isLive).forEach(node -> {
            List<NodeLoad.Replica> held = replicas.getOrDefault(node, List.of());
            long used = held.stream().mapToLong(NodeLoad.Replica::bytes).sum();
            long total = capacities.get(node);
            loads.put(
                    node,
                    new NodeLoad(
                            List.of(new NodeLoad.Volume("/data", total, total - used, total / 50)),
                            held,
                            traffic.getOrDefault(node, List.of()),
                            List.of(),
                            100 * MB));
        });
        return input(loads);
    }

    BalanceInput input(Map<Integer, NodeLoad> loads) {
        return new BalanceInput(
                image,
                new BalanceSettings(mode, true, voters, 30_000, HEAL_AFTER_MS, DAY_MS, HOUR_MS, 80, budgetBytes),
                image.balance().isRequested(),
                nowMs,
                loads,
                nodeWatch.awayMs(nowMs),
                nodeWatch.stableMs(nowMs));
    }

    BalancePlan plan() {
        return BalancePlanner.plan(input());
    }

    ModelCluster after(long millis) {
        nowMs += millis;
        return this;
    }

    void start(List<BalancePlan.Step> steps) {
        apply(new MetadataCommand.StartMoves(
                steps.stream().map(BalancePlan.Step::planned).toList()));
    }

    /** Does what the partitions' leaders do: completes the moves whose new nodes are live, and hands over leadership. */
    void carryOut() {
        List<UUID> moving = image.balance().moves().values().stream()
                .map(Move::partitionId)
                .filter(id -> image.partitionOf(id)
                        .filter(partition -> partition.adding().stream().allMatch(image::isLive)
                                && (partition.reassignment().isPresent()
                                        || image.balance().awaitsPreferredLeader(id)))
                        .isPresent())
                .toList();
        for (MembersChange.Kind kind : List.of(MembersChange.Kind.BEGIN, MembersChange.Kind.END)) {
            List<MembersChange> changes = new ArrayList<>();
            for (UUID id : moving) {
                PartitionInfo partition = image.partitionOf(id).orElseThrow();
                if (partition.reassignment().isPresent()) {
                    changes.add(new MembersChange(
                            image.topicOf(id).orElseThrow().id(),
                            partition.partition(),
                            partition.members().generation(),
                            kind,
                            partition.wanted()));
                }
            }
            apply(new MetadataCommand.ChangeMembers(changes));
        }
        elect(moving);
    }

    void noteEnds() {
        for (Optional<MetadataCommand.EndMoves> ends = moveWatch.look(input());
                ends.isPresent();
                ends = moveWatch.look(input())) {
            apply(ends.get());
        }
    }

    /** Runs rounds as the balancer does until nothing moves; returns the moves, each of which a check has seen first. */
    List<Move> settle(BiConsumer<BalanceInput, BalancePlan.Step> check) {
        List<Move> made = new ArrayList<>();
        for (int round = 0; ; round++) {
            assertThat(round)
                    .as("rounds; the last moves are %s", made.subList(Math.max(0, made.size() - 4), made.size()))
                    .isLessThan(2_000);
            noteEnds();
            BalanceInput input = input();
            BalancePlan plan = BalancePlanner.plan(input);
            List<BalancePlan.Step> steps = MoveBudget.select(input, plan);
            Conclusions.of(input, plan, Set.of(Integer.MAX_VALUE)).forEach(this::apply);
            if (steps.isEmpty()) {
                return made;
            }
            steps.forEach(step -> check.accept(input, step));
            steps.forEach(step -> made.add(step.move()));
            start(steps);
            carryOut();
            after(1_000);
        }
    }

    List<Move> settle() {
        return settle((_, _) -> {});
    }

    /** Counts the replicas of each node. */
    Map<Integer, Integer> counts() {
        Map<Integer, Integer> counts = new TreeMap<>();
        image.nodes().keySet().forEach(node -> counts.put(node, 0));
        forEachPartition((_, partition) -> partition.replicas().forEach(node -> counts.merge(node, 1, Integer::sum)));
        return counts;
    }
}
