package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.HistoryIds;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.SchemasTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.Objects;
import java.util.Optional;

/**
 * Protects the topics that hold the cluster's own state, {@code _schemas} and the schedule topics, from the requests of clients.
 * None of them expires or can be trimmed, and a deletion needs a change of a setting first. {@code __consumer_offsets} is only a
 * view, which no command can reach.
 *
 * <p>A copy takes its settings and its start from its original, so the link or the command that writes it may change them.
 */
public final class OwnTopicRules {

    private OwnTopicRules() {}

    /** Whether clients must not trim a topic, because only the cluster knows which of its records are still needed. */
    public static boolean forbidsTrim(TopicInfo topic) {
        return (SchemasTopic.is(topic) || ScheduleTopics.isSchedule(topic)) && !isCopy(topic);
    }

    /** Completes or refuses the outcome of a client's command that has created or changed a topic. */
    static Outcome afterChange(MetadataImage image, String name, Outcome outcome, long index) {
        Optional<String> error = outcome instanceof Outcome.Changed changed
                ? changed.image()
                        .topic(name)
                        .filter(after -> isProtectedRegistry(image, after) && !isCopy(after))
                        .flatMap(after -> schemasError(image.topic(name), after))
                : Optional.empty();
        return error.map(OwnTopicRules::refuse)
                .orElseGet(() -> ScheduleTopicRules.afterChange(image, name, outcome, index));
    }

    /** A topic that is unfit already accepts other changes, so that it can be repaired, and a copy can be opened. */
    private static Optional<String> schemasError(Optional<TopicInfo> before, TopicInfo after) {
        int partitions = after.partitions().size();
        if (partitions != before.map(old -> old.partitions().size()).orElse(1)) {
            return Optional.of("must have one partition");
        }
        boolean keepsPolicy = before.filter(old -> Objects.equals(
                        old.configs().get(SchemasTopic.POLICY), after.configs().get(SchemasTopic.POLICY)))
                .isPresent();
        return keepsPolicy || SchemasTopic.isCompacted(after)
                ? Optional.empty()
                : Optional.of(
                        "needs cleanup.policy=compact, without delete; a request that creates it, or replaces all its"
                                + " settings, must include that");
    }

    /** Deletes any topic, unless it is protected. The registry that follows a deleted one skips ids. */
    static Outcome delete(MetadataImage image, TopicInfo topic, long index) {
        if (!isProtectedRegistry(image, topic)) {
            return ScheduleTopicRules.delete(image, topic);
        }
        if (!SchemasTopic.isDeletable(topic)) {
            return refuse("cannot be deleted; to give up all schemas, run 'barnabas config set topic:" + topic.name()
                    + " " + SchemasTopic.DELETE_ENABLE + "=true' first");
        }
        long registryId = HistoryIds.idFrom(topic.id().getLeastSignificantBits() + index);
        return ScheduleTopicRules.delete(
                image.withHistory(new HistoryIds(image.history().firstProducerId(), registryId)), topic);
    }

    private static boolean isProtectedRegistry(MetadataImage image, TopicInfo topic) {
        return SchemasTopic.is(topic) && image.has(FeatureLevels.Feature.PROTECTED_SCHEMAS);
    }

    private static Outcome refuse(String reason) {
        return new Outcome.Refused(
                Refusal.POLICY_VIOLATION, "topic '_schemas' holds the schema registry, so it " + reason);
    }

    static boolean isCopy(TopicInfo topic) {
        return !topic.configs().getOrDefault(Link.FOLLOWS, "").isEmpty();
    }
}
