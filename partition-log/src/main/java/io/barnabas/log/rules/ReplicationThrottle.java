package io.barnabas.log.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Keeps a leader within its {@link ThrottledReplicas}. */
public final class ReplicationThrottle {

    private static final int LEADER = -1;

    private final Map<Integer, TokenBucket> buckets = new HashMap<>();
    private ThrottledReplicas limits = ThrottledReplicas.NONE;

    private record Rate(TokenBucket bucket, long bytesPerSecond) {}

    public synchronized void configure(ThrottledReplicas changed) {
        limits = changed;
    }

    /** Returns how many of the wanted bytes of a partition may be sent to a node now; 0 when it has to wait. */
    public synchronized int allowed(UUID partition, int node, int wanted, long nowNs) {
        double allowed = wanted;
        for (Rate rate : ratesOf(partition, node, nowNs)) {
            allowed = Math.clamp(rate.bucket().available(rate.bytesPerSecond(), nowNs), 0, allowed);
        }
        return (int) Math.ceil(allowed);
    }

    /** Counts bytes of a partition that were sent to a node. */
    public synchronized void sent(UUID partition, int node, int bytes, long nowNs) {
        ratesOf(partition, node, nowNs).forEach(rate -> rate.bucket().take(bytes));
    }

    private List<Rate> ratesOf(UUID partition, int node, long nowNs) {
        List<Rate> found = new ArrayList<>();
        Map.of(LEADER, limits.leader(), node, limits.followers().getOrDefault(node, ThrottledReplicas.Limit.NONE))
                .forEach((key, limit) -> {
                    if (limit.partitions().contains(partition)) {
                        found.add(new Rate(
                                buckets.computeIfAbsent(key, _ -> new TokenBucket(nowNs)), limit.bytesPerSecond()));
                    }
                });
        return found;
    }
}
