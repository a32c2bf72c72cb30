package io.barnabas.net.broker.network.rules;

/**
 * The results of one node's probes of another node.
 *
 * @param metadata the state of connections to the other node's metadata port
 * @param replication the state of connections to its replication port
 * @param largePackets whether packets of full size arrive there, which is assumed to be the same for both ports
 */
public record Route(RouteState metadata, RouteState replication, RouteState largePackets) {

    public static final Route GOOD = new Route(RouteState.GOOD, RouteState.GOOD, RouteState.GOOD);

    /** A route that has not been measured. */
    public static final Route UNKNOWN = new Route(RouteState.DOUBTFUL, RouteState.DOUBTFUL, RouteState.GOOD);

    RouteState forMetadata() {
        return metadata.worse(largePackets);
    }

    RouteState forReplication() {
        return replication.worse(largePackets);
    }

    /** The state of the part that is worst. */
    public RouteState overall() {
        return forMetadata().worse(replication);
    }
}
