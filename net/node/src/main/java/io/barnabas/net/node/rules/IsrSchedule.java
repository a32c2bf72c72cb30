package io.barnabas.net.node.rules;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.image.ImageDiff;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.broker.network.rules.NetworkState;
import java.util.ArrayDeque;
import java.util.ArrayList;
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

    /** How often in one lag time the leader's offset is noted for a follower that is behind. */
    private static final int NOTES_PER_LAG_TIME = 4;

    /** All that decisions about a partition read of a node. */
    private record NodeState(
            boolean isLive, boolean isHeard, boolean isDrained, boolean fencesThis, boolean isSevered) {}

    private record Deadline(long atNs, UUID partitionId) {}

    /** The time since which a follower lacks an offset of the leader's disk, or takes no records. */
    private record Lag(long sinceNs, long offset) {}

    private final int nodeId;
    private final long lagTimeNs;
    /** By partition and node: the offsets that the follower on that node still lacks, oldest first. */
    private final Map<UUID, Map<Integer, List<Lag>>> behindSince = new HashMap<>();
    /** In order of time, as all are equally far from their beginning. */
    private final Deque<Deadline> deadlines = new ArrayDeque<>();

    private final Map<Integer, NodeState> nodes = new HashMap<>();
    private MetadataImage seen = MetadataImage.EMPTY;
    private Collection<UUID> changedBefore = List.of();
    private final long startedNs;
    private long sweptNs;

    /** The partitions that are due when this node has run for the lag time. */
    private final Set<UUID> afterStart = new HashSet<>();

    /** @param lagTimeNs {@code replica.lag.time.max.ms} */
    public IsrSchedule(int nodeId, long lagTimeNs, long nowNs) {
        this.nodeId = nodeId;
        this.lagTimeNs = lagTimeNs;
        this.startedNs = nowNs;
        this.sweptNs = nowNs;
    }

    long lagTimeNs() {
        return lagTimeNs;
    }

    /** Whether this node has run for less than the lag time. The partition is then due again when that time is over. */
    boolean waitsAfterStart(UUID partitionId, long nowNs) {
        if (isStarting(nowNs)) {
            afterStart.add(partitionId);
        }
        return isStarting(nowNs);
    }

    private boolean isStarting(long nowNs) {
        return nowNs - startedNs < lagTimeNs;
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
        // The default of min.insync.replicas may have changed.
        boolean concernsAll = ReconcilePlan.concernsAll(seen, image, nodeId);
        seen = image;
        while (!deadlines.isEmpty() && nowNs - deadlines.peek().atNs() > 0) {
            due.add(deadlines.remove().partitionId());
        }
        if (!isStarting(nowNs)) {
            due.addAll(afterStart);
            afterStart.clear();
        }
        Set<Integer> changedNodes = changedNodes(image, isHeard, network);
        if (nowNs - sweptNs >= SWEEP_EVERY_NS || concernsAll) {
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
     * Returns the followers of a partition led here that have taken no records for the lag time, or lack what the leader had stored that
     * long ago. The high watermark alone would not show the lag of a follower that holds it back, as in a pair.
     */
    public IntPredicate lagging(UUID partitionId, LedPartition led, long nowNs) {
        Map<Integer, List<Lag>> before = behindSince.getOrDefault(partitionId, Map.of());
        Map<Integer, List<Lag>> behind = new HashMap<>();
        boolean hasNew = false;
        for (Map.Entry<Integer, LedPartition.Follower> entry : led.followers().entrySet()) {
            LedPartition.Follower follower = entry.getValue();
            boolean takesPart = led.isNear(entry.getKey()) || led.follows(entry.getKey());
            List<Lag> lags = new ArrayList<>(before.getOrDefault(entry.getKey(), List.of()));
            lags.removeIf(lag -> takesPart && follower.offset() >= Math.min(lag.offset(), follower.leaderOffset()));
            while (lags.size() > 1 && isOver(lags.get(1), nowNs)) {
                lags.removeFirst();
            }
            boolean isDue = lags.isEmpty()
                    ? !takesPart || follower.offset() < follower.leaderOffset()
                    : follower.leaderOffset() > lags.getLast().offset()
                            && nowNs - lags.getLast().sinceNs() >= lagTimeNs / NOTES_PER_LAG_TIME;
            if (isDue) {
                lags.add(new Lag(nowNs, follower.leaderOffset()));
                hasNew = true;
            }
            if (!lags.isEmpty()) {
                behind.put(entry.getKey(), List.copyOf(lags));
            }
        }
        if (hasNew) {
            deadlines.add(new Deadline(nowNs + lagTimeNs, partitionId));
        }
        if (behind.isEmpty()) {
            behindSince.remove(partitionId);
        } else {
            behindSince.put(partitionId, Map.copyOf(behind));
        }
        return node -> behind.get(node) instanceof List<Lag> lags && isOver(lags.getFirst(), nowNs);
    }

    private boolean isOver(Lag lag, long nowNs) {
        return nowNs - lag.sinceNs() > lagTimeNs;
    }

    /** Forgets the followers of a partition that is not led here. */
    public void notLed(UUID partitionId) {
        behindSince.remove(partitionId);
    }
}
