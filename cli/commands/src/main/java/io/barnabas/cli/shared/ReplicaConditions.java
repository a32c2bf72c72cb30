package io.barnabas.cli.shared;

import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.StorageReport;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks nodes for the condition of their replicas, which {@code Admin} does not pass on: failures, and copies under way. */
public final class ReplicaConditions {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private ReplicaConditions() {}

    /** Returns the conditions of all replicas on one node; empty when the node does not answer. */
    public static Map<TopicPartition, ReplicaCondition> all(ClusterClient cluster, Node node) {
        return ask(cluster, new DescribeLogDirsRequestData().setTopics(null), node)
                .map(ReplicaConditions::in)
                .orElse(Map.of());
    }

    /** Returns the conditions in one node's response. */
    public static Map<TopicPartition, ReplicaCondition> in(DescribeLogDirsResponseData response) {
        Map<TopicPartition, ReplicaCondition> conditions = new HashMap<>();
        response.results().stream()
                .flatMap(directory -> directory.topics().stream())
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> !partition.isFutureKey())
                        .forEach(partition -> conditions.put(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                ReplicaCondition.of(partition))));
        return conditions;
    }

    /**
     * Returns why the first of some partitions waits for the remote storage; empty when no leader knows a cause.
     *
     * @param trouble picks the kind of trouble that matters to the caller
     */
    public static Optional<String> remoteTrouble(
            ClusterClient cluster,
            Admin admin,
            Collection<TopicPartition> partitions,
            Function<RemoteCondition, Optional<String>> trouble) {
        if (partitions.isEmpty()) {
            return Optional.empty();
        }
        Collection<Node> live = cluster.get(admin.describeCluster().nodes());
        return StorageReport.of(ask(cluster, ReplicaCondition.request(partitions), live))
                .partitions()
                .entrySet()
                .stream()
                .flatMap(one -> trouble.apply(one.getValue().condition()).stream()
                        .map(cause -> PartitionRef.name(one.getKey()) + " waits for the remote storage: " + cause))
                .findFirst();
    }

    /** Returns the responses of the nodes that answer, by their id. */
    public static Map<Integer, DescribeLogDirsResponseData> ask(
            ClusterClient cluster, DescribeLogDirsRequestData request, Collection<Node> nodes) {
        Map<Integer, DescribeLogDirsResponseData> responses = new TreeMap<>();
        nodes.forEach(node -> ask(cluster, request, node).ifPresent(response -> responses.put(node.id(), response)));
        return responses;
    }

    private static Optional<DescribeLogDirsResponseData> ask(
            ClusterClient cluster, DescribeLogDirsRequestData request, Node node) {
        try (KafkaConnection connection = cluster.connect(node, TIMEOUT)) {
            return Optional.of(connection.call(
                    ApiKeys.DESCRIBE_LOG_DIRS,
                    ReplicaCondition.FIRST_VERSION,
                    request,
                    DescribeLogDirsResponseData.class));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
