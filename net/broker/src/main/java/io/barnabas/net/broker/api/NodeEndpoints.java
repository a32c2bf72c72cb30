package io.barnabas.net.broker.api;

import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.NodeInfo;
import java.util.List;

/** Finds the endpoint of a node for a client that has connected to a certain listener. */
public final class NodeEndpoints {

    private NodeEndpoints() {}

    /** Returns the node's endpoint for that listener, or its first endpoint when it has no listener of that name. */
    public static Endpoint of(NodeInfo node, String listener) {
        return of(node.listeners(), listener);
    }

    public static Endpoint of(List<Endpoint> ofNode, String listener) {
        return ofNode.stream()
                .filter(endpoint -> endpoint.listener().equals(listener))
                .findFirst()
                .orElseGet(ofNode::getFirst);
    }
}
