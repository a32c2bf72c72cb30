package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps since when nodes are away, and when the set of nodes last changed. Every node watches, so that a new leader of the
 * quorum knows these times. They are not stored: after a stop of the whole cluster, each node gets the full time to return.
 */
public final class NodeWatch {

    private record Seen(long epoch, boolean isFenced, boolean isDrained, boolean isDecommissioned) {}

    private Map<Integer, Seen> seen = Map.of();
    private final Map<Integer, Long> fencedSinceMs = new HashMap<>();
    private long changedMs;

    /** @param clockMs a clock that never jumps, here and in all other methods */
    public NodeWatch(long clockMs) {
        this.changedMs = clockMs;
    }

    public void look(MetadataImage image, long clockMs) {
        Map<Integer, Seen> now = new HashMap<>();
        for (NodeInfo node : image.nodes().values()) {
            int id = node.id();
            now.put(
                    id,
                    new Seen(
                            node.epoch(),
                            node.fenced(),
                            NodeOverrides.isDrained(image, id),
                            NodeOverrides.isDecommissioned(image, id)));
            Seen before = seen.get(id);
            if (!node.fenced() || before == null || before.epoch() != node.epoch()) {
                fencedSinceMs.remove(id);
            }
            if (node.fenced()) {
                fencedSinceMs.putIfAbsent(id, clockMs);
            }
        }
        fencedSinceMs.keySet().retainAll(now.keySet());
        if (!now.equals(seen)) {
            changedMs = clockMs;
        }
        seen = now;
    }

    public Map<Integer, Long> awayMs(long clockMs) {
        Map<Integer, Long> away = new HashMap<>();
        fencedSinceMs.forEach((node, since) -> away.put(node, clockMs - since));
        return away;
    }

    public long stableMs(long clockMs) {
        return clockMs - changedMs;
    }
}
