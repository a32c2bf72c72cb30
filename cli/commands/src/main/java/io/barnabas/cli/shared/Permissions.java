package io.barnabas.cli.shared;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Asks the nodes whether this user may make a change, without making it. A command with {@code --dry-run} asks in both
 * kinds of run, so that the dry run is refused whenever the real one is, and the real one before its first change.
 */
public final class Permissions {

    private final ClusterClient cluster;
    private final Admin admin;

    public Permissions(ClusterClient cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    /** Fails unless this user may move replicas and unregister nodes. */
    public void requireAlterCluster() {
        require(AclOperation.ALTER, onCluster(), "alter the cluster");
    }

    /** Fails unless this user may write transaction markers, as nodes and administrators may. */
    public void requireWriteMarkers() {
        Set<AclOperation> allowed = onCluster();
        if (allowed != null && !allowed.contains(AclOperation.CLUSTER_ACTION)) {
            require(AclOperation.ALTER, allowed, "alter the cluster");
        }
    }

    private @Nullable Set<AclOperation> onCluster() {
        return cluster.get(admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                .authorizedOperations());
    }

    /** Fails unless this user may delete the topic. */
    public void requireDelete(String topic) {
        requireOnTopics(AclOperation.DELETE, Set.of(topic), "delete topic ");
    }

    /** Fails unless the partitions exist and this user may write to them. */
    public void requireWrite(Collection<TopicPartition> partitions) {
        Set<String> topics = topicsOf(partitions);
        topics.forEach(topic -> {
            int count = cluster.topic(admin, topic).partitions().size();
            partitions.stream()
                    .filter(partition -> partition.topic().equals(topic) && partition.partition() >= count)
                    .findFirst()
                    .ifPresent(missing -> {
                        throw new CommandFailedException("there is no partition " + PartitionRef.name(missing));
                    });
        });
        requireOnTopics(AclOperation.WRITE, topics, "write to topic ");
    }

    private void requireOnTopics(AclOperation operation, Set<String> topics, String action) {
        cluster.get(admin.describeTopics(topics, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                        .allTopicNames())
                .forEach((topic, described) -> require(operation, described.authorizedOperations(), action + topic));
    }

    /**
     * Fails unless this user may set a group's offsets on the partitions. A group that does not exist yet cannot be
     * described, so this commits to a partition that no topic has: the node checks permissions first, and stores nothing.
     */
    public void requireCommit(String group, Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> probes = topicsOf(partitions).stream()
                .collect(Collectors.toMap(
                        topic -> new TopicPartition(topic, Integer.MAX_VALUE), topic -> new OffsetAndMetadata(0)));
        AlterConsumerGroupOffsetsResult result = admin.alterConsumerGroupOffsets(group, probes);
        for (TopicPartition probe : probes.keySet()) {
            try {
                cluster.get(Objects.requireNonNull(result.partitionResult(probe)));
            } catch (CommandFailedException e) {
                if (!e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                    throw new CommandFailedException(
                            "cannot set the offsets of group '" + group + "' on topic " + probe.topic() + ": "
                                    + e.getMessage(),
                            e.getCause());
                }
            }
        }
    }

    private static Set<String> topicsOf(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    /** @param allowed null when the node does not report the user's permissions */
    private static void require(AclOperation operation, @Nullable Set<AclOperation> allowed, String action) {
        if (allowed != null && !allowed.contains(operation)) {
            throw new CommandFailedException(
                    "this user is not authorized to " + action + "; 'barnabas acl list' shows the ACLs");
        }
    }
}
