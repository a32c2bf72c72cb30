package io.barnabas.cli.shared;

import io.barnabas.net.admin.AdminApi;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.Node;

/** Sends admin requests to a cluster. It repeats them, so they outlast the loss of a node or a change of the leader. */
public final class AdminApiClient {

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY_FOR = Duration.ofSeconds(30);
    private static final long PAUSE_MS = 300;

    private final ClusterClient cluster;
    private final Admin admin;
    private final Duration answerTimeout;

    /** Chooses the node for an attempt, which is counted from 0. */
    public interface NodeChoice {
        Node node(int attempt) throws IOException;
    }

    public AdminApiClient(ClusterClient cluster, Admin admin) {
        this(cluster, admin, ANSWER_TIMEOUT);
    }

    /** @param answerTimeout the time after which a node counts as hanging, and another one is asked */
    public AdminApiClient(ClusterClient cluster, Admin admin, Duration answerTimeout) {
        this.answerTimeout = answerTimeout;
        this.cluster = cluster;
        this.admin = admin;
    }

    /** Sends one request with clients of its own. */
    public static <Q, A> A ask(ClusterClient cluster, AdminApi<Q, A> api, Q request) {
        try (Admin admin = cluster.admin()) {
            return new AdminApiClient(cluster, admin).ask(api, request);
        }
    }

    /** @throws CommandFailedException when the request is refused, or gets no answer for half a minute */
    public <Q, A> A ask(AdminApi<Q, A> api, Q request) {
        return ask(api, request, RETRY_FOR);
    }

    /** @param retryFor the time after which a request that has failed is not repeated */
    public <Q, A> A ask(AdminApi<Q, A> api, Q request, Duration retryFor) {
        return ask(this::leaderFirst, api, request, retryFor);
    }

    /** Sends a request that only a certain node can answer. */
    public <Q, A> A ask(NodeChoice choice, AdminApi<Q, A> api, Q request, Duration retryFor) {
        long deadline = System.nanoTime() + retryFor.toNanos();
        for (int attempt = 0; ; attempt++) {
            String failure;
            try {
                return send(cluster, choice.node(attempt), api, request, answerTimeout);
            } catch (AdminException e) {
                failure = Failures.line(e);
                if (!e.isRetriable()) {
                    throw new CommandFailedException(cluster.advise(refusal(api, e)), e);
                }
            } catch (IOException e) {
                failure = Failures.line(e);
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new CommandFailedException("no answer from the cluster at " + cluster.bootstrap() + ": " + failure
                        + (api.changes(request) ? ". The request may still be carried out" : ""));
            }
            Pause.ofMillis(PAUSE_MS);
        }
    }

    /**
     * Sends a request to one node, once.
     *
     * @throws AdminException when the node does not carry it out
     */
    public static <Q, A> A send(ClusterClient cluster, Node node, AdminApi<Q, A> api, Q request, Duration timeout)
            throws IOException {
        try (KafkaConnection connection = cluster.connect(node, timeout)) {
            return api.call(connection, request);
        }
    }

    private String refusal(AdminApi<?, ?> api, AdminException refusal) {
        if (refusal.isUnsupported()) {
            return "the cluster at " + cluster.bootstrap() + " does not support "
                    + api.carrier().feature() + ": it runs Apache Kafka or an earlier release of Barnabas";
        }
        return refusal.isDenied() && api.permission() != AdminApi.Permission.PER_TOPIC
                ? refusal.reason() + " at " + cluster.bootstrap() + "; 'barnabas acl list' shows the ACLs"
                : Failures.line(refusal);
    }

    /** Returns the quorum's leader, which has the newest metadata, and after failures each of the nodes in turn. */
    private Node leaderFirst(int attempt) throws IOException {
        DescribeClusterResult described = admin.describeCluster();
        Node leader = cluster.get(described.controller());
        List<Node> nodes = cluster.get(described.nodes()).stream()
                .sorted(Comparator.comparing((Node node) -> !node.equals(leader))
                        .thenComparing(Node::id))
                .toList();
        if (nodes.isEmpty()) {
            throw new IOException("no node is live");
        }
        return nodes.get(attempt % nodes.size());
    }
}
