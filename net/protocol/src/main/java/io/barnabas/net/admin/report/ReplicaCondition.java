package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.Tags;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;

/**
 * The condition of a replica, such as its failure or a copy under way, as a DescribeLogDirs response carries it beside
 * Kafka's own fields: in tagged fields (KIP-482), which clients that do not know them skip.
 *
 * @param failure why the replica stopped, empty when it is well
 * @param copy how far a bulk copy has come, empty when there is none
 * @param end where its log ends, committed or not; empty when it holds nothing
 * @param verifiedAtMs when all its batches were last read and found whole, 0 when they never were
 */
public record ReplicaCondition(Optional<String> failure, Optional<Copy> copy, Optional<End> end, long verifiedAtMs) {

    /** The first version of DescribeLogDirs that has tagged fields. */
    public static final short FIRST_VERSION = 2;

    private static final int END_BYTES = Integer.BYTES + Long.BYTES;

    /**
     * A bulk copy of the leader's log.
     *
     * @param fromOffset the offset where the copy began
     * @param offset offsets below this one are copied
     * @param targetOffset the offset where the copy ends
     * @param bytes bytes copied so far
     */
    public record Copy(long fromOffset, long offset, long targetOffset, long bytes) {}

    /**
     * The end of a log. Of two replicas the one with the greater end holds all that the other may have committed.
     *
     * @param epoch leader epoch of the last batch
     * @param offset the offset after the last record
     */
    public record End(int epoch, long offset) implements Comparable<End> {
        @Override
        public int compareTo(End other) {
            return Comparator.comparingInt(End::epoch)
                    .thenComparingLong(End::offset)
                    .compare(this, other);
        }
    }

    /** Returns the request for some partitions. */
    public static DescribeLogDirsRequestData request(Collection<TopicPartition> partitions) {
        DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
        partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())))
                .forEach((topic, numbers) -> request.topics()
                        .add(new DescribableLogDirTopic().setTopic(topic).setPartitions(numbers)));
        return request;
    }

    /** Reads the condition from the description of a replica. */
    public static ReplicaCondition of(DescribeLogDirsPartition described) {
        return new ReplicaCondition(
                Tags.REPLICA_FAILURE.text(described),
                Tags.REPLICA_COPY
                        .numbers(described, 4)
                        .map(copy -> new Copy(copy.get(), copy.get(), copy.get(), copy.get())),
                Tags.REPLICA_END
                        .bytes(described)
                        .filter(data -> data.length == END_BYTES)
                        .map(ByteBuffer::wrap)
                        .map(data -> new End(data.getInt(), data.getLong())),
                Tags.REPLICA_VERIFIED
                        .numbers(described, 1)
                        .map(time -> time.get())
                        .orElse(0L));
    }

    /** Adds the condition to a description, when the version of the response has tagged fields. */
    public void addTo(DescribeLogDirsPartition described, int version) {
        if (version < FIRST_VERSION) {
            return;
        }
        failure.ifPresent(reason -> Tags.REPLICA_FAILURE.put(described, reason));
        copy.ifPresent(one ->
                Tags.REPLICA_COPY.put(described, one.fromOffset(), one.offset(), one.targetOffset(), one.bytes()));
        end.ifPresent(last -> Tags.REPLICA_END.put(
                described,
                ByteBuffer.allocate(END_BYTES)
                        .putInt(last.epoch())
                        .putLong(last.offset())
                        .array()));
        if (verifiedAtMs > 0) {
            Tags.REPLICA_VERIFIED.put(described, verifiedAtMs);
        }
    }
}
