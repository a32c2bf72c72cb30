package io.barnabas.net.admin.report;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.RemoteStatus;
import io.barnabas.log.RemoteStatus.Cause;
import io.barnabas.net.admin.field.Tags;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;

/**
 * The condition of a tiered partition, which its leader adds to the {@link ReplicaCondition} in a DescribeLogDirs response.
 *
 * @param startOffset the log start offset; a lower bound unless {@link #knowsStart}
 * @param localStartOffset the first offset on the leader's disk
 * @param localBytes bytes on the leader's disk
 */
public record RemoteCondition(long startOffset, long localStartOffset, long localBytes, RemoteStatus status) {

    private static final int NUMBERS = 8;

    /** Returns a replica's condition; empty unless it leads a tiered partition. */
    public static Optional<RemoteCondition> of(PartitionReplica replica) {
        return replica.remoteStatus().map(status -> {
            // The offsets are read second: once the status has a manifest, they have its log start too.
            PartitionReplica.Offsets offsets = replica.offsets();
            return new RemoteCondition(
                    offsets.logStartOffset(),
                    offsets.localStartOffset(),
                    replica.status().sizeInBytes(),
                    status);
        });
    }

    /** Returns the conditions of the tiered partitions that a node leads. */
    public static Map<TopicPartition, RemoteCondition> in(DescribeLogDirsResponseData response) {
        Map<TopicPartition, RemoteCondition> conditions = new HashMap<>();
        response.results().stream()
                .flatMap(directory -> directory.topics().stream())
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> read(partition)
                                .ifPresent(condition -> conditions.put(
                                        new TopicPartition(topic.name(), partition.partitionIndex()), condition))));
        return conditions;
    }

    private static Optional<RemoteCondition> read(DescribeLogDirsPartition described) {
        return Tags.REMOTE_NUMBERS
                .numbers(described, NUMBERS)
                .map(numbers -> new RemoteCondition(
                        numbers.get(),
                        numbers.get(),
                        described.partitionSize(),
                        new RemoteStatus(
                                numbers.get(),
                                numbers.get(),
                                (int) numbers.get(),
                                numbers.get(),
                                numbers.get(),
                                Tags.REMOTE_CAUSE
                                        .text(described)
                                        .map(RemoteCondition::cause)
                                        .orElse(Cause.NONE),
                                Tags.REMOTE_TROUBLE.text(described),
                                Tags.REMOTE_READ_FAILURE.text(described),
                                numbers.get() != 0)));
    }

    /** A cause of a later release counts as a failure. */
    private static Cause cause(String name) {
        return Stream.of(Cause.values())
                .filter(cause -> cause.name().equals(name))
                .findFirst()
                .orElse(Cause.STORE_FAILURE);
    }

    /** Adds the condition to a description that has its {@link ReplicaCondition}, when the version has tagged fields. */
    public void addTo(DescribeLogDirsPartition described, int version) {
        if (version < ReplicaCondition.FIRST_VERSION) {
            return;
        }
        Tags.REMOTE_NUMBERS.put(
                described,
                startOffset,
                localStartOffset,
                status.endOffset(),
                status.bytes(),
                status.segments(),
                status.pendingBytes(),
                status.lagMs(),
                status.refusesProducers() ? 1 : 0);
        status.trouble().ifPresent(trouble -> {
            Tags.REMOTE_CAUSE.put(described, status.cause().name());
            Tags.REMOTE_TROUBLE.put(described, trouble);
        });
        status.readFailure().ifPresent(failure -> Tags.REMOTE_READ_FAILURE.put(described, failure));
    }

    /** Whether the leader has read the manifest, and so knows what is uploaded. */
    public boolean hasManifest() {
        return status.endOffset() >= 0;
    }

    /** Whether the log start offset is exact, so that ListOffsets answers it without the store. */
    public boolean knowsStart() {
        return hasManifest() || localStartOffset == 0;
    }

    /** Why the leader's last call of the store failed; empty when it did not. */
    public Optional<String> storeFailure() {
        return status.trouble().filter(trouble -> status.cause() == Cause.STORE_FAILURE);
    }

    /** Why records below the local log cannot be read; empty when no cause is known. */
    public Optional<String> readTrouble() {
        return status.readFailure()
                .or(() -> status.trouble().filter(trouble -> status.cause() == Cause.MISSING_SEGMENTS))
                .or(() -> knowsStart() ? Optional.empty() : Optional.of("the leader has not read the manifest yet"));
    }

    /** Returns the fields by name, as JSON and tables show them; null for what is not known. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("localStart", localStartOffset);
        fields.put("localBytes", localBytes);
        fields.put("remoteEnd", hasManifest() ? status.endOffset() : null);
        fields.put("remoteBytes", hasManifest() ? status.bytes() : null);
        fields.put("segments", hasManifest() ? status.segments() : null);
        fields.put("pendingBytes", hasManifest() ? status.pendingBytes() : null);
        fields.put("lagMs", status.lagMs());
        fields.put("trouble", status.trouble().orElse(null));
        return fields;
    }
}
