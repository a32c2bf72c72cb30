package io.barnabas.net.node.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.node.rules.PendingPartitions.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Decides when a node that has started is ready: once each of its replicas has been in sync, so that the next node may be
 * stopped. Later lag does not take that back. A replica that catches up is waited for however long it takes; one without a
 * leader only for a while, since its partition is offline whatever the other nodes do.
 */
public final class ReadinessRule {

    /** How long a replica may be without a leader and still be waited for; Kafka's replica.lag.time.max.ms. */
    static final long LEADERLESS_NS = 30_000_000_000L;

    /** The state of this node's replica of a partition. */
    public enum Progress {
        /** It leads, or has all that its leader has committed. */
        CAUGHT_UP,
        /** It follows a leader, and lacks records. */
        BEHIND,
        /** It knows no leader, or is not open yet. */
        LEADERLESS,
        /** It has stopped, and waits for a repair. */
        FAILED
    }

    private final int nodeId;
    private final Map<UUID, Long> leaderlessSinceNs = new HashMap<>();
    private PendingPartitions pending = new PendingPartitions(this::isCountedOn);
    private boolean isReady;

    public ReadinessRule(int nodeId) {
        this.nodeId = nodeId;
    }

    /** Returns the names of the partitions that the node still waits for; none from the first time that there are none. */
    public List<String> awaited(MetadataImage image, Function<UUID, Progress> replicas, long nowNs) {
        if (isReady) {
            return List.of();
        }
        List<String> awaited = pending.awaited(
                image, (id, partition) -> state(id, partition, progress(image, partition, replicas.apply(id)), nowNs));
        if (awaited.isEmpty()) {
            isReady = true;
            pending = new PendingPartitions(this::isCountedOn);
            leaderlessSinceNs.clear();
        }
        return awaited;
    }

    /** As {@link PendingPartitions#pauseNs}. */
    public long pauseNs() {
        return pending.pauseNs();
    }

    /** A replica that a reassignment adds or removes counts only while it votes. */
    private boolean isCountedOn(PartitionInfo partition) {
        return votes(partition)
                || (partition.wanted().contains(nodeId) && !partition.adding().contains(nodeId));
    }

    private boolean votes(PartitionInfo partition) {
        return partition.members().voters().contains(nodeId);
    }

    /** A replica that hears no leader is behind, and not leaderless, when its partition is online on the other nodes. */
    private Progress progress(MetadataImage image, PartitionInfo partition, Progress own) {
        if (own != Progress.LEADERLESS) {
            return own;
        }
        IntPredicate isLiveOther = node -> node != nodeId && image.isLive(node);
        long others =
                partition.members().voters().stream().filter(isLiveOther::test).count();
        boolean isOnline = isLiveOther.test(partition.leader())
                && 2 * others > partition.members().current().size();
        return isOnline ? Progress.BEHIND : own;
    }

    private State state(UUID id, PartitionInfo partition, Progress progress, long nowNs) {
        if (progress != Progress.LEADERLESS) {
            leaderlessSinceNs.remove(id);
        }
        return switch (progress) {
            case FAILED -> State.SKIPPED;
            case BEHIND -> State.AWAITED;
            case LEADERLESS ->
                nowNs - leaderlessSinceNs.computeIfAbsent(id, _ -> nowNs) <= LEADERLESS_NS
                        ? State.AWAITED
                        : State.SKIPPED;
            // A replica that was away for long has left the ISR, and is no help until its leader has added it again.
            case CAUGHT_UP -> votes(partition) ? State.DONE : State.AWAITED;
        };
    }
}
