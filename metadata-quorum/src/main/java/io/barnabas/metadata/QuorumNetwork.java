package io.barnabas.metadata;

import java.util.Set;

/**
 * The state of a node's network, as far as it concerns the metadata quorum.
 *
 * @param roundTripMs the longest round-trip time to a voter, for which the election timeouts are lengthened
 * @param mayLead false makes the node step down and stay out of elections, which it still votes in
 * @param reachesMajority whether the node reaches a majority of the voters; if not, longer timeouts would not help
 * @param reachedByOthers the nodes that only other voters reach, which this node fences later
 */
public record QuorumNetwork(long roundTripMs, boolean mayLead, boolean reachesMajority, Set<Integer> reachedByOthers) {

    static final QuorumNetwork GOOD = new QuorumNetwork(0, true, true, Set.of());
}
