package io.barnabas.log.rules;

import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The replication throttles (KIP-73) that hold for the backlog that one node sends to replicas outside the ISR.
 *
 * @param leader the limit of this node, over all followers
 * @param followers by node: this node's part of that follower's limit
 */
public record ThrottledReplicas(Limit leader, Map<Integer, Limit> followers) {

    public static final ThrottledReplicas NONE = new ThrottledReplicas(Limit.NONE, Map.of());

    /** A rate that some partitions share. */
    public record Limit(long bytesPerSecond, Set<UUID> partitions) {

        public static final Limit NONE = new Limit(Long.MAX_VALUE, Set.of());
    }
}
