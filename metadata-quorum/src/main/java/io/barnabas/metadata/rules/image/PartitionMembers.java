package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The members of a partition, whose votes and copies count. A change goes through a joint configuration, in which both
 * the current and the next members decide, until the partition's leader ends it.
 *
 * @param generation the Raft index of the command that set these members
 * @param firstLeader the node that leads the new partition without an election; {@link PartitionInfo#NO_LEADER} once
 *     the members have changed
 * @param current the replicas that decide
 * @param next the replicas that will decide when the change under way has ended; empty when there is none
 * @param learners the replicas that are sent the records and decide nothing
 */
public record PartitionMembers(
        @Tag(1) long generation,
        @Tag(2) int firstLeader,
        @Tag(3) List<ReplicaName> current,
        @Tag(4) List<ReplicaName> next,
        @Tag(5) List<ReplicaName> learners) {

    public PartitionMembers {
        current = List.copyOf(current);
        next = List.copyOf(next);
        learners = List.copyOf(learners);
    }

    /** Returns the members of a new partition. */
    public static PartitionMembers first(long index, int firstLeader, List<Integer> replicas) {
        return new PartitionMembers(
                index,
                firstLeader,
                replicas.stream().map(node -> new ReplicaName(node, index)).toList(),
                List.of(),
                List.of());
    }

    /** Returns the node ids of members. */
    public static Set<Integer> nodes(Collection<ReplicaName> members) {
        return members.stream().map(ReplicaName::node).collect(Collectors.toSet());
    }

    /**
     * Returns the nodes whose replicas are current members and not lost. Which of them are in sync is said by {@link
     * MetadataImage#inSync}.
     */
    public Set<Integer> voters() {
        return notLost(current);
    }

    /** Returns the nodes whose replicas are among the next members and not lost. */
    public Set<Integer> nextVoters() {
        return notLost(next);
    }

    private Set<Integer> notLost(List<ReplicaName> members) {
        Set<Integer> voters = HashSet.newHashSet(members.size());
        for (ReplicaName name : members) {
            if (name.equals(newestOn(name.node()))) {
                voters.add(name.node());
            }
        }
        return voters;
    }

    /** Returns the name of a node's replica: of several the newest, since the others are lost. */
    public Optional<ReplicaName> nameOn(int node) {
        return Optional.ofNullable(newestOn(node));
    }

    /** Loops, as nodes ask this of each busy partition several times a second. */
    private @Nullable ReplicaName newestOn(int node) {
        ReplicaName newest = null;
        for (List<ReplicaName> names : List.of(current, next, learners)) {
            for (ReplicaName name : names) {
                if (name.node() == node && (newest == null || name.incarnation() > newest.incarnation())) {
                    newest = name;
                }
            }
        }
        return newest;
    }

    /**
     * Returns other members. A replica that does not decide is a learner.
     *
     * @param replicas the nodes with a replica; new ones get a name
     */
    public PartitionMembers with(
            long index, List<ReplicaName> nowCurrent, List<ReplicaName> nowNext, List<Integer> replicas) {
        Set<ReplicaName> deciding = new HashSet<>(nowCurrent);
        deciding.addAll(nowNext);
        List<ReplicaName> rest = new ArrayList<>();
        for (int node : replicas) {
            ReplicaName name = nameOn(node).orElse(new ReplicaName(node, index));
            if (!deciding.contains(name)) {
                rest.add(name);
            }
        }
        return new PartitionMembers(index, PartitionInfo.NO_LEADER, nowCurrent, nowNext, rest);
    }

    /** Returns the same members in a new generation. */
    public PartitionMembers inGeneration(long index) {
        return new PartitionMembers(index, PartitionInfo.NO_LEADER, current, next, learners);
    }

    /** Returns the same members with another name for a node's replica, which starts anew. */
    public PartitionMembers renewed(long index, int node) {
        List<ReplicaName> others = new ArrayList<>(withoutLearner(index, node).learners());
        others.add(new ReplicaName(node, index));
        return new PartitionMembers(index, PartitionInfo.NO_LEADER, current, next, others);
    }

    /** Returns the same members without the learner on a node. */
    public PartitionMembers withoutLearner(long index, int node) {
        List<ReplicaName> others =
                learners.stream().filter(name -> name.node() != node).toList();
        return new PartitionMembers(index, PartitionInfo.NO_LEADER, current, next, others);
    }
}
