package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateSizes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Estimates the heap that a node needs for the entries of the metadata. Replicas are assumed to be spread evenly. */
public final class MetadataFootprint {

    private static final long TOPIC = 800;
    private static final long PARTITION = 500;
    private static final long REPLICA = 5_000;
    private static final long RULE = 350;
    private static final long USER = 700;
    private static final long QUOTA = 400;
    private static final long RESOURCE = 200;
    private static final long SETTING = 100;

    private MetadataFootprint() {}

    /**
     * The bytes that a request adds to one kind of state.
     *
     * @param isEssential whether existing clients need the entry, so that it may use a reserve above the limits
     */
    public record Growth(StateLimit kind, long bytes, boolean isEssential) {}

    /** Returns the bytes of each kind of state in the metadata. It visits all entries, but no partitions. */
    public static Map<StateLimit, Long> of(MetadataImage image) {
        Security security = image.security();
        long topics = image.topics().values().stream()
                .mapToLong(topic -> topic(topic.name(), topic.configs())
                        + partitions(image, topic.partitions().size(), replicas(topic)))
                .sum();
        long access = security.rules().all().mapToLong(MetadataFootprint::rule).sum()
                + security.users().keySet().stream()
                        .mapToLong(MetadataFootprint::user)
                        .sum()
                + security.quotas().limits().keySet().stream()
                        .mapToLong(MetadataFootprint::quota)
                        .sum();
        long settings = image.configs().entrySet().stream()
                .mapToLong(entry -> resource(entry.getKey(), entry.getValue()))
                .sum();
        return Map.of(StateLimit.TOPICS, topics, StateLimit.ACCESS, access, StateLimit.SETTINGS, settings);
    }

    /** Returns the size of the new entries of a command, or the growth of large settings; empty when it needs no room. */
    public static Optional<Growth> growth(MetadataImage image, MetadataCommand command) {
        Security security = image.security();
        return switch (command) {
            case MetadataCommand.CreateTopic create
            when image.topic(create.name()).isEmpty() -> {
                List<List<Integer>> assigned = create.assignments();
                long partitions = assigned.isEmpty()
                        ? partitions(image, create.partitions(), create.replicationFactor())
                        : partitions(image, assigned.size(), assigned.getFirst().size());
                // The nodes create the registry's topic and dead letter topics when they first need them.
                boolean isEssential = create.name().equals(TopicNames.SCHEMAS)
                        || "true".equals(create.configs().get("errors.deadletterqueue.group.enable"));
                yield Optional.of(new Growth(
                        StateLimit.TOPICS, topic(create.name(), create.configs()) + partitions, isEssential));
            }
            case MetadataCommand.CreatePartitions grow ->
                image.topic(grow.topic())
                        .flatMap(topic -> growth(
                                StateLimit.TOPICS,
                                partitions(
                                        image,
                                        (long) grow.total() - topic.partitions().size(),
                                        replicas(topic))));
            case KeptTopicCommand.Undelete(UUID id) ->
                image.keptTopics()
                        .topic(id)
                        .map(KeptTopics.Kept::topic)
                        .flatMap(topic -> growth(
                                StateLimit.TOPICS,
                                topic(topic.name(), topic.configs())
                                        + partitions(image, topic.partitions().size(), replicas(topic))));
            case MetadataCommand.ReplaceSpace replace ->
                growth(
                        image,
                        new MetadataCommand.ChangeAccessRules(
                                replace.wanted().map(Space::rules).orElse(List.of()), List.of()));
            case MetadataCommand.ChangeAccessRules change ->
                growth(
                        StateLimit.ACCESS,
                        change.added().stream()
                                .filter(rule -> !security.rules().contains(rule))
                                .mapToLong(MetadataFootprint::rule)
                                .sum());
            case MetadataCommand.ChangeUsers users ->
                growth(
                        StateLimit.ACCESS,
                        users.changes().stream()
                                .filter(change -> change.proof().isPresent()
                                        && !security.users().containsKey(change.user()))
                                .mapToLong(change -> user(change.user()))
                                .sum());
            case MetadataCommand.ChangeQuotas quotas ->
                growth(
                        StateLimit.ACCESS,
                        quotas.changes().stream()
                                .filter(change -> change.value().isPresent()
                                        && !security.quotas().limits().containsKey(change.entity()))
                                .mapToLong(change -> quota(change.entity()))
                                .sum());
            case MetadataCommand.AlterConfigs alter
            when alter.resource() instanceof ConfigResource.Topic(String name) ->
                image.topic(name).flatMap(topic -> altering(StateLimit.TOPICS, topic.configs(), alter));
            case MetadataCommand.AlterConfigs alter
            when !alter.set().isEmpty() && !image.configs().containsKey(alter.resource()) ->
                growth(StateLimit.SETTINGS, resource(alter.resource(), alter.set()));
            case MetadataCommand.AlterConfigs alter
            when resource(alter.resource(), Map.of()) > 0 ->
                altering(StateLimit.SETTINGS, image.configs().getOrDefault(alter.resource(), Map.of()), alter);
            default -> Optional.empty();
        };
    }

    private static Optional<Growth> altering(
            StateLimit kind, Map<String, String> present, MetadataCommand.AlterConfigs alter) {
        long bytes = StateSizes.growth(settings(present), settings(MetadataRules.altered(present, alter)));
        return bytes > 0 ? Optional.of(new Growth(kind, bytes, true)) : Optional.empty();
    }

    private static Optional<Growth> growth(StateLimit kind, long bytes) {
        return bytes > 0 ? Optional.of(new Growth(kind, bytes, false)) : Optional.empty();
    }

    private static long topic(String name, Map<String, String> configs) {
        return TOPIC + 2L * name.length() + settings(configs);
    }

    private static int replicas(TopicInfo topic) {
        return topic.partition(0).map(first -> first.wanted().size()).orElse(0);
    }

    private static long partitions(MetadataImage image, long count, int replicas) {
        int nodes = Math.max(1, image.nodes().size());
        return count * (PARTITION + REPLICA * Math.clamp(replicas, 1, nodes) / nodes);
    }

    private static long rule(AccessRule rule) {
        return RULE
                + rule.pattern().name().length()
                + rule.principal().length()
                + rule.host().length();
    }

    private static long user(String name) {
        return USER + name.length();
    }

    private static long quota(QuotaEntity entity) {
        return QUOTA
                + entity.parts().values().stream()
                        .mapToLong(name -> name.orElse("").length())
                        .sum();
    }

    /** Only these two kinds of resource can have any name. */
    private static long resource(ConfigResource resource, Map<String, String> values) {
        return switch (resource) {
            case ConfigResource.Group(String id) -> RESOURCE + id.length() + settings(values);
            case ConfigResource.ClientMetrics(String name) -> RESOURCE + name.length() + settings(values);
            default -> 0;
        };
    }

    private static long settings(Map<String, String> values) {
        return values.entrySet().stream()
                .mapToLong(entry ->
                        SETTING + entry.getKey().length() + entry.getValue().length())
                .sum();
    }
}
