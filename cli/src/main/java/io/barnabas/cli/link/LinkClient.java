package io.barnabas.cli.link;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.copy.link.message.LinkException;
import io.barnabas.net.feature.copy.link.message.LinkMessages;
import io.barnabas.net.feature.copy.link.message.LinkRequest;
import io.barnabas.net.feature.copy.link.message.LinkRequest.Action;
import io.barnabas.net.feature.copy.link.message.LinkView;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Sends requests about links to a cluster. It repeats them, so they outlast the loss of a node or a change of the leader. */
public final class LinkClient {

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY_FOR = Duration.ofSeconds(30);
    private static final long PAUSE_MS = 300;

    private final ClusterClient cluster;
    private final Admin admin;
    private final Duration answerTimeout;

    public LinkClient(ClusterClient cluster, Admin admin) {
        this(cluster, admin, ANSWER_TIMEOUT);
    }

    /** @param answerTimeout the time after which a node counts as hanging, and another one is asked */
    public LinkClient(ClusterClient cluster, Admin admin, Duration answerTimeout) {
        this.answerTimeout = answerTimeout;
        this.cluster = cluster;
        this.admin = admin;
    }

    /** Sends one request with clients of its own. */
    public static <T> T ask(ClusterClient cluster, LinkRequest request, Class<T> type) {
        try (Admin admin = cluster.admin()) {
            return new LinkClient(cluster, admin).ask(request, type);
        }
    }

    /** @throws CommandFailedException when the request is refused, or gets no answer for half a minute */
    public <T> T ask(LinkRequest request, Class<T> type) {
        return ask(request, type, RETRY_FOR);
    }

    /** @param retryFor the time after which a request that has failed is not repeated */
    public <T> T ask(LinkRequest request, Class<T> type, Duration retryFor) {
        long deadline = System.nanoTime() + retryFor.toNanos();
        for (int attempt = 0; ; attempt++) {
            String failure;
            try {
                return send(node(attempt), request, type);
            } catch (LinkException e) {
                failure = Failures.line(e);
                if (!e.isRetriable()) {
                    throw new CommandFailedException(failure, e);
                }
            } catch (IOException e) {
                failure = Failures.line(e);
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new CommandFailedException("no answer from the cluster at " + cluster.bootstrap() + ": " + failure
                        + (request.action().isOrder() ? ". The request may still be carried out" : ""));
            }
            Pause.ofMillis(PAUSE_MS);
        }
    }

    /** Returns the link of each mirror topic, by the topic's name; none if this user or this cluster gives no answer. */
    public Map<String, LinkView> ownersIfKnown() {
        Map<String, LinkView> owners = new TreeMap<>();
        try {
            for (LinkView link : ask(LinkRequest.of(Action.LIST, ""), LinkView.All.class, Duration.ZERO)
                    .links()) {
                if (!link.state().equals(LinkView.FAILED_OVER)) {
                    ask(LinkRequest.of(Action.DESCRIBE, link.name()), LinkView.class, Duration.ZERO)
                            .topics()
                            .forEach(topic -> owners.put(topic.name(), link));
                }
            }
        } catch (CommandFailedException _) {
            // The nodes protect mirror topics anyway; the caller only wants a better message.
        }
        return owners;
    }

    /** Returns the quorum's leader, which has the newest metadata, and after failures each of the nodes in turn. */
    private Node node(int attempt) throws IOException {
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

    private <T> T send(Node node, LinkRequest request, Class<T> type) throws IOException {
        ApiMessage message = LinkMessages.request(request);
        try (KafkaConnection connection = cluster.connect(node, answerTimeout)) {
            ApiMessage response =
                    connection.call(ApiKeys.forId(message.apiKey()), LinkMessages.VERSION, message, ApiMessage.class);
            return LinkMessages.answerIn(response)
                    .orElseThrow(() -> withoutAnswer(node, response))
                    .get(type);
        }
    }

    private CommandFailedException withoutAnswer(Node node, ApiMessage response) {
        boolean isOrder = response instanceof AlterPartitionReassignmentsResponseData;
        short error = response instanceof AlterPartitionReassignmentsResponseData order
                ? order.errorCode()
                : ((ListPartitionReassignmentsResponseData) response).errorCode();
        return new CommandFailedException(
                error == Errors.CLUSTER_AUTHORIZATION_FAILED.code()
                        ? "this user is not authorized to " + (isOrder ? "alter" : "describe") + " the cluster at "
                                + cluster.bootstrap() + "; 'barnabas acl list' shows the ACLs"
                        : "node " + node.id() + " of the cluster at " + cluster.bootstrap()
                                + " does not support links: it runs Apache Kafka or an earlier release of Barnabas");
    }
}
