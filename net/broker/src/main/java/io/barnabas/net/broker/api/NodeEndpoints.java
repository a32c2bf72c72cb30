package io.barnabas.net.broker.api;

import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.NodeInfo;

/** Finds the endpoint of a node for a client that has connected to a certain listener. */
public final class NodeEndpoints {

    private NodeEndpoints() {}

    /** Returns the node's endpoint for that listener, or its first endpoint when it has no listener of that name. */
    public static Endpoint of(NodeInfo node, String listener) {
        return node.listeners().stream()
                .filter(endpoint -> endpoint.listener().equals(listener))
                .findFirst()
                .orElseGet(() -> node.listeners().getFirst());
    }
}
