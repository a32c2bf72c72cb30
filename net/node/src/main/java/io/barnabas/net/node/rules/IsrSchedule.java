package io.barnabas.net.node.rules;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.image.ImageDiff;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.broker.network.rules.NetworkState;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;

/**
 * Decides which partitions need a check of their ISR and leader, and keeps the times that such a check depends on. A partition
 * is due when
 *
 * <ul>
 *   <li>the metadata has changed it;
 *   <li>its replica here has changed, and once more at the next check, when followers have had time to keep up;
 *   <li>one of its nodes has changed its state;
 *   <li>one of its followers has been behind for {@code replica.lag.time.max.ms};
 *   <li>the sweep comes by, which makes up for events that were missed.
 * </ul>
 */
public final class IsrSchedule {

    static final long SWEEP_EVERY_NS = 60_000_000_000L;

    /** All that decisions about a partition read of a node. */
    private record NodeState(
            boolean isLive, boolean isHeard, boolean isDrained, boolean fencesThis, boolean isSevered) {}

    private record Deadline(long atNs, UUID partitionId) {}

    /** The time since which a follower lacks an offset of the leader's disk, or does not keep up. */
    private record Lag(long sinceNs, long offset) {}

    private final int nodeId;
    private final long lagTimeNs;
    /** By partition and node: since when the follower on that node does not keep up. */
    private final Map<UUID, Map<Integer, Lag>> behindSince = new HashMap<>();
    /** In order of time, as all are equally far from their beginning. */
    private final Deque<Deadline> deadlines = new ArrayDeque<>();

    private final Map<Integer, NodeState> nodes = new HashMap<>();
    private MetadataImage seen = MetadataImage.EMPTY;
    private Collection<UUID> changedBefore = List.of();
    private long sweptNs;

    /** @param lagTimeNs {@code replica.lag.time.max.ms} */
    public IsrSchedule(int nodeId, long lagTimeNs, long nowNs) {
        this.nodeId = nodeId;
        this.lagTimeNs = lagTimeNs;
        this.sweptNs = nowNs;
    }

    /**
     * Returns the partitions to check now; some may have no replica here any more.
     *
     * @param changed the partitions whose replicas here have changed since the last call
     * @param isHeard whether this node's replicas hear a node
     */
    public Set<UUID> due(
            MetadataImage image, Collection<UUID> changed, IntPredicate isHeard, NetworkState network, long nowNs) {
        Set<UUID> due = new LinkedHashSet<>(changed);
        due.addAll(changedBefore);
        changedBefore = changed;
        due.addAll(ImageDiff.partitions(seen, image, PartitionInfo::equals));
        seen = image;
        while (!deadlines.isEmpty() && nowNs - deadlines.peek().atNs() > 0) {
            due.add(deadlines.remove().partitionId());
        }
        Set<Integer> changedNodes = changedNodes(image, isHeard, network);
        if (nowNs - sweptNs >= SWEEP_EVERY_NS) {
            sweptNs = nowNs;
            changedNodes.add(nodeId);
        }
        if (!changedNodes.isEmpty()) {
            due.addAll(image.partitionIds(partition -> dependsOnNodes(partition, network)
                    && partition.replicas().stream().anyMatch(changedNodes::contains)));
        }
        return due;
    }

    /** The image of a fenced node may not show which partitions it leads. */
    private boolean dependsOnNodes(PartitionInfo partition, NetworkState network) {
        return partition.replicas().contains(nodeId)
                && (partition.leader() == nodeId || network.isFenced() || IsrChange.mayBeStuck(partition.members()));
    }

    private Set<Integer> changedNodes(MetadataImage image, IntPredicate isHeard, NetworkState network) {
        Set<Integer> severed = network.routes().severed();
        Set<Integer> changed = new HashSet<>();
        for (NodeInfo node : image.nodes().values()) {
            int id = node.id();
            NodeState state = new NodeState(
                    !node.fenced(),
                    isHeard.test(id),
                    NodeOverrides.isDrained(image, id),
                    network.fencedBy().contains(id),
                    severed.contains(id));
            if (!state.equals(nodes.put(id, state))) {
                changed.add(id);
            }
        }
        return changed;
    }

    /**
     * Returns the followers of a partition led here that have not kept up for the lag time, or lack what the leader had stored that
     * long ago. The high watermark alone would not show the lag of a follower that holds it back, as in a pair.
     */
    public IntPredicate lagging(UUID partitionId, LedPartition led, long nowNs) {
        Map<Integer, Lag> before = behindSince.getOrDefault(partitionId, Map.of());
        Map<Integer, Lag> behind = new HashMap<>();
        led.followers().forEach((node, follower) -> {
            Lag lag = before.get(node);
            if (lag != null
                    && (!led.keepsUp(node) || follower.offset() < Math.min(lag.offset(), follower.leaderOffset()))) {
                behind.put(node, lag);
            } else if (!led.keepsUp(node) || follower.offset() < follower.leaderOffset()) {
                behind.put(node, new Lag(nowNs, follower.leaderOffset()));
            }
        });
        if (!before.entrySet().containsAll(behind.entrySet())) {
            deadlines.add(new Deadline(nowNs + lagTimeNs, partitionId));
        }
        if (behind.isEmpty()) {
            behindSince.remove(partitionId);
        } else {
            behindSince.put(partitionId, Map.copyOf(behind));
        }
        return node -> behind.get(node) instanceof Lag lag && nowNs - lag.sinceNs() > lagTimeNs;
    }

    /** Forgets the followers of a partition that is not led here. */
    public void notLed(UUID partitionId) {
        behindSince.remove(partitionId);
    }
}
