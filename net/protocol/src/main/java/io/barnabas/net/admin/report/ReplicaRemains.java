package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.report.ReplicaCondition.End;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;

/**
 * The records that a replica would bring into the recovery of its partition. A DescribeLogDirs request with
 * {@link Tags#SURVEY} makes the node read the logs of its failed replicas before it answers.
 *
 * @param end where the readable part of the log ends
 * @param lostOffsets the number of offsets below the end that cannot be read
 * @param isKnown false for a failed replica whose files were not read: it may hold more or less than the numbers say
 */
public record ReplicaRemains(ReplicaCondition condition, End end, long lostOffsets, boolean isKnown) {

    private static final End NOTHING = new End(-1, 0);

    /** Returns the request for some partitions. */
    public static DescribeLogDirsRequestData request(Collection<TopicPartition> partitions) {
        DescribeLogDirsRequestData request = ReplicaCondition.request(partitions);
        Tags.SURVEY.put(request, 1);
        return request;
    }

    /** Whether a request asks to read the logs of failed replicas. */
    public static boolean isAskedFor(DescribeLogDirsRequestData request) {
        return Tags.SURVEY.numbers(request, 1).isPresent();
    }

    /** Adds what can be read of a failed replica to its description. */
    public static void addTo(DescribeLogDirsPartition described, End end, long lostOffsets) {
        Tags.REPLICA_REMAINS.put(described, end.epoch(), end.offset(), lostOffsets);
    }

    /** Returns the replicas in one node's response. */
    public static Map<TopicPartition, ReplicaRemains> in(DescribeLogDirsResponseData response) {
        Map<TopicPartition, ReplicaRemains> replicas = new HashMap<>();
        response.results().stream()
                .flatMap(directory -> directory.topics().stream())
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> !partition.isFutureKey())
                        .forEach(partition -> replicas.put(
                                new TopicPartition(topic.name(), partition.partitionIndex()), of(partition))));
        return replicas;
    }

    static ReplicaRemains of(DescribeLogDirsPartition described) {
        ReplicaCondition condition = ReplicaCondition.of(described);
        return Tags.REPLICA_REMAINS
                .numbers(described, 3)
                .map(read -> new ReplicaRemains(condition, new End((int) read.get(0), read.get(1)), read.get(2), true))
                .orElseGet(() -> of(condition));
    }

    /** Returns a replica whose files were not read. */
    public static ReplicaRemains of(ReplicaCondition condition) {
        return new ReplicaRemains(
                condition,
                condition.end().orElse(NOTHING),
                0,
                condition.failure().isEmpty());
    }

    /** Why the replica stopped; empty when it works. */
    public Optional<String> failure() {
        return condition.failure();
    }

    /** Whether the replica runs without a failure. */
    public boolean works() {
        return failure().isEmpty();
    }

    /** The number of offsets up to the end that are not lost; deleted and compacted ones count, as on every replica. */
    public long keptOffsets() {
        return end.offset() - lostOffsets;
    }
}
