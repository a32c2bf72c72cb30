package io.barnabas.net.node.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Decides when this node returns leaderships to the preferred replicas. A node that has restarted runs its code slowly until the
 * JIT compiler has seen it at work. So it gets no leadership at first, and then a few before it gets all.
 */
public final class LeaderReturns {

    private static final long LONGEST_WARM_UP_NS = Duration.ofSeconds(30).toNanos();

    /** A short interval asks for a quick return, and shortens the warm-up. */
    private static final int WARM_UPS_PER_INTERVAL = 10;

    private record Start(long epoch, long seenNs) {}

    private final int nodeId;
    private final long intervalNs;

    /** The time for which a node only follows after its start, and the time over which one return is spread. */
    private final long warmUpNs;

    private final Map<Integer, Start> starts = new HashMap<>();
    private long checkedNs;

    /** The partitions that the last check has found, and the number of them whose turn has come. */
    private List<UUID> misplaced = List.of();

    private int returned;

    /** @param interval {@code leader.imbalance.check.interval.seconds} */
    public LeaderReturns(int nodeId, Duration interval, long nowNs) {
        this.nodeId = nodeId;
        this.intervalNs = interval.toNanos();
        this.warmUpNs = Math.min(intervalNs / WARM_UPS_PER_INTERVAL, LONGEST_WARM_UP_NS);
        this.checkedNs = nowNs;
    }

    /** Returns the partitions whose turn has come since the last call. Each has one turn in an interval. */
    public List<UUID> due(MetadataImage image, long nowNs) {
        noteStarts(image, nowNs);
        if (returned == misplaced.size() && nowNs - checkedNs >= intervalNs) {
            checkedNs = nowNs;
            misplaced = image.partitionIds(partition ->
                    partition.leader() == nodeId && partition.wanted().getFirst() != nodeId);
            returned = 0;
        }
        double part = Math.min(1, (double) (nowNs - checkedNs) / warmUpNs);
        int until = Math.min(misplaced.size(), 1 + (int) (misplaced.size() * part * part));
        List<UUID> due = new ArrayList<>(misplaced.subList(returned, until));
        returned = until;
        due.removeIf(id -> image.partitionOf(id)
                .map(partition -> starts.get(partition.wanted().getFirst()))
                .filter(start -> nowNs - start.seenNs() >= warmUpNs)
                .isEmpty());
        return due;
    }

    private void noteStarts(MetadataImage image, long nowNs) {
        for (NodeInfo node : image.nodes().values()) {
            Start known = starts.get(node.id());
            if (known == null || known.epoch() != node.epoch()) {
                starts.put(node.id(), new Start(node.epoch(), nowNs));
            }
        }
    }
}
