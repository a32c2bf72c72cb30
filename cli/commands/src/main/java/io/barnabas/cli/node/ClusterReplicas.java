package io.barnabas.cli.node;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Reads all partitions and nodes of a cluster. */
final class ClusterReplicas {

    private final ClusterClient cluster;
    private final Admin admin;

    ClusterReplicas(ClusterClient cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    Map<TopicPartition, TopicPartitionInfo> partitions() {
        Map<TopicPartition, TopicPartitionInfo> partitions = new HashMap<>();
        cluster.allTopics(admin)
                .forEach((name, topic) -> topic.partitions()
                        .forEach(partition ->
                                partitions.put(new TopicPartition(name, partition.partition()), partition)));
        return partitions;
    }

    /** Returns the moves that are under way. */
    Map<TopicPartition, PartitionReassignment> reassignments() {
        return cluster.get(admin.listPartitionReassignments().reassignments());
    }

    /** Returns the nodes, fenced ones too. */
    Collection<Node> nodes() {
        return cluster.get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes());
    }

    /** Returns the node of that id. */
    Node node(int id) {
        return nodes().stream()
                .filter(node -> node.id() == id)
                .findFirst()
                .orElseThrow(() -> new CommandFailedException(
                        "there is no node " + id + "; 'barnabas node list' shows the nodes"));
    }
}
