package io.barnabas.net.broker;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApi;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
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
     * Sends a request on behalf of a user, whose permissions the other node checks; {@code node} may also be this node.
     */
    CompletableFuture<ApiMessage> ask(
            NodeInfo node, ForwardedUser user, short version, ApiMessage request, Duration timeout);

    /**
     * Sends an admin request to a node, which may be this one. That node does not check permissions, and does not forward it.
     *
     * @return the answer; fails with an {@link AdminException}, which is retriable if the node does not respond
     */
    default <Q, A> CompletableFuture<A> ask(NodeInfo node, AdminApi<Q, A> api, Q request, Duration timeout) {
        return answerOf(node, api, ask(node, api.carrier().version(), api.request(request), timeout));
    }

    /** Sends an admin request on behalf of a user, whose permissions the node checks. */
    default <Q, A> CompletableFuture<A> ask(
            NodeInfo node, ForwardedUser user, AdminApi<Q, A> api, Q request, Duration timeout) {
        return answerOf(node, api, ask(node, user, api.carrier().version(), api.request(request), timeout));
    }

    /** Sends an admin request to all live nodes, including this one. Completes with the answers that come in time, by node id. */
    default <Q, A> CompletableFuture<Map<Integer, A>> askAll(
            MetadataImage image, AdminApi<Q, A> api, Q request, Duration timeout) {
        Map<Integer, A> answers = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(image.nodes().values().stream()
                        .filter(node -> !node.fenced())
                        .map(node -> ask(node, api, request, timeout)
                                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                                .thenAccept(answer -> answers.put(node.id(), answer))
                                .exceptionally(_ -> null))
                        .toArray(CompletableFuture[]::new))
                .thenApply(_ -> Map.copyOf(answers));
    }

    /** Answers may be large, and are not parsed on the event loop that receives them. */
    private static <A> CompletableFuture<A> answerOf(
            NodeInfo node, AdminApi<?, A> api, CompletableFuture<ApiMessage> asked) {
        return asked.handleAsync(
                (response, failure) -> {
                    if (failure != null) {
                        throw AdminException.unavailable(
                                "node " + node.id() + " does not respond: " + Causes.message(failure));
                    }
                    try {
                        return api.answerIn(response);
                    } catch (AdminException e) {
                        throw e.isUnsupported()
                                ? new AdminException(
                                        e.status(), "node " + node.id() + " must be upgraded: " + e.reason())
                                : e;
                    }
                },
                Thread::startVirtualThread);
    }

    /** Requests a page of another node's console. */
    CompletableFuture<PageAnswer> ask(NodeInfo node, PageQuestion page, Duration timeout);

    /** A user who has not connected to a Kafka listener. */
    record ForwardedUser(Identity identity, InetAddress address) {}
}
