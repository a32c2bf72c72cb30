package io.barnabas.net.broker;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/** Sends requests to other nodes that only they can answer. */
public interface Peers {

    /**
     * Sends a request to another node over the nodes' own links. The other node does not check the client's permissions:
     * this node has to have checked them.
     *
     * @param version a version that every node serves
     * @return the response; fails with an IOException when none arrives in time
     */
    CompletableFuture<ApiMessage> ask(NodeInfo node, short version, ApiMessage request, Duration timeout);

    /**
     * Sends a request on behalf of a visitor, whose permissions the other node checks; {@code node} may also be this node.
     */
    CompletableFuture<ApiMessage> ask(
            NodeInfo node, Visitor visitor, short version, ApiMessage request, Duration timeout);

    /** Requests a page of another node's console. */
    CompletableFuture<PageAnswer> ask(NodeInfo node, PageQuestion page, Duration timeout);

    /**
     * A user who has not connected to a Kafka listener.
     *
     * @param principal such as {@code User:anna}
     */
    record Visitor(String principal, InetAddress address) {}
}
