package io.barnabas.cli.follow;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The requests for topics that are copies, which take batches at given offsets and none of producers. */
public final class Copies {

    /** The topic setting that names the original of a copy. */
    public static final String FOLLOWS = "follows";

    public static final short PRODUCE_VERSION = 9;

    private Copies() {}

    /** Returns the request that appends batches to copies with one leader. */
    public static ProduceRequestData produce(Map<TopicPartition, CopiedBatches> batches, Duration timeout) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs((int) timeout.toMillis());
        batches.forEach((id, copied) -> request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(id.topic())
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(id.partition())
                                .setRecords(MemoryRecords.readableRecords(
                                        copied.batches().duplicate()))))));
        return request;
    }

    /** Returns the settings that were set for each topic itself. */
    public static Map<String, Map<String, String>> settings(
            ClusterClient cluster, Admin admin, Collection<String> names) {
        Map<ConfigResource, Config> described = cluster.get(
                admin.describeConfigs(names.stream().map(Copies::resource).toList())
                        .all());
        Map<String, Map<String, String>> settings = new HashMap<>();
        described.forEach((topic, config) -> settings.put(
                topic.name(),
                config.entries().stream()
                        .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value))));
        return settings;
    }

    public static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    /** Changes settings of topics; a key without a value is removed. */
    static KafkaFuture<Void> change(Admin admin, Collection<String> topics, Map<String, Optional<String>> values) {
        List<AlterConfigOp> operations = values.entrySet().stream()
                .map(value -> new AlterConfigOp(
                        new ConfigEntry(value.getKey(), value.getValue().orElse(null)),
                        value.getValue().isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE))
                .toList();
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        topics.forEach(topic -> changes.put(resource(topic), operations));
        return admin.incrementalAlterConfigs(changes).all();
    }

    /** Ends the copying of topics, so that clients can write to them. */
    public static KafkaFuture<Void> open(Admin admin, Collection<String> topics) {
        return change(admin, topics, Map.of(FOLLOWS, Optional.empty()));
    }
}
