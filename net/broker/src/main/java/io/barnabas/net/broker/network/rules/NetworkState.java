package io.barnabas.net.broker.network.rules;

import java.util.Map;
import java.util.Set;

/**
 * All that one node knows about the network at a moment.
 *
 * @param timings the measurements of the nodes that answer probes
 * @param fencedBy the nodes that are not fenced, and say that this node is. A node that is cut off from the metadata leader
 *     cannot see that in its own metadata
 * @param isSettled false just after a registration or a pause of this node, while the reports of the others are about that
 * @param stalled the nodes, this one included, that say that their metadata disk hangs or is very slow
 */
public record NetworkState(
        RouteTable routes,
        Map<Integer, Timing> timings,
        Set<Integer> fencedBy,
        boolean isSettled,
        Set<Integer> stalled) {

    /** The state on a node that has measured nothing. */
    public static final NetworkState UNKNOWN = new NetworkState(RouteTable.EMPTY, Map.of(), Set.of(), false);

    /** Creates a state in which no disk has stalled. */
    public NetworkState(RouteTable routes, Map<Integer, Timing> timings, Set<Integer> fencedBy, boolean isSettled) {
        this(routes, timings, fencedBy, isSettled, Set.of());
    }

    /** Whether another node says that this one is fenced. */
    public boolean isFenced() {
        return !fencedBy.isEmpty();
    }

    /**
     * The measurements of another node, from the fastest of the last probes: a slower one has waited for a processor or a queue.
     *
     * @param clockAheadMs the other node's system clock minus this node's
     */
    public record Timing(long roundTripNs, long clockAheadMs) {

        private static final long LONGEST_MS = 200;

        /** The round-trip time that timeouts allow for. It is limited, so that a congested route cannot delay a failover long. */
        public long allowedRoundTripMs() {
            return Math.min(roundTripNs / 1_000_000, LONGEST_MS);
        }
    }
}
