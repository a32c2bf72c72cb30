package io.barnabas.net.node.recovery.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.admin.report.HeldReplica;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.ReplicaRemains;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Six nodes and one partition. Nodes join, miss changes and lose their metadata, and an operator recovers any group of them at
 * any time. The metadata rules, the choice of replicas and the epochs are the product's; replication is modelled.
 */
final class RecoverySimulation {

    private static final UUID TOPIC = new UUID(7, 0);
    private static final int STEPS = 40;

    /** A rule that is replaced by what earlier releases did, to show that the simulation needs it. */
    enum Omitted {
        NOTHING,
        ANCESTRY,
        LEARNERS
    }

    private record Entry(int epoch, int value) {}

    private record Replica(long incarnation, List<Entry> log) {}

    private static final class History {
        History parent;
        Set<Integer> named = Set.of();
        RecoveryEpoch epoch = RecoveryEpoch.NONE;
        MetadataImage image = MetadataImage.EMPTY;
        List<Entry> log = List.of();

        PartitionInfo partition() {
            return image.partition(TOPIC, 0).orElseThrow();
        }

        void apply(MetadataCommand command) {
            Outcome outcome = MetadataRules.apply(image, command, image.index() + 1);
            assertThat(outcome).isInstanceOf(Outcome.Changed.class);
            image = ((Outcome.Changed) outcome).image();
        }

        /** Whether this history descends from a node's, by a recovery whose plan named the node. */
        boolean supersedes(Node node) {
            return parent != null && (parent == node.history ? named.contains(node.id) : parent.supersedes(node));
        }
    }

    private static final class Node {
        int id;
        History history;
        MetadataImage image = MetadataImage.EMPTY;
        Optional<Replica> replica = Optional.empty();

        List<Entry> log() {
            return replica.map(Replica::log).orElse(List.of());
        }
    }

    private final SplittableRandom random;
    private final Omitted omitted;
    private final List<Node> nodes = new ArrayList<>();
    private int written;

    RecoverySimulation(SplittableRandom random, Omitted omitted) {
        this.random = random;
        this.omitted = omitted;
    }

    void run() {
        History first = new History();
        first.apply(new MetadataCommand.InitClusterAtLevel("cluster", FeatureLevels.NEWEST));
        List.of(1, 2, 3).forEach(id -> join(id, first));
        first.apply(new MetadataCommand.CreateTopic(TOPIC, "orders", 0, 0, List.of(List.of(1, 2, 3)), Map.of()));
        replicate(first, nodes);
        for (int step = 0; step < STEPS; step++) {
            Node node = anyNode();
            List<Node> running = some(nodes.stream()
                    .filter(other -> other.history == node.history)
                    .toList());
            switch (random.nextInt(10)) {
                case 0 -> node.image = MetadataImage.EMPTY;
                case 1 -> recover(running);
                case 2, 3 -> meet(node, anyNode());
                case 4, 5 -> join(1 + random.nextInt(6), node.history);
                default -> moveAndWrite(node.history, running);
            }
        }
    }

    private Node anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private <T> List<T> shuffled(List<T> all) {
        List<T> copy = new ArrayList<>(all);
        Collections.shuffle(copy, random);
        return copy;
    }

    private <T> List<T> some(List<T> all) {
        return shuffled(all).subList(0, 1 + random.nextInt(all.size()));
    }

    private void join(int id, History history) {
        if (nodes.stream().noneMatch(node -> node.id == id)
                && history.image.node(id).isEmpty()) {
            Node node = new Node();
            node.id = id;
            nodes.add(node);
            register(node, history);
        }
    }

    private void register(Node node, History history) {
        history.apply(new MetadataCommand.RegisterNode(
                "cluster",
                node.id,
                new UUID(1, random.nextLong()),
                List.of(),
                "m",
                "p",
                Optional.empty(),
                new UUID(0, node.id),
                Map.of(),
                FeatureLevels.NEWEST));
        node.history = history;
        node.image = history.image;
    }

    private void moveAndWrite(History history, List<Node> running) {
        if (running.stream().noneMatch(node -> node.log().equals(history.log))) {
            return;
        }
        List<Integer> target = some(running).stream().map(node -> node.id).toList();
        history.apply(new MetadataCommand.ReassignPartition(TOPIC, 0, target, true));
        for (MembersChange.Kind kind : List.of(MembersChange.Kind.BEGIN, MembersChange.Kind.END)) {
            history.apply(new MetadataCommand.ChangeMembers(List.of(
                    new MembersChange(TOPIC, 0, history.partition().members().generation(), kind, target))));
        }
        int epoch = history.partition().leaderEpoch() + 1;
        history.apply(new MetadataCommand.LeadersElected(
                List.of(new MetadataCommand.ElectedLeader(TOPIC, 0, target.getFirst(), epoch))));
        history.log = Stream.concat(history.log.stream(), Stream.of(new Entry(epoch, written++)))
                .toList();
        replicate(history, running);
    }

    private static void replicate(History history, List<Node> running) {
        for (Node node : running) {
            node.image = history.image;
            node.replica = history.partition()
                    .members()
                    .nameOn(node.id)
                    .map(name -> new Replica(name.incarnation(), history.log));
        }
    }

    private void meet(Node node, Node other) {
        RecoveryEpoch heard = RecoveryEpoch.parse(other.history.epoch.text()).orElseThrow();
        boolean yields = omitted == Omitted.ANCESTRY
                ? heard.number() > node.history.epoch.number()
                : heard.claimOn(node.id, node.history.epoch) != RecoveryEpoch.Claim.NONE;
        if (yields) {
            assertThat(other.history.supersedes(node))
                    .as("a node stops only for a descendant that named it")
                    .isTrue();
            nodes.remove(node);
        } else if (heard.number() - node.history.epoch.number() < 10) {
            assertThat(other.history.supersedes(node))
                    .as("an excluded node goes on")
                    .isFalse();
        }
    }

    private void recover(List<Node> survivors) {
        Node self = survivors.stream()
                .max(Comparator.comparingLong(node -> node.image.index()))
                .orElseThrow();
        if (self.image.topics().isEmpty()) {
            return;
        }
        List<Entry> held = longest(survivors.stream().map(Node::log));
        boolean isInterrupted;
        do {
            beginHistory(self, survivors);
            isInterrupted = random.nextInt(3) == 0;
            if (!isInterrupted || random.nextBoolean()) {
                choose(self, survivors);
            }
        } while (isInterrupted);
        History history = self.history;
        history.log = elect(history.partition(), survivors);
        assertThat(history.log).as("the records that the survivors held").isEqualTo(held);
        history.apply(new SafetyCommand.FinishRecovery());
        RecoveryState.of(history.image).shutOut().keySet().stream()
                .filter(id -> history.image.node(id).isPresent()
                        && !history.partition().replicas().contains(id))
                .forEach(id -> history.apply(new MetadataCommand.UnregisterNode(id)));
        replicate(history, survivors);
    }

    private void beginHistory(Node self, List<Node> survivors) {
        Map<Integer, String> present = survivors.stream().collect(Collectors.toMap(node -> node.id, _ -> "m"));
        Map<Integer, String> lost = self.image.nodes().keySet().stream()
                .filter(id -> !present.containsKey(id))
                .collect(Collectors.toMap(id -> id, _ -> "m"));
        History next = new History();
        next.parent = self.history;
        next.named =
                Stream.concat(present.keySet().stream(), lost.keySet().stream()).collect(Collectors.toSet());
        // All clocks stand still, so that the time tells no two histories apart.
        next.epoch = self.history.epoch.next(1, random, present.keySet(), lost.keySet());
        next.image = QuorumRecoveryRules.recover(
                self.image,
                self.id,
                present,
                lost,
                self.image.index() + QuorumRecoveryRules.SKIPPED_INDEXES,
                random.nextLong());
        survivors.forEach(node -> register(node, next));
        self.image = next.image;
    }

    private void choose(Node self, List<Node> survivors) {
        History history = self.history;
        Set<Integer> ids = survivors.stream().map(node -> node.id).collect(Collectors.toSet());
        if (omitted == Omitted.LEARNERS && ids.containsAll(history.partition().replicas())) {
            return;
        }
        PartitionChoice choice = PartitionChoice.of(
                history.image.topic(TOPIC).orElseThrow(),
                history.partition(),
                survivors.stream()
                        .flatMap(node -> node.replica.map(replica -> held(node.id, replica)).stream())
                        .toList(),
                RecoveryState.of(history.image).progress().survivingIndex().orElseThrow(),
                self.id);
        history.apply(new MetadataCommand.ContinuePartitions(List.of(choice.continuation())));
        self.image = history.image;
    }

    private static HeldReplica held(int node, Replica replica) {
        List<Entry> log = replica.log();
        Optional<ReplicaCondition.End> end = log.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReplicaCondition.End(log.getLast().epoch(), log.size()));
        ReplicaRemains remains = ReplicaRemains.of(new ReplicaCondition(Optional.empty(), Optional.empty(), end, 0));
        return new HeldReplica(
                node, TOPIC, "orders:0", replica.incarnation(), remains, 0, log.size(), Optional.empty());
    }

    /** Any majority of the members may elect the leader. A member that its node does not have is created empty. */
    private List<Entry> elect(PartitionInfo partition, List<Node> survivors) {
        List<ReplicaName> members = partition.members().current();
        return longest(shuffled(members).stream()
                .limit(members.size() / 2 + 1)
                .flatMap(name -> survivors.stream()
                        .filter(node -> node.id == name.node())
                        .flatMap(node -> node.replica.stream())
                        .filter(replica -> replica.incarnation() == name.incarnation())
                        .map(Replica::log)));
    }

    private static List<Entry> longest(Stream<List<Entry>> logs) {
        return logs.max(Comparator.comparingInt(List::size)).orElse(List.of());
    }
}
