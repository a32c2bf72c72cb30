package io.barnabas.net.common.compare;

import static java.util.Objects.requireNonNull;

import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Kafka's clients for one cluster, as a command or a node uses them. Methods block, and throw {@link ClusterException}. */
public interface ClusterAccess {

    /** Returns the addresses that are asked first, also for messages. */
    String bootstrap();

    /** Waits for an answer. */
    <T> T get(KafkaFuture<T> future);

    /** Returns a consumer without a group, which neither creates topics nor resets its position. */
    Consumer<byte[], byte[]> consumer(Map<String, Object> overrides);

    /** Connects to one node, for requests that {@link Admin} has no method for. */
    KafkaConnection connect(Node node, Duration timeout) throws IOException;

    /** Returns one offset of each partition; -1 for a time after the last record. */
    default Map<TopicPartition, Long> offsets(Admin admin, Collection<TopicPartition> partitions, OffsetSpec which) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(partition, which));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        get(admin.listOffsets(wanted).all()).forEach((partition, one) -> offsets.put(partition, one.offset()));
        return offsets;
    }

    default Config config(Admin admin, ConfigResource resource) {
        return get(
                requireNonNull(admin.describeConfigs(List.of(resource)).values().get(resource)));
    }

    /** Returns a node's log directories by path. */
    default Map<String, LogDirDescription> logDirs(Admin admin, int node) {
        return get(requireNonNull(
                admin.describeLogDirs(List.of(node)).descriptions().get(node)));
    }

    /** Creates the exception that the other methods throw, so that a caller catches only one type. */
    default ClusterException failure(String message, @Nullable Throwable cause) {
        return new ClusterException(message, cause);
    }

    /** Describes a failure of a Kafka client in one line. */
    default String describe(Throwable failure) {
        return Causes.message(Causes.of(failure));
    }
}
