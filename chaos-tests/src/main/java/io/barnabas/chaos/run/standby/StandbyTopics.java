package io.barnabas.chaos.run.standby;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;

/** The topics of a run with a standby cluster. */
enum StandbyTopics {
    /** Records with keys from idempotent producers. */
    ORDERS("orders", 3, Map.of()),
    /** Transactions of several producers, which overlap in each partition. */
    PAYMENTS("payments", 2, Map.of()),
    /** Compacted as early as possible, so that a source removes records while its standby is cut off. */
    PRICES(
            "prices",
            1,
            Map.of(
                    TopicConfig.CLEANUP_POLICY_CONFIG,
                    TopicConfig.CLEANUP_POLICY_COMPACT,
                    TopicConfig.SEGMENT_MS_CONFIG,
                    "1000",
                    TopicConfig.MIN_CLEANABLE_DIRTY_RATIO_CONFIG,
                    "0.01")),
    /** One record in each round. */
    IDLE("idle", 1, Map.of());

    private final String topic;
    private final int partitions;
    private final Map<String, String> settings;

    StandbyTopics(String topic, int partitions, Map<String, String> settings) {
        this.topic = topic;
        this.partitions = partitions;
        this.settings = settings;
    }

    String topic() {
        return topic;
    }

    NewTopic definition() {
        return new NewTopic(topic, Optional.of(partitions), Optional.empty()).configs(settings);
    }

    TopicPartition partitionOf(String key) {
        return new TopicPartition(topic, Math.floorMod(key.hashCode(), partitions));
    }

    static List<TopicPartition> partitions(StandbyTopics... topics) {
        return Stream.of(topics)
                .flatMap(one ->
                        IntStream.range(0, one.partitions).mapToObj(index -> new TopicPartition(one.topic, index)))
                .toList();
    }

    static List<TopicPartition> allPartitions() {
        return partitions(values());
    }
}
