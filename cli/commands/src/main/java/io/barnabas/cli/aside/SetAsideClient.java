package io.barnabas.cli.aside;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.admin.AdminApi;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.SetAsideMessages;
import io.barnabas.net.admin.message.SetAsideMessages.Query;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.Errors;

/** Sends {@link SetAsideMessages} to the nodes of a cluster, one at a time. For any thread. */
public final class SetAsideClient implements AutoCloseable {

    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(15);

    /** A node may have to search a whole damaged segment for its next batch. */
    private static final Duration DISK_TIMEOUT = Duration.ofMinutes(5);

    private final ClusterClient cluster;
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Map<Integer, KafkaConnection> connections = new HashMap<>();

    public SetAsideClient(ClusterClient cluster) {
        this.cluster = cluster;
        try (Admin admin = cluster.admin()) {
            cluster.get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                            .nodes())
                    .forEach(node -> nodes.put(node.id(), node));
        }
    }

    /** All nodes, including those that are down. */
    Set<Integer> nodes() {
        return nodes.keySet();
    }

    boolean isLive(int id) {
        Node node = nodes.get(id);
        return node != null && !node.isFenced();
    }

    SetAsideMessages.Listing list(int node) {
        try (KafkaConnection connection = connect(node, LIST_TIMEOUT)) {
            return AdminApis.SET_ASIDE_LIST.call(connection, Query.of(List.of()));
        } catch (IOException | AdminException e) {
            throw failure(node, e);
        }
    }

    public synchronized <A> A ask(int node, AdminApi<Query, A> api, Query query) {
        try {
            return send(node, api, query);
        } catch (IOException | AdminException e) {
            throw failure(node, e);
        }
    }

    private <A> A send(int node, AdminApi<Query, A> api, Query query) throws IOException {
        KafkaConnection connection = connections.get(node);
        if (connection != null) {
            try {
                return api.call(connection, query);
            } catch (IOException e) {
                // The node may have closed an idle connection, and every request can be repeated.
                connections.remove(node);
                connection.close();
            }
        }
        connection = connect(node, DISK_TIMEOUT);
        connections.put(node, connection);
        return api.call(connection, query);
    }

    private KafkaConnection connect(int id, Duration timeout) throws IOException {
        Node node = nodes.get(id);
        if (node == null) {
            throw new IOException("the cluster has no such node");
        }
        return cluster.connect(node, timeout);
    }

    private static CommandFailedException failure(int node, Exception cause) {
        boolean isDenied = cause instanceof AdminException refusal && refusal.isDenied();
        return new CommandFailedException("node " + node + ": "
                + (isDenied ? Errors.CLUSTER_AUTHORIZATION_FAILED.message() : Failures.line(cause)));
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(KafkaConnection::close);
    }
}
