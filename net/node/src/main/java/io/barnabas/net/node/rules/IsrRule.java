package io.barnabas.net.node.rules;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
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

        /** Whether this node's replica has failed, or is suspended because its disk has stalled. */
        boolean isStopped(UUID partitionId);

        /** Whether this node has stopped storing or applying the metadata. */
        boolean isLeftBehind();

        NetworkState network();

        /** Whether a step that only removes voters has to wait, in which case it is due again later. */
        boolean postponesRemoval(UUID partitionId);
    }

    private final int nodeId;
    private final Node node;
    private final IsrSchedule schedule;

    public IsrRule(int nodeId, Node node, IsrSchedule schedule) {
        this.nodeId = nodeId;
        this.node = node;
        this.schedule = schedule;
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
        // Each of two members has all acknowledged records, and neither can go on while it waits for the other.
        boolean isPair = Math.max(
                        partition.members().current().size(),
                        partition.members().next().size())
                == 2;
        Optional<LedPartition> own = partition.leader() == nodeId ? node.led(id) : Optional.empty();
        if (own.isEmpty()) {
            schedule.notLed(id);
            // Only a pair or a joint configuration can be stuck without a leader, and neither waits for a fenced node.
            return IsrChange.mayBeStuck(partition.members()) && node.isStopped(id)
                    ? IsrChange.giveWay(image, partition, nodeId)
                    : IsrChange.alone(
                            partition, nodeId, other -> !image.isLive(other) || isSeveredPartner(partition, other));
        }
        IntPredicate isGone = other -> isPair && !image.isLive(other);
        IsrChange step = IsrChange.of(
                partition, nodeId, own.get(), image::isLive, isGone.or(schedule.lagging(id, own.get(), nowNs)));
        if (step.onlyRemovesFrom(partition.members()) && node.postponesRemoval(id)) {
            step = new IsrChange.Rest();
        }
        return step instanceof IsrChange.Rest
                ? handOver(image, partition, own.get(), balance).orElse(step)
                : step;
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
