package io.barnabas.chaos.run;

import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The workloads' topics in a run with a bucket. It enables their tiering, and reports how much of them is on the disks.
 */
final class TieredTopics {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** With these settings, records leave the disks within seconds. */
    private static final Map<String, String> CONFIGS = Map.of(
            TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG, "true",
            TopicConfig.LOCAL_LOG_RETENTION_MS_CONFIG, "1000",
            TopicConfig.SEGMENT_MS_CONFIG, "6000");

    private final Admin admin;
    private final List<TopicPartition> partitions;

    private TieredTopics(Admin admin, List<TopicPartition> partitions) {
        this.admin = admin;
        this.partitions = partitions;
    }

    /** Enables tiering for all existing topics. */
    static TieredTopics enable(Admin admin) {
        Set<String> names = get(admin.listTopics().names());
        List<AlterConfigOp> changes = CONFIGS.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        Map<ConfigResource, Collection<AlterConfigOp>> all = new HashMap<>();
        names.forEach(name -> all.put(new ConfigResource(ConfigResource.Type.TOPIC, name), changes));
        get(admin.incrementalAlterConfigs(all).all());
        return new TieredTopics(
                admin,
                get(admin.describeTopics(names).allTopicNames()).values().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                        .toList());
    }

    List<TopicPartition> partitions() {
        return partitions;
    }

    Map<TopicPartition, Long> offsets(OffsetSpec which) {
        Map<TopicPartition, OffsetSpec> all = new HashMap<>();
        partitions.forEach(partition -> all.put(partition, which));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        get(admin.listOffsets(all).all()).forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    /** Returns the size of the largest replica on any of these nodes. */
    long largestReplica(Set<Integer> nodes) {
        return get(admin.describeLogDirs(nodes).allDescriptions()).values().stream()
                .flatMap(directories -> directories.values().stream())
                .flatMap(directory -> directory.replicaInfos().values().stream())
                .mapToLong(replica -> replica.size())
                .max()
                .orElse(0);
    }

    /** Waits for a result, or throws an {@link IllegalStateException}. */
    static <T> T get(KafkaFuture<T> answer) {
        try {
            return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("a request about the tiered topics failed: " + Causes.message(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the run was interrupted", e);
        }
    }
}
