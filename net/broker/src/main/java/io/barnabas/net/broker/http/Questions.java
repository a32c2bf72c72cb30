package io.barnabas.net.broker.http;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApi;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.Peers.ForwardedUser;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Sends Kafka requests to nodes of the cluster on behalf of an HTTP request, with the rights that its user has as a client.
 */
public final class Questions {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final PeerAccess broker;

    public Questions(PeerAccess broker) {
        this.broker = broker;
    }

    /** Returns the user for one more step of a request, unless the request's rights were revoked. */
    public static ForwardedUser user(PageRequest httpRequest) throws RefusedException {
        httpRequest.grants().require();
        return new ForwardedUser(httpRequest.user(), httpRequest.remote().getAddress());
    }

    public ApiMessage ask(PageRequest httpRequest, NodeInfo node, short version, ApiMessage request)
            throws RefusedException, InterruptedException {
        return await(broker.peers().ask(node, user(httpRequest), version, request, TIMEOUT));
    }

    /** Sends an admin request to this node, which forwards it if its routing says so. Its own answer has no timeout. */
    public <Q, A> A ask(PageRequest httpRequest, AdminApi<Q, A> api, Q request)
            throws RefusedException, InterruptedException {
        NodeInfo self = broker.image()
                .node(broker.nodeId())
                .orElseThrow(() -> new RefusedException(503, "this node is not registered yet"));
        return ask(httpRequest, self, api, request);
    }

    /** Sends an admin request to a node, and gives a refusal its HTTP status. */
    public <Q, A> A ask(PageRequest httpRequest, NodeInfo node, AdminApi<Q, A> api, Q request)
            throws RefusedException, InterruptedException {
        try {
            return broker.peers()
                    .ask(node, user(httpRequest), api, request, TIMEOUT)
                    .get();
        } catch (ExecutionException e) {
            AdminException refusal = e.getCause() instanceof AdminException known
                    ? known
                    : AdminException.unavailable(Causes.message(e));
            boolean lacksClusterPermission = refusal.isDenied() && api.permission() != AdminApi.Permission.PER_TOPIC;
            throw new RefusedException(
                    refusal.isUnsupported() ? 503 : refusal.status(),
                    lacksClusterPermission
                            ? httpRequest.principal() + " may not " + api.operation() + " the cluster"
                            : refusal.reason());
        }
    }

    /** Sends a request to the coordinator of a group. */
    public ApiMessage askCoordinator(PageRequest httpRequest, String group, short version, ApiMessage request)
            throws RefusedException, InterruptedException {
        NodeInfo node = broker.image()
                .node(broker.image().coordinator(group).nodeId())
                .orElseThrow(() -> new RefusedException(503, "group " + group + " currently has no coordinator"));
        return ask(httpRequest, node, version, request);
    }

    public static <T> T await(CompletableFuture<T> answer) throws RefusedException, InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ApiException refusal
                    ? new RefusedException(409, Causes.message(refusal))
                    : new RefusedException(503, "no response: " + Causes.message(e));
        }
    }
}
