package io.barnabas.log.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Token buckets that keep a leader within its {@link ThrottledReplicas}. A batch may overdraw a bucket; the debt is paid at
 * the rate that is in force, so raising a limit takes effect at once.
 */
public final class ReplicationThrottle {

    /** The time whose unused bytes a bucket saves. A caller that was allowed nothing asks again sooner than that. */
    private static final double SAVED_SECONDS = 0.25;

    private static final int LEADER = -1;

    private final Map<Integer, Bucket> buckets = new HashMap<>();
    private ThrottledReplicas limits = ThrottledReplicas.NONE;

    private static final class Bucket {
        private double bytes;
        private long filledNs;

        Bucket(long nowNs) {
            filledNs = nowNs;
        }

        Bucket filled(long bytesPerSecond, long nowNs) {
            if (nowNs - filledNs > 0) {
                bytes = Math.min(bytesPerSecond * SAVED_SECONDS, bytes + (nowNs - filledNs) / 1e9 * bytesPerSecond);
                filledNs = nowNs;
            }
            return this;
        }
    }

    public synchronized void configure(ThrottledReplicas changed) {
        limits = changed;
    }

    /** Returns how many of the wanted bytes of a partition may be sent to a node now; 0 when it has to wait. */
    public synchronized int allowed(UUID partition, int node, int wanted, long nowNs) {
        double allowed = wanted;
        for (Bucket bucket : bucketsOf(partition, node, nowNs)) {
            allowed = Math.clamp(bucket.bytes, 0, allowed);
        }
        return (int) Math.ceil(allowed);
    }

    /** Counts bytes of a partition that were sent to a node. */
    public synchronized void sent(UUID partition, int node, int bytes, long nowNs) {
        bucketsOf(partition, node, nowNs).forEach(bucket -> bucket.bytes -= bytes);
    }

    private List<Bucket> bucketsOf(UUID partition, int node, long nowNs) {
        List<Bucket> found = new ArrayList<>();
        Map.of(LEADER, limits.leader(), node, limits.followers().getOrDefault(node, ThrottledReplicas.Limit.NONE))
                .forEach((key, limit) -> {
                    if (limit.partitions().contains(partition)) {
                        found.add(buckets.computeIfAbsent(key, none -> new Bucket(nowNs))
                                .filled(limit.bytesPerSecond(), nowNs));
                    }
                });
        return found;
    }
}
