package io.barnabas.metadata.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;

/** Whatever members of a group send about themselves is read or found malformed. */
public final class ConsumerProtocolFuzz {

    private ConsumerProtocolFuzz() {}

    public static Stream<byte[]> seeds() {
        List<TopicPartition> partitions = List.of(new TopicPartition("a", 0), new TopicPartition("b", 7));
        return Stream.of(
                        ConsumerProtocol.serializeSubscription(
                                new Subscription(List.of("a", "b"), ByteBuffer.allocate(3), partitions)),
                        ConsumerProtocol.serializeAssignment(new Assignment(partitions)))
                .map(bytes -> ByteString.copyFrom(bytes).toByteArray());
    }

    /** Jazzer calls it first: classes are loaded then. */
    public static void fuzzerInitialize() {
        seeds().forEach(ConsumerProtocolFuzz::fuzzerTestOneInput);
    }

    /** Jazzer calls it for each input. */
    public static void fuzzerTestOneInput(byte[] input) {
        ByteString bytes = ByteString.copyFrom(input);
        ConsumerProtocolFormat.readSubscription(bytes)
                .ifPresent(read ->
                        assertThat(ConsumerProtocolFormat.readTopics(bytes)).contains(read.topics()));
        ConsumerProtocolFormat.readAssignment(bytes).ifPresent(read -> {
            ByteString again = ConsumerProtocolFormat.writeAssignment(0, read.partitions());
            assertThat(ConsumerProtocolFormat.readAssignment(again)
                            .orElseThrow()
                            .partitions())
                    .isEqualTo(read.partitions());
        });
    }
}
