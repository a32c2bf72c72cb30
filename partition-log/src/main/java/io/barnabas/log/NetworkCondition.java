package io.barnabas.log;

import java.util.Map;
import java.util.Set;

/**
 * A node's knowledge of its network beyond the heartbeats of its replicas.
 *
 * @param roundTripsMs the round-trip times to other nodes, for which timeouts allow
 * @param severed the nodes that are running, but cannot exchange records with this one in at least one direction
 * @param isFenced whether the other nodes send no clients to this one
 * @param isHeard whether the metadata quorum has heard this node so recently that it cannot have fenced it
 */
public record NetworkCondition(
        Map<Integer, Long> roundTripsMs, Set<Integer> severed, boolean isFenced, boolean isHeard) {

    public static final NetworkCondition GOOD = new NetworkCondition(Map.of(), Set.of(), false, false);
}
