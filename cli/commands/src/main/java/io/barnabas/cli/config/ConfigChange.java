package io.barnabas.cli.config;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.StoredDefaults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Settings to set and to unset, all or none of them. */
public record ConfigChange(Map<String, String> set, List<String> unset) {

    public void apply(ClusterClient cluster, Admin admin, ConfigTarget target) {
        send(cluster, admin, target, false);
    }

    /** Describes the result of unsetting a key. A topic keeps a setting that has a range in its space. */
    public static String afterUnset(ClusterClient cluster, Admin admin, ConfigTarget target, String key) {
        return key
                + (target.resource().type() == ConfigResource.Type.TOPIC
                                && isSet(cluster, admin, target.resource(), key)
                        ? " keeps its space's default, because the space has a range for it"
                        : " is no longer set");
    }

    /** False also when this user may change the topic's settings but not describe them, or the cluster has no spaces. */
    private static boolean isSet(ClusterClient cluster, Admin admin, ConfigResource topic, String key) {
        try {
            ConfigEntry entry = cluster.get(
                            admin.describeConfigs(List.of(topic)).all())
                    .values()
                    .iterator()
                    .next()
                    .get(key);
            // Apache Kafka may still show the old value.
            return entry != null
                    && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                    && new AdminApiClient(cluster, admin)
                            .ask(AdminApis.SPACE_LIST, new SpaceMessages.Query(false)).definitions().stream()
                                    .anyMatch(space -> space.hasTopic(topic.name())
                                            && space.ranges().containsKey(key));
        } catch (CommandFailedException e) {
            return false;
        }
    }

    /** Asks about the losses, or shows them in a dry run; returns whether to make the change. */
    boolean confirm(Confirmation confirmation, ClusterClient cluster, Admin admin, ConfigTarget target) {
        if (target.resource().type() == ConfigResource.Type.TOPIC) {
            confirmation.watchTopics(cluster, admin, List.of(target.resource().name()));
        }
        Supplier<List<String>> losses = () -> preview(cluster, admin, target);
        confirmation.watch(losses);
        return confirmation.proceed(losses);
    }

    /** Fails when the change would be refused; otherwise returns what it would delete or put at risk. Changes nothing. */
    public List<String> preview(ClusterClient cluster, Admin admin, ConfigTarget target) {
        send(cluster, admin, target, true);
        return SettingsInForce.losses(cluster, admin, target.resource(), this);
    }

    /**
     * Returns a warning when this sets a topic's {@code min.insync.replicas} above its replication factor, gives a setting of
     * share groups to a group of another type, or gives one node a setting that the cluster decides.
     *
     * @param newFactor the replication factor that the same command gives the topic
     */
    public Optional<String> warning(
            ClusterClient cluster, Admin admin, ConfigTarget target, Optional<Integer> newFactor) {
        if (target.resource().type() == ConfigResource.Type.GROUP) {
            String group = target.resource().name();
            return set.keySet().stream()
                    .filter(key -> key.startsWith("share."))
                    .findFirst()
                    .filter(_ -> hasOtherType(cluster, admin, group))
                    .map(key -> "Warning: " + key + " has no effect, because " + group + " is not a share group."
                            + " Workers with a KafkaShareConsumer need a group id that is not in use.");
        }
        if (target.resource().type() == ConfigResource.Type.BROKER
                && !target.resource().isDefault()) {
            return set.keySet().stream()
                    .filter(key -> StoredDefaults.includes(key) && DynamicKeys.contains(key))
                    .findFirst()
                    .map(key -> "Warning: from feature level 11 on, a node's own " + key + " has no effect unless all"
                            + " nodes have the same. Use 'barnabas config set nodes' instead.");
        }
        String value =
                set.getOrDefault(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "").strip();
        if (target.resource().type() != ConfigResource.Type.TOPIC || !value.matches("\\d{1,9}")) {
            return Optional.empty();
        }
        String topic = target.resource().name();
        return newFactor
                .or(() -> replicationFactor(cluster, admin, topic))
                .filter(factor -> factor < Integer.parseInt(value))
                .map(factor -> "Warning: min.insync.replicas=" + value + " is greater than the replication factor of "
                        + topic + ", so it acts as " + factor + ": writes with acks=all need every replica.");
    }

    /** False also when the group does not exist, or the groups cannot be listed. */
    private static boolean hasOtherType(ClusterClient cluster, Admin admin, String group) {
        try {
            return cluster.get(admin.listGroups().valid()).stream()
                    .anyMatch(listed ->
                            listed.groupId().equals(group) && listed.type().orElse(GroupType.SHARE) != GroupType.SHARE);
        } catch (CommandFailedException e) {
            return false;
        }
    }

    /** Empty when the topic does not exist, or this user may change its settings but not describe it. */
    private static Optional<Integer> replicationFactor(ClusterClient cluster, Admin admin, String topic) {
        try {
            return cluster.get(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
                    .flatMap(description -> description.partitions().stream())
                    .map(partition -> partition.replicas().size())
                    .min(Integer::compare);
        } catch (CommandFailedException e) {
            if (e.isCausedBy(UnknownTopicOrPartitionException.class) || e.isCausedBy(AuthorizationException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private void send(ClusterClient cluster, Admin admin, ConfigTarget target, boolean validateOnly) {
        target.requireRunningNode(cluster, admin);
        if (!unset.isEmpty()) {
            refuseUnknown(cluster, admin, target.resource());
        }
        Collection<AlterConfigOp> operations = new ArrayList<>();
        set.forEach((key, value) -> operations.add(new AlterConfigOp(new ConfigEntry(key, value), OpType.SET)));
        unset.forEach(key -> operations.add(new AlterConfigOp(new ConfigEntry(key, null), OpType.DELETE)));
        cluster.get(admin.incrementalAlterConfigs(
                        Map.of(target.resource(), operations), new AlterConfigsOptions().validateOnly(validateOnly))
                .all());
    }

    /**
     * Refuses unknown names to unset. A cluster accepts these without an error, as clients of Kafka expect, but a person has
     * mistyped them. When it is asked to set such a name, the cluster says which one may be meant.
     */
    private void refuseUnknown(ClusterClient cluster, Admin admin, ConfigResource resource) {
        Config known = cluster.config(admin, resource);
        List<AlterConfigOp> unknown = unset.stream()
                .filter(key -> known.get(key) == null)
                // Some settings of nodes are described only while they are set.
                .filter(key -> resource.type() != ConfigResource.Type.BROKER || !DynamicKeys.contains(key))
                .map(key -> new AlterConfigOp(new ConfigEntry(key, ""), OpType.SET))
                .toList();
        if (!unknown.isEmpty()) {
            cluster.get(admin.incrementalAlterConfigs(
                            Map.of(resource, unknown), new AlterConfigsOptions().validateOnly(true))
                    .all());
        }
    }
}
