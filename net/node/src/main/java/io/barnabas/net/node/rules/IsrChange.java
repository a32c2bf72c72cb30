package io.barnabas.net.node.rules;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange.Kind;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.ReplicaName;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * The next step towards the in-sync replicas (ISR) that a partition should have: the wanted replicas without those that have
 * been behind for too long. Replicas join before others leave, so that at no time fewer failures are survived than before or
 * after.
 *
 * <p>Lag does not show which side is at fault, so it never removes one of the last two voters without a replacement.
 */
public sealed interface IsrChange {

    /** Nothing to do: the ISR is as it should be, or a change that is under way has to be waited for. */
    record Rest() implements IsrChange {}

    /** Propose this change of members to the metadata quorum. */
    record Change(Kind kind, List<Integer> nodes) implements IsrChange {}

    /** Transfer leadership to this node, since the leader itself is to leave. */
    record TransferLeadership(int node) implements IsrChange {}

    /** Transfer leadership to this node, since all followers lag; see {@link SlowLeaderRule}. */
    record YieldLeadership(int node) implements IsrChange {}

    /** Let the learner on this node begin anew, because it has missed the removal of a tombstone or marker. */
    record Renew(int node) implements IsrChange {}

    /** Whether this step begins to remove voters while the others are a majority, so that no client waits for it. */
    default boolean onlyRemovesFrom(PartitionMembers members) {
        return this instanceof Change change
                && change.kind() == Kind.BEGIN
                && members.voters().containsAll(change.nodes());
    }

    /**
     * The state of the other nodes.
     *
     * @param isLive whether a node serves; the replicas of a node that stops may keep up to its last moment
     * @param isLagging whether a follower has not kept up for so long that it no longer counts
     * @param isLost whether more than its lag shows that a node's replica cannot take part
     */
    record Peers(IntPredicate isLive, IntPredicate isLagging, IntPredicate isLost) {}

    /**
     * Decides for the leader.
     *
     * @param self the leader's node
     * @param led the state of the partition as the leader knows it
     */
    static IsrChange of(PartitionInfo partition, int self, LedPartition led, Peers peers) {
        PartitionMembers members = partition.members();
        if (led.generation() != members.generation()) {
            return new Rest();
        }
        IntPredicate isLive = peers.isLive();
        // Neither of two members can go on while it waits for the other, so a pair does not wait for the lag time.
        boolean isPair = Math.max(members.current().size(), members.next().size()) == 2;
        IntPredicate isGivenUp = node -> node != self
                && (peers.isLagging().test(node) || isPair && peers.isLost().test(node));
        IntPredicate isNear = node -> isLive.test(node) && led.isNear(node) && !isGivenUp.test(node);
        if (!members.next().isEmpty()) {
            if (led.changeCanEnd()) {
                return new Change(Kind.END, List.of());
            }
            IntPredicate isMissing = node ->
                    node != self && (!isLive.test(node) || peers.isLost().test(node));
            boolean isStuck =
                    members.next().stream().anyMatch(name -> isRenamed(members, name) || isGivenUp.test(name.node()))
                            || cannotDecide(members, members.current(), isMissing)
                            || cannotDecide(members, members.next(), isMissing);
            return isStuck ? new Change(Kind.TAKE_BACK, List.of()) : new Rest();
        }
        for (int node : led.outdated()) {
            // An outdated voter does not keep up, so it leaves the ISR first.
            if (!members.voters().contains(node)) {
                return new Renew(node);
            }
        }
        Set<Integer> wanted = wanted(partition, self, isLive, isNear, isGivenUp);
        Set<ReplicaName> names = new HashSet<>();
        wanted.forEach(node -> members.nameOn(node).ifPresent(names::add));
        if (names.equals(new HashSet<>(members.current()))) {
            return new Rest();
        }
        if (!hasMajority(members, self, isNear)) {
            IsrChange alone = alone(partition, self, peers.isLost());
            // A partner that only lags still confirms a change, so a learner that keeps up can replace it.
            boolean replacesPartner = isPair
                    && alone instanceof Rest
                    && members.current().stream().allMatch(name -> name.node() == self || led.follows(name.node()))
                    && wanted.stream().anyMatch(node -> node != self && isNear.test(node));
            if (!replacesPartner) {
                return alone;
            }
        }
        if (!wanted.contains(self)) {
            Optional<Integer> next = members.voters().stream()
                    .filter(wanted::contains)
                    .filter(isNear::test)
                    .findFirst();
            if (next.isPresent()) {
                return new TransferLeadership(next.get());
            }
            // None of the replicas that stay can take over leadership yet.
            wanted.add(self);
        }
        // A joint configuration commits nothing without a majority of the next members.
        long live = wanted.stream()
                .filter(node -> node == self || isLive.test(node))
                .count();
        return 2 * live > wanted.size() ? new Change(Kind.BEGIN, List.copyOf(wanted)) : new Rest();
    }

    private static Set<Integer> wanted(
            PartitionInfo partition, int self, IntPredicate isLive, IntPredicate isNear, IntPredicate isGivenUp) {
        Set<Integer> voters = partition.members().voters();
        Set<Integer> wanted = new TreeSet<>();
        for (int node : partition.wanted()) {
            boolean decides = node == self || voters.contains(node) && !isGivenUp.test(node);
            if (decides || isNear.test(node)) {
                wanted.add(node);
            }
        }
        // A new replica whose node is down stays a member for a while, but replaces no other. Nor does the last second
        // copy leave, unless only one is wanted.
        boolean othersHaveAll = wanted.size() >= Math.min(2, partition.wanted().size())
                && partition.adding().stream().allMatch(node -> wanted.contains(node) && isLive.test(node));
        if (!othersHaveAll) {
            voters.stream()
                    .filter(node -> !partition.wanted().contains(node))
                    .filter(node -> !isGivenUp.test(node))
                    .forEach(wanted::add);
        }
        return wanted;
    }

    private static boolean hasMajority(PartitionMembers members, int self, IntPredicate isNear) {
        Set<Integer> voters = members.voters();
        long near = voters.stream()
                .filter(node -> node == self || isNear.test(node))
                .count();
        return 2 * near > members.current().size();
    }

    /**
     * Decides for a node with a working replica, leader or not, when the other members may be lost.
     *
     * @param isLost whether a node has been away for so long that it no longer counts
     */
    static IsrChange alone(PartitionInfo partition, int self, IntPredicate isLost) {
        PartitionMembers members = partition.members();
        if (!mayBeStuck(members) || !members.voters().contains(self)) {
            return new Rest();
        }
        if (!members.next().isEmpty()) {
            return cannotDecide(members, members.next(), isLost) || cannotDecide(members, members.current(), isLost)
                    ? new Change(Kind.TAKE_BACK, List.of())
                    : new Rest();
        }
        boolean isLeft = members.current().stream()
                .filter(name -> name.node() != self)
                .allMatch(name -> isRenamed(members, name) || isLost.test(name.node()));
        return isLeft ? new Change(Kind.GO_ALONE, List.of(self)) : new Rest();
    }

    /** Whether the members may need a change while they have no leader; else only the leader changes them. */
    static boolean mayBeStuck(PartitionMembers members) {
        return !members.next().isEmpty() || members.current().size() == 2;
    }

    /** Decides for a node whose replica has failed or stalled: of two members the other has all records, and goes on alone. */
    static IsrChange giveWay(MetadataImage image, PartitionInfo partition, int self) {
        PartitionMembers members = partition.members();
        Set<Integer> voters = members.voters();
        if (!members.next().isEmpty()) {
            return alone(partition, self, node -> node == self || !image.isLive(node));
        }
        if (members.current().size() != 2 || !voters.contains(self)) {
            return new Rest();
        }
        return voters.stream()
                .filter(node -> node != self && image.isLive(node))
                .findFirst()
                .<IsrChange>map(other -> new Change(Kind.GO_ALONE, List.of(other)))
                .orElse(new Rest());
    }

    private static boolean cannotDecide(PartitionMembers members, List<ReplicaName> of, IntPredicate isLost) {
        long lost = of.stream()
                .filter(name -> isRenamed(members, name) || isLost.test(name.node()))
                .count();
        return 2 * lost >= of.size();
    }

    private static boolean isRenamed(PartitionMembers members, ReplicaName name) {
        return !members.nameOn(name.node()).equals(Optional.of(name));
    }
}
