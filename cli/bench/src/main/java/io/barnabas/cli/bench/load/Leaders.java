package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Waits until partitions serve. Kafka answers CreateTopics, and names leaders in its metadata, before the brokers have
 * opened the partitions; an idempotent producer that starts then may never recover from its first errors.
 */
final class Leaders {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private Leaders() {}

    /** Returns when the leader of each partition has answered a request for its end offset. */
    static void await(ClusterClient cluster, List<TopicPartition> partitions) {
        try (Consumer<byte[], byte[]> consumer = cluster.consumer(backoff(partitions.size()))) {
            consumer.endOffsets(partitions, TIMEOUT);
        } catch (TimeoutException e) {
            throw new CommandFailedException(
                    "some of " + partitions.size() + " partitions have no working leader after " + TIMEOUT.toMinutes()
                            + " minutes",
                    e);
        }
    }

    /** Returns client settings that retry less often with more partitions: the metadata of 100,000 are megabytes. */
    static Map<String, Object> backoff(int partitions) {
        int millis = Math.clamp(partitions / 20, 20, 1_000);
        return Map.of(
                CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG,
                millis,
                CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG,
                millis);
    }
}
