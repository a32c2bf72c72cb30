package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.Tags;
import io.barnabas.tasks.NotAvailableException;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * A replica that a node has, whether the metadata lists it or not. The response to a survey
 * ({@link ReplicaRemains}) identifies it.
 *
 * @param name the partition's name as the replica has stored it, such as {@code orders:0}
 * @param incarnation negative if the node has lost its record of it
 * @param startOffset the first offset on the replica's disk
 * @param committedOffset the high watermark that the replica knows
 * @param offlineDirectory the replica's log directory, if that is offline
 */
public record HeldReplica(
        int node,
        UUID partitionId,
        String name,
        long incarnation,
        ReplicaRemains remains,
        long startOffset,
        long committedOffset,
        Optional<String> offlineDirectory) {

    /** Returns the request for all replicas of a node. */
    public static DescribeLogDirsRequestData request() {
        return ReplicaRemains.request(List.of()).setTopics(null);
    }

    /** Adds a replica's identity to its description. */
    public static void addTo(DescribeLogDirsPartition described, UUID partitionId, long incarnation, long startOffset) {
        Tags.REPLICA_IDENTITY.put(
                described,
                partitionId.getMostSignificantBits(),
                partitionId.getLeastSignificantBits(),
                incarnation,
                startOffset);
    }

    /** Returns the replicas in a node's response. */
    public static List<HeldReplica> in(int node, DescribeLogDirsResponseData response) {
        List<HeldReplica> held = new ArrayList<>();
        for (DescribeLogDirsResult directory : response.results()) {
            Optional<String> offline =
                    Optional.of(directory.logDir()).filter(_ -> directory.errorCode() != Errors.NONE.code());
            directory
                    .topics()
                    .forEach(topic -> topic.partitions().stream()
                            .filter(described -> !described.isFutureKey())
                            .forEach(described -> held.add(of(node, topic.name(), described, offline))));
        }
        return held;
    }

    private static HeldReplica of(
            int node, String topic, DescribeLogDirsPartition described, Optional<String> offline) {
        LongBuffer identity = Tags.REPLICA_IDENTITY
                .numbers(described, 4)
                .orElseThrow(() -> new NotAvailableException("node " + node + " runs an earlier release; upgrade it"));
        ReplicaRemains remains = ReplicaRemains.of(described);
        return new HeldReplica(
                node,
                new UUID(identity.get(0), identity.get(1)),
                topic + ":" + described.partitionIndex(),
                identity.get(2),
                remains,
                identity.get(3),
                remains.works() ? remains.end().offset() - Math.max(0, described.offsetLag()) : 0,
                offline);
    }
}
