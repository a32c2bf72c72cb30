package io.barnabas.cli.restore;

import io.barnabas.cli.follow.Copies;
import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.common.config.DynamicKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/** The cluster that is restored into, with calls that are repeated while it is away. */
record TargetCluster(ClusterClient cluster, Admin admin, RestoreBackoff retries, MetadataLag lag) {

    static final ConfigResource ALL_NODES = new ConfigResource(ConfigResource.Type.BROKER, "");

    /** How many things one request names, so that it is answered in time. */
    private static final int PAGE = 100;

    <T> T ask(Function<Admin, KafkaFuture<T>> request) {
        return retries.call(() -> cluster.get(request.apply(admin)));
    }

    static <T> List<List<T>> pages(List<T> things) {
        return things.stream().gather(Gatherers.windowFixed(PAGE)).toList();
    }

    /** Returns the name of the cluster's directory; empty when it has none, runs an earlier release, or does not tell this user. */
    Optional<String> storageId() {
        try {
            return Optional.of(retries.call(() -> new AdminApiClient(cluster, admin)
                    .ask(AdminApis.STORAGE_STATUS, Nothing.INSTANCE)
                    .storageId()));
        } catch (CommandFailedException e) {
            if (e.getCause() instanceof AdminException refusal && !refusal.isRetriable()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    List<Node> nodes() {
        return List.copyOf(ask(admin -> admin.describeCluster().nodes()));
    }

    Set<String> topics() {
        return ask(admin -> admin.listTopics().names());
    }

    Map<String, Uuid> topicIds() {
        return ask(admin -> admin.listTopics().listings()).stream()
                .collect(Collectors.toMap(TopicListing::name, TopicListing::topicId));
    }

    /** Returns the own settings of those of some topics that exist. */
    Map<String, Map<String, String>> settingsOf(Predicate<String> wanted) {
        return retries.call(() ->
                Copies.settings(cluster, admin, topics().stream().filter(wanted).toList()));
    }

    /** Returns the settings that were set for all nodes. */
    Map<String, String> nodeSettings() {
        return retries.call(() -> cluster.config(admin, ALL_NODES)).entries().stream()
                .filter(entry -> entry.value() != null
                        && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    /** Returns a group's own settings. */
    Map<String, String> groupSettings(ConfigResource group) {
        return retries.call(() -> cluster.config(admin, group)).entries().stream()
                .filter(entry ->
                        entry.value() != null && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    /** Returns the settings of one node that are not built-in defaults; none when the cluster does not show them to this user. */
    Map<String, String> nodeDefaults() {
        try {
            return retries
                    .call(() -> cluster.config(
                            admin,
                            new ConfigResource(
                                    ConfigResource.Type.BROKER, anyNode().idString())))
                    .entries()
                    .stream()
                    .filter(entry -> entry.value() != null && !entry.isDefault())
                    .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
        } catch (CommandFailedException e) {
            if (e.isCausedBy(AuthorizationException.class)) {
                return Map.of();
            }
            throw e;
        }
    }

    Node anyNode() {
        List<Node> nodes = nodes();
        return nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
    }

    /** Returns the cluster's {@code storage.url}; empty when it has none, or does not show it to this user. */
    Optional<StorageUrl> storageUrl() {
        try {
            return DynamicKeys.STORAGE_URL.find(nodeSettings()).map(StorageUrl::parse);
        } catch (CommandFailedException e) {
            if (e.isCausedBy(AuthorizationException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    void set(ConfigResource resource, Map<String, String> values, boolean validateOnly) {
        List<AlterConfigOp> changes = values.entrySet().stream()
                .map(value ->
                        new AlterConfigOp(new ConfigEntry(value.getKey(), value.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        ask(admin -> admin.incrementalAlterConfigs(
                        Map.of(resource, changes), new AlterConfigsOptions().validateOnly(validateOnly))
                .all());
    }

    Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return retries.call(() -> cluster.offsets(admin, partitions, OffsetSpec.latest()));
    }
}
