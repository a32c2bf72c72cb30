package io.barnabas.chaos.run;

import io.barnabas.chaos.rules.plan.Victim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/** Resolves the victim of a fault to node ids, and checks the cluster's health. It uses only the admin API. */
final class Victims {

    private static final long TIMEOUT_MS = 3_000;

    private final Admin admin;
    private final Supplier<Set<Integer>> members;

    /** The number of nodes at the start, all of which were voters. Nodes that join beyond it get no vote. */
    private final int founders;

    /** @param members the ids of the cluster's current nodes, in ascending order */
    Victims(Admin admin, Supplier<Set<Integer>> members) {
        this.admin = admin;
        this.members = members;
        this.founders = members.get().size();
    }

    /**
     * The resolved victim.
     *
     * @param why the role for which the nodes were chosen, or the reason why there are none
     */
    record Found(List<Integer> nodes, String why) {

        Found {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * A partition with its leader and replicas.
     *
     * @param inSync the nodes of the ISR
     * @param missed whether it has eligible leader replicas outside the ISR, so that it may not survive another loss
     */
    record Replicas(
            TopicPartition partition, int leader, List<Integer> replicas, Set<Integer> inSync, boolean missed) {}

    /**
     * Resolves a victim. Another node is chosen when the cluster does not respond, or names a node to avoid.
     *
     * @param avoid the nodes that already have a fault
     * @return a result without nodes when all are to be avoided
     */
    Found find(Victim victim, Set<Integer> avoid) {
        List<Integer> nodes = List.copyOf(members.get());
        Found found = switch (victim) {
            case Victim.Node node -> new Found(List.of(nodes.get((node.id() - 1) % nodes.size())), "");
            case Victim.Nodes some -> new Found(some.ids(), "");
            case Victim.Leader leader -> leader(partition(leader.draw()));
            case Victim.Weakest weakest -> leader(weakest(weakest.draw()));
            case Victim.Follower follower -> follower(follower.draw());
            case Victim.MetadataLeader leader -> metadataLeader();
            case Victim.MetadataFollower follower -> metadataFollower(nodes, follower.draw());
            case Victim.Coordinator coordinator -> coordinator(coordinator.draw());
            case Victim.Majority majority ->
                new Found(successive(nodes, majority.draw(), victim.count(nodes.size())), "a majority");
            case Victim.Everyone everyone -> new Found(nodes, "all nodes");
        };
        List<Integer> left =
                found.nodes().stream().filter(node -> !avoid.contains(node)).toList();
        if (!left.isEmpty()) {
            return new Found(left, found.why());
        }
        return nodes.stream()
                .filter(node -> !avoid.contains(node))
                .map(node -> new Found(List.of(node), instead(found)))
                .findFirst()
                .orElseGet(() -> new Found(List.of(), "nobody is left"));
    }

    private static String instead(Found found) {
        return "instead of "
                + (found.nodes().isEmpty()
                        ? "one that nobody knows"
                        : "node " + found.nodes().getFirst());
    }

    private static List<Integer> successive(List<Integer> nodes, int draw, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> nodes.get((draw + i) % nodes.size()))
                .toList();
    }

    private static Found leader(Optional<Replicas> found) {
        return found.filter(partition -> partition.leader() > 0)
                .map(partition -> new Found(List.of(partition.leader()), "leads " + partition.partition()))
                .orElseGet(Victims::unknown);
    }

    private Found follower(int draw) {
        return partition(draw)
                .flatMap(partition -> partition.replicas().stream()
                        .filter(replica -> replica != partition.leader())
                        .skip(draw % Math.max(1, partition.replicas().size() - 1))
                        .findFirst()
                        .map(replica -> new Found(List.of(replica), "follows " + partition.partition())))
                .orElseGet(Victims::unknown);
    }

    private Found metadataLeader() {
        return ask(admin.describeMetadataQuorum().quorumInfo())
                .filter(quorum -> quorum.leaderId() > 0)
                .map(quorum -> new Found(List.of(quorum.leaderId()), "leads the metadata"))
                .orElseGet(Victims::unknown);
    }

    private Found metadataFollower(List<Integer> nodes, int draw) {
        List<Integer> followers = new ArrayList<>(nodes);
        followers.removeAll(metadataLeader().nodes());
        return new Found(successive(followers, draw, 1), "");
    }

    private Found coordinator(int draw) {
        List<String> groups =
                ask(admin.listGroups(ListGroupsOptions.forConsumerGroups()).valid()).orElse(List.of()).stream()
                        .map(GroupListing::groupId)
                        .sorted()
                        .toList();
        if (groups.isEmpty()) {
            return unknown();
        }
        String group = groups.get(draw % groups.size());
        return ask(Objects.requireNonNull(admin.describeConsumerGroups(List.of(group))
                        .describedGroups()
                        .get(group)))
                .map(description -> description.coordinator())
                .filter(node -> node != null && !node.isEmpty())
                .map(node -> new Found(List.of(node.id()), "coordinates group " + group))
                .orElseGet(Victims::unknown);
    }

    private static Found unknown() {
        return new Found(List.of(), "");
    }

    /** Returns one of the partitions with the smallest ISR that has more than one replica. */
    private Optional<Replicas> weakest(int draw) {
        List<Replicas> several = partitions().stream()
                .filter(partition -> partition.inSync().size() > 1)
                .toList();
        int fewest = several.stream()
                .mapToInt(partition -> partition.inSync().size())
                .min()
                .orElse(0);
        return one(
                several.stream()
                        .filter(partition -> partition.inSync().size() == fewest)
                        .toList(),
                draw);
    }

    /** Returns one of all partitions. */
    Optional<Replicas> partition(int draw) {
        return one(partitions(), draw);
    }

    private static Optional<Replicas> one(List<Replicas> all, int draw) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(draw % all.size()));
    }

    /**
     * Returns all partitions, sorted by name, with leader 0 where there is none; empty when the cluster does not
     * respond.
     */
    List<Replicas> partitions() {
        Optional<Set<String>> names = ask(admin.listTopics().names());
        if (names.isEmpty()) {
            return List.of();
        }
        Map<String, KafkaFuture<TopicDescription>> topics =
                admin.describeTopics(new TreeSet<>(names.get())).topicNameValues();
        List<Replicas> all = new ArrayList<>();
        topics.forEach((name, topic) -> ask(topic).ifPresent(description -> {
            for (TopicPartitionInfo partition : description.partitions()) {
                Node leader = partition.leader();
                all.add(new Replicas(
                        new TopicPartition(name, partition.partition()),
                        leader == null || leader.isEmpty() ? 0 : leader.id(),
                        partition.replicas().stream().map(Node::id).toList(),
                        partition.isr().stream().map(Node::id).collect(Collectors.toSet()),
                        !partition.elr().isEmpty()));
            }
        }));
        all.sort(Comparator.comparing(replicas -> replicas.partition().toString()));
        return all;
    }

    /** Asks the preferred replicas to lead, and returns whether all of them did so already. */
    boolean electPreferredLeaders() {
        Set<TopicPartition> displaced = partitions().stream()
                .filter(partition -> partition.leader() != partition.replicas().getFirst())
                .map(Replicas::partition)
                .collect(Collectors.toSet());
        if (!displaced.isEmpty()) {
            ask(admin.electLeaders(ElectionType.PREFERRED, displaced).partitions());
        }
        return displaced.isEmpty();
    }

    /** Returns the nodes that the cluster considers alive. */
    Set<Integer> live() {
        return ask(admin.describeCluster().nodes()).orElse(List.of()).stream()
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    /** Returns whether the cluster knows a node, live or not; empty when it does not respond. */
    Optional<Boolean> isRegistered(int id) {
        return ask(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                        .nodes())
                .map(nodes -> nodes.stream().anyMatch(node -> node.id() == id));
    }

    /** Returns the reassignments that are under way; empty when the cluster does not respond. */
    Optional<Map<TopicPartition, PartitionReassignment>> moves() {
        return ask(admin.listPartitionReassignments().reassignments());
    }

    /** Returns the voters of the metadata quorum; none when the cluster does not respond. */
    Set<Integer> voters() {
        return ask(admin.describeMetadataQuorum().quorumInfo()).map(QuorumInfo::voters).orElse(List.of()).stream()
                .map(QuorumInfo.ReplicaState::replicaId)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the reason why the cluster is not healthy; empty when all nodes are alive, the metadata quorum
     * has all its voters, all replicas are in sync, and the leader of every partition responds.
     *
     * @param down the nodes that are expected to be down, and so must have left every ISR. Partitions whose whole ISR
     *     is among them are ignored, and so are those that need one of them for their {@code min.insync.replicas}.
     */
    Optional<String> lacking(Set<Integer> down) {
        Set<Integer> dead = new TreeSet<>(members.get());
        dead.removeAll(down);
        dead.removeAll(live());
        if (!dead.isEmpty()) {
            return Optional.of("nodes " + dead + " are not alive");
        }
        Set<Integer> voteless = new TreeSet<>(members.get());
        voteless.removeAll(down);
        voteless.removeAll(voters());
        if (members.get().size() - voteless.size() < founders) {
            return Optional.of("the voters of the metadata quorum are missing nodes " + voteless);
        }
        List<Replicas> shown = partitions().stream()
                .filter(partition ->
                        down.isEmpty() || !(down.containsAll(partition.inSync()) || needsAny(partition, down)))
                .toList();
        Optional<String> behind = shown.stream()
                .filter(partition -> partition.missed()
                        || !partition.replicas().stream()
                                .filter(node -> !down.contains(node))
                                .collect(Collectors.toSet())
                                .equals(partition.inSync()))
                .findFirst()
                .map(partition -> partition.partition() + " on nodes " + partition.replicas()
                        + " has replicas in sync on nodes " + partition.inSync());
        if (behind.isPresent()) {
            return behind;
        }
        Map<TopicPartition, OffsetSpec> all = new HashMap<>();
        shown.forEach(replicas -> all.put(replicas.partition(), OffsetSpec.latest()));
        ListOffsetsResult answers = admin.listOffsets(all, new ListOffsetsOptions().timeoutMs((int) TIMEOUT_MS));
        Set<TopicPartition> silent = all.keySet().stream()
                .filter(partition -> ask(answers.partitionResult(partition)).isEmpty())
                .collect(Collectors.toSet());
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        // A partition that was deleted meanwhile is ignored.
        return partitions().stream()
                .map(Replicas::partition)
                .filter(silent::contains)
                .findFirst()
                .map(partition -> "the leader of " + partition + " does not answer");
    }

    /** Whether a partition is left with one running replica, which its settings do not let continue alone. */
    private boolean needsAny(Replicas partition, Set<Integer> down) {
        long running = partition.replicas().stream()
                .filter(node -> !down.contains(node))
                .count();
        if (running > 1 || running == partition.replicas().size()) {
            return false;
        }
        ConfigResource topic = new ConfigResource(
                ConfigResource.Type.TOPIC, partition.partition().topic());
        return ask(admin.describeConfigs(List.of(topic)).all())
                .map(configs -> configs.get(topic))
                .filter(config -> Integer.parseInt(config.get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                                .value())
                        > 1)
                .isPresent();
    }

    private static <T> Optional<T> ask(KafkaFuture<T> answer) {
        try {
            return Optional.ofNullable(answer.get(TIMEOUT_MS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
