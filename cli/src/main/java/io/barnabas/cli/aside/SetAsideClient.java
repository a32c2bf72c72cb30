package io.barnabas.cli.aside;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.admin.message.SetAsideMessages;
import io.barnabas.net.admin.message.SetAsideMessages.Answer;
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
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Sends {@link SetAsideMessages} to the nodes of a cluster, one at a time. For any thread. */
final class SetAsideClient implements AutoCloseable {

    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(15);

    /** A node may have to search a whole damaged segment for its next batch. */
    private static final Duration DISK_TIMEOUT = Duration.ofMinutes(5);

    private static final short VERSION = 4;

    private final ClusterClient cluster;
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Map<Integer, KafkaConnection> connections = new HashMap<>();

    SetAsideClient(ClusterClient cluster) {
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
            return SetAsideMessages.answerIn(
                            call(connection, Query.of(SetAsideMessages.Action.LIST, List.of())),
                            SetAsideMessages.Listing.class)
                    .content();
        } catch (IOException e) {
            throw failure(node, e);
        }
    }

    synchronized <T> Answer<T> ask(int node, Query query, Class<T> type) {
        try {
            return SetAsideMessages.answerIn(send(node, query), type);
        } catch (IOException e) {
            throw failure(node, e);
        }
    }

    private DescribeLogDirsResponseData send(int node, Query query) throws IOException {
        KafkaConnection connection = connections.get(node);
        if (connection != null) {
            try {
                return call(connection, query);
            } catch (IOException e) {
                // The node may have closed an idle connection, and every request can be repeated.
                connections.remove(node);
                connection.close();
            }
        }
        connection = connect(node, DISK_TIMEOUT);
        connections.put(node, connection);
        return call(connection, query);
    }

    private KafkaConnection connect(int id, Duration timeout) throws IOException {
        Node node = nodes.get(id);
        if (node == null) {
            throw new IOException("the cluster has no such node");
        }
        return cluster.connect(node, timeout);
    }

    private static DescribeLogDirsResponseData call(KafkaConnection connection, Query query) throws IOException {
        return connection.call(
                ApiKeys.DESCRIBE_LOG_DIRS, VERSION, SetAsideMessages.request(query), DescribeLogDirsResponseData.class);
    }

    private static CommandFailedException failure(int node, IOException cause) {
        return new CommandFailedException("node " + node + ": " + Failures.line(cause));
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(KafkaConnection::close);
    }
}
