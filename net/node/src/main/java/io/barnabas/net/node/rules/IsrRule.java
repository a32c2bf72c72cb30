package io.barnabas.net.node.rules;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.RouteTable;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntPredicate;

/** Decides for one node, leader or not, which {@link IsrChange} a partition needs next. For one thread at a time. */
public final class IsrRule {

    /** The node and its replicas, as they are now. */
    public interface Node {

        /** A partition as its leader sees it; empty unless this node leads it and serves clients. */
        Optional<LedPartition> led(UUID partitionId);

        /** Whether this node's replica has stopped with an error. */
        boolean hasFailed(UUID partitionId);

        /** Whether this node's replica takes no part in its partition while its disk has stalled. */
        boolean isSuspended(UUID partitionId);

        /** Returns a topic's {@code min.insync.replicas}. */
        int minInsyncReplicas(MetadataImage image, TopicInfo topic);

        /** Whether this node is transferring its leadership of a partition. */
        boolean isTransferring(UUID partitionId);

        /** Whether this node has stopped storing or applying the metadata. */
        boolean isLeftBehind();

        NetworkState network();

        /** Whether a step that only removes voters has to wait, in which case it is due again later. */
        boolean postponesRemoval(UUID partitionId);
    }

    private final int nodeId;
    private final Node node;
    private final IsrSchedule schedule;
    private final SlowLeaderRule slowLeader;

    public IsrRule(int nodeId, Node node, IsrSchedule schedule) {
        this.nodeId = nodeId;
        this.node = node;
        this.schedule = schedule;
        this.slowLeader = new SlowLeaderRule(schedule.lagTimeNs());
    }

    /** @param balance whether leadership returns to the preferred replica now */
    public IsrChange next(MetadataImage image, UUID id, PartitionInfo partition, boolean balance, long nowNs) {
        // A fenced node's image may lack its own election, and its proposals may never be committed.
        if (node.network().isFenced()) {
            Optional<IsrChange> transfer = node.led(id).flatMap(led -> handOver(image, partition, led, false));
            if (transfer.isPresent()) {
                return transfer.get();
            }
        }
        if (node.isLeftBehind()) {
            // This node would not learn of the change, so a replica that went on alone would never lead.
            schedule.notLed(id);
            return new IsrChange.Rest();
        }
        IntPredicate isAway = other -> !image.isLive(other) || isSeveredPartner(partition, other);
        Optional<LedPartition> own = partition.leader() == nodeId ? node.led(id) : Optional.empty();
        if (own.isPresent()) {
            IsrChange step = unlessUseless(
                    asLeader(image, id, partition, own.get(), isAway, nowNs), image, id, partition, nowNs);
            return step instanceof IsrChange.Rest
                    ? handOver(image, partition, own.get(), balance).orElse(step)
                    : step;
        }
        schedule.notLed(id);
        // Only a pair or a joint configuration can be stuck without a leader, and neither waits for a fenced node.
        if (!IsrChange.mayBeStuck(partition.members())) {
            return new IsrChange.Rest();
        }
        if (node.hasFailed(id)) {
            // The repair of this replica needs a leader to copy from.
            return IsrChange.giveWay(image, partition, nodeId);
        }
        IsrChange step = node.isSuspended(id)
                ? IsrChange.giveWay(image, partition, nodeId)
                : IsrChange.alone(partition, nodeId, isAway);
        return unlessUseless(step, image, id, partition, nowNs);
    }

    /** Notes that the transfer for a {@link IsrChange.YieldLeadership} has begun. */
    public void yields(UUID id, long nowNs) {
        slowLeader.yields(id, nowNs);
    }

    private IsrChange asLeader(
            MetadataImage image, UUID id, PartitionInfo partition, LedPartition led, IntPredicate isAway, long nowNs) {
        // The successor may still be catching up, and has to remain a voter.
        IntPredicate isLagging = schedule.lagging(id, led, nowNs).and(_ -> !node.isTransferring(id));
        IsrChange.Peers peers = new IsrChange.Peers(
                image::isLive, isLagging, isAway.or(other -> led.lacksRoom(other) && isLagging.test(other)));
        if (led.generation() == partition.members().generation()
                && partition.members().next().isEmpty()) {
            Optional<Integer> successor = slowLeader.successor(id, partition, led, peers, nowNs);
            if (successor.isPresent()) {
                return new IsrChange.YieldLeadership(successor.get());
            }
        }
        IsrChange step = IsrChange.of(partition, nodeId, led, peers);
        return step.onlyRemovesFrom(partition.members()) && node.postponesRemoval(id) ? new IsrChange.Rest() : step;
    }

    /**
     * Drops a step that leaves one voter, if that gains nothing. While two copies are required, one voter commits nothing, and the
     * partition would depend on it, since a replica that has left cannot lead. So it goes on alone only to take in a learner. A
     * node that has just started gives its partner time to start too.
     */
    private IsrChange unlessUseless(IsrChange step, MetadataImage image, UUID id, PartitionInfo partition, long nowNs) {
        if (!(step instanceof IsrChange.Change change)
                || change.kind() != MembersChange.Kind.GO_ALONE
                || partition.minInsyncReplicas(
                                node.minInsyncReplicas(image, image.topicOf(id).orElseThrow()))
                        < 2) {
            return step;
        }
        // Only a leader sees that a learner has stopped, or has a full disk.
        Optional<LedPartition> led = node.led(id);
        boolean hasLearner = partition.members().learners().stream()
                .map(ReplicaName::node)
                .filter(learner -> image.isLive(learner) && partition.wanted().contains(learner))
                .anyMatch(learner -> led.isEmpty() || led.get().follows(learner));
        return hasLearner && !schedule.waitsAfterStart(id, nowNs) ? step : new IsrChange.Rest();
    }

    private Optional<IsrChange> handOver(
            MetadataImage image, PartitionInfo partition, LedPartition led, boolean balance) {
        return PreferredLeaderRule.handOver(image, partition, nodeId, led, balance, node.network())
                .map(IsrChange.TransferLeadership::new);
    }

    /** Whether the other of two members is behind a failed route, while this node and the learners are a majority of the replicas. */
    private boolean isSeveredPartner(PartitionInfo partition, int other) {
        RouteTable routes = node.network().routes();
        return partition.members().next().isEmpty()
                && routes.isSevered(other)
                && routes.replicatesToMajority(partition.replicas());
    }
}
