package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One partition as the quorum knows it.
 *
 * @param partition the partition's number within the topic, from 0
 * @param replicas node ids; the first is the preferred leader. During a reassignment the target replicas, followed by
 *     those that leave
 * @param leader the node that last reported itself elected, or {@link #NO_LEADER}
 * @param leaderEpoch the epoch of that election, or -1 before the first
 * @param members the members, whose votes and copies count
 * @param reassignment the reassignment that is under way, if there is one
 * @param recovery the last recovery after the partition had lost its majority, if there was one
 * @param tiered the state of the log in the bucket; empty until a leader has reported it
 * @param truncations the truncations of committed records, oldest first, without those that a later one includes
 */
public record PartitionInfo(
        int partition,
        List<Integer> replicas,
        int leader,
        int leaderEpoch,
        PartitionMembers members,
        Optional<Reassignment> reassignment,
        Optional<Recovery> recovery,
        Optional<TieredLogState> tiered,
        List<Truncation> truncations) {

    /** The leader of a partition that never had one. */
    public static final int NO_LEADER = -1;

    public PartitionInfo {
        replicas = List.copyOf(replicas);
        truncations = List.copyOf(truncations);
    }

    /** A partition that is not tiered, and was never truncated. */
    public PartitionInfo(
            int partition,
            List<Integer> replicas,
            int leader,
            int leaderEpoch,
            PartitionMembers members,
            Optional<Reassignment> reassignment,
            Optional<Recovery> recovery) {
        this(partition, replicas, leader, leaderEpoch, members, reassignment, recovery, Optional.empty(), List.of());
    }

    /** A partition whose replicas have all been members since the command of index 0. */
    public PartitionInfo(int partition, List<Integer> replicas, int leader, int leaderEpoch) {
        this(
                partition,
                replicas,
                leader,
                leaderEpoch,
                PartitionMembers.first(0, replicas.getFirst(), replicas),
                Optional.empty(),
                Optional.empty());
    }

    /** The replicas that the partition has, or will have when its reassignment is done. */
    public List<Integer> wanted() {
        return reassignment.map(Reassignment::target).orElse(replicas);
    }

    /** Replicas that are being added. */
    public List<Integer> adding() {
        return reassignment
                .map(change -> change.target().stream()
                        .filter(id -> !change.original().contains(id))
                        .toList())
                .orElse(List.of());
    }

    /**
     * Returns {@code min.insync.replicas} as it applies here: at most the number of replicas. A replica that a reassignment
     * adds counts only when it has been copied and votes. One that is down, or is being replaced, always counts.
     */
    public int minInsyncReplicas(int configured) {
        return minInsyncReplicas(
                configured, reassignment.map(this::countedReplicas).orElse(replicas.size()));
    }

    /** Caps the setting by a replication factor. No combination of the two is invalid. */
    public static int minInsyncReplicas(int configured, int replicationFactor) {
        return Math.min(configured, replicationFactor);
    }

    private int countedReplicas(Reassignment change) {
        List<Integer> adding = adding();
        int copied = (int) adding.stream()
                .filter(PartitionMembers.nodes(members.current())::contains)
                .count();
        int before = change.original().size();
        int after = change.target().size();
        return copied == adding.size() ? after : Math.clamp(after, before, before + copied);
    }

    /** Replicas that are being removed. */
    public List<Integer> removing() {
        return replicas.stream().filter(id -> !wanted().contains(id)).toList();
    }

    /** Whether another version of this partition differs at most in its leader and in its log start offset. */
    public boolean hasSameReplicas(PartitionInfo other) {
        return replicas.equals(other.replicas)
                && members.equals(other.members)
                && reassignment.equals(other.reassignment)
                && recovery.equals(other.recovery)
                && needsRepairFromBucket() == other.needsRepairFromBucket();
    }

    public PartitionInfo withNumber(int number) {
        return new PartitionInfo(
                number, replicas, leader, leaderEpoch, members, reassignment, recovery, tiered, truncations);
    }

    public PartitionInfo withLeader(int newLeader, int newEpoch) {
        return new PartitionInfo(
                partition, replicas, newLeader, newEpoch, members, reassignment, recovery, tiered, truncations);
    }

    public PartitionInfo withReplicas(List<Integer> newReplicas, Optional<Reassignment> change) {
        return new PartitionInfo(
                partition, newReplicas, leader, leaderEpoch, members, change, recovery, tiered, truncations);
    }

    public PartitionInfo withMembers(PartitionMembers now) {
        return new PartitionInfo(
                partition, replicas, leader, leaderEpoch, now, reassignment, recovery, tiered, truncations);
    }

    public PartitionInfo withTiered(TieredLogState state) {
        return new PartitionInfo(
                partition,
                replicas,
                leader,
                leaderEpoch,
                members,
                reassignment,
                recovery,
                Optional.of(state),
                truncations);
    }

    /** Returns the partition in a new generation of members, in which its replicas have no records from an offset on. */
    public PartitionInfo truncatedTo(long offset, long index) {
        List<Truncation> all = Stream.concat(
                        truncations.stream().filter(earlier -> earlier.offset() < offset),
                        Stream.of(new Truncation(index, offset)))
                .toList();
        return new PartitionInfo(
                partition,
                replicas,
                leader,
                leaderEpoch,
                members.inGeneration(index),
                reassignment,
                recovery,
                tiered,
                all);
    }

    /** Whether the partition was recovered, and has yet to take missing records from the bucket. */
    public boolean needsRepairFromBucket() {
        return tiered.filter(TieredLogState::needsRepair).isPresent();
    }

    /** @param hasFailed whether the replica has failed, and goes on under another name with what is left of its files */
    public PartitionInfo recoveredOn(int node, boolean hasFailed, long index) {
        List<Integer> givenUp = replicas.stream().filter(id -> id != node).toList();
        ReplicaName chosen =
                hasFailed ? new ReplicaName(node, index) : members.nameOn(node).orElseThrow();
        return new PartitionInfo(
                partition,
                List.of(node),
                // A replica that leads already goes on in its epoch, and does not report its election again.
                leader == node && !hasFailed ? node : NO_LEADER,
                leaderEpoch,
                new PartitionMembers(index, NO_LEADER, List.of(chosen), List.of(), List.of()),
                Optional.empty(),
                Optional.of(new Recovery(node, leaderEpoch, givenUp)),
                tiered,
                truncations);
    }

    /**
     * The last recovery of a partition that had lost its majority. Acknowledged records that are not on the chosen replica
     * are gone.
     *
     * @param node the node whose replica was chosen
     * @param epoch the leader epoch before the recovery; later leaders have higher ones
     * @param givenUp the nodes whose replicas were given up
     */
    public record Recovery(
            @Tag(1) int node, @Tag(2) int epoch, @Tag(3) List<Integer> givenUp) {

        public Recovery {
            givenUp = List.copyOf(givenUp);
        }
    }

    /**
     * A change of a partition's replicas that is under way (KIP-455).
     *
     * @param original the replicas before the change; a cancelled reassignment goes back to them
     * @param target the replicas after the change
     */
    public record Reassignment(
            @Tag(1) List<Integer> original, @Tag(2) List<Integer> target) {

        public Reassignment {
            original = List.copyOf(original);
            target = List.copyOf(target);
        }
    }
}
