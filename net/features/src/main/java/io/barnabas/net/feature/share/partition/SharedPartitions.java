package io.barnabas.net.feature.share.partition;

import io.barnabas.log.PartitionReplica;
import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.admin.report.KeyOrderCondition;
import io.barnabas.net.broker.ReplicaAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The partitions led by this node that share groups read. */
final class SharedPartitions {

    private final ReplicaAccess broker;
    private final ProgressClient progress;
    private final DeadLetterWriter deadLetters;
    private final Map<SharePlace, SharedPartition> partitions = new ConcurrentHashMap<>();
    /** Takes its memory only when a group needs it. */
    private @Nullable OrderMemory orderMemory;

    SharedPartitions(ReplicaAccess broker, LetterTopics letterTopics) {
        this.broker = broker;
        this.progress = new ProgressClient(broker);
        this.deadLetters = new DeadLetterWriter(broker, letterTopics);
    }

    private synchronized OrderMemory orderMemory() {
        if (orderMemory == null) {
            orderMemory = new OrderMemory(broker.recordMemory().orderedQueues());
        }
        return orderMemory;
    }

    void sweep() {
        partitions.values().forEach(SharedPartition::sweep);
        OrderMemory used;
        synchronized (this) {
            used = orderMemory;
        }
        if (used != null) {
            used.sweep();
        }
    }

    List<KeyOrderCondition> blockedQueues() {
        return partitions.values().stream()
                .flatMap(partition -> partition.blocked().stream())
                .toList();
    }

    Set<DeadLetterCondition> unwrittenDeadLetters() {
        return deadLetters.unwritten();
    }

    List<KeyOrderCondition> keyOrders() {
        return partitions.values().stream()
                .flatMap(partition -> partition.keyOrder().stream())
                .toList();
    }

    /** Returns a share group's state in a partition that the group's members read here. */
    Optional<SharedPartition.View> view(SharePlace place) {
        return Optional.ofNullable(partitions.get(place)).flatMap(SharedPartition::view);
    }

    /** Returns the usable instance for that leader epoch; creates one when there is none. */
    SharedPartition of(SharePlace place, PartitionReplica replica, int leaderEpoch) {
        SharedPartition known = partitions.get(place);
        if (known != null && known.leaderEpoch() < leaderEpoch) {
            known.close(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        SharedPartition current = partitions.compute(
                place,
                (key, before) -> before != null && before.isUsable()
                        ? before
                        : new SharedPartition(
                                broker,
                                progress,
                                deadLetters,
                                this::orderMemory,
                                place,
                                replica,
                                leaderEpoch,
                                closed -> partitions.remove(place, closed)));
        current.open();
        return current;
    }
}
