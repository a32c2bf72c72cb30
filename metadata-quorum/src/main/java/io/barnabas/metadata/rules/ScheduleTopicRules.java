package io.barnabas.metadata.rules;

import static io.barnabas.metadata.rules.OwnTopicRules.isCopy;
import static io.barnabas.metadata.rules.image.ScheduleTopics.ENABLE;
import static io.barnabas.metadata.rules.image.ScheduleTopics.MARK;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.OffsetMarks;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.StorageGenerations;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Creates, changes and deletes a {@link ScheduleTopics schedule topic} in the same command as its target, so that no crash
 * leaves one without the other.
 *
 * <p>Copies, which have the setting {@code follows}, are left to the link or the command that writes them: it creates and opens
 * both topics itself, in any order. These rules apply again when both are open.
 */
public final class ScheduleTopicRules {

    private static final String TIERED = "remote.storage.enable";

    /** The settings that a schedule topic takes from its target. */
    private static final List<String> INHERITED =
            List.of("min.insync.replicas", TIERED, "remote.log.copy.disable", "remote.log.delete.on.disable");

    /** The settings of a schedule topic that clients may change, since none of them can lose a record. */
    private static final Set<String> CHANGEABLE = Set.of(
            Link.FOLLOWS,
            "segment.bytes",
            "segment.ms",
            "internal.segment.bytes",
            "leader.replication.throttled.replicas",
            "follower.replication.throttled.replicas");

    /** Trimming frees whole segments only. */
    private static final Map<String, String> SMALL_SEGMENTS =
            Map.of("segment.bytes", Integer.toString(64 << 20), "segment.ms", "86400000");

    private ScheduleTopicRules() {}

    /** Completes or refuses the outcome of a command that has created or changed a topic. */
    static Outcome afterChange(MetadataImage image, String name, Outcome outcome, long index) {
        if (!(outcome instanceof Outcome.Changed changed) || !image.has(FeatureLevels.Feature.DELAYED_DELIVERY)) {
            return outcome;
        }
        MetadataImage next = changed.image();
        Optional<TopicInfo> before = image.topic(name);
        TopicInfo after = next.topic(name).orElseThrow();
        return scheduleError(before, after)
                .or(() -> targetError(next, before, after))
                .<Outcome>map(message -> new Outcome.Refused(Refusal.POLICY_VIOLATION, message))
                .orElseGet(() -> new Outcome.Changed(reconcile(next, name, index), changed.reply()));
    }

    private static Optional<String> scheduleError(Optional<TopicInfo> before, TopicInfo after) {
        String topic = "topic '" + after.name() + "'";
        boolean wasSchedule = before.filter(ScheduleTopics::isSchedule).isPresent();
        if (ScheduleTopics.isSchedule(after) && after.partitions().size() != 1) {
            return Optional.of(
                    topic + " is a schedule topic and must have one partition, so that a cancellation finds all records"
                            + " with its key");
        }
        if (before.map(OwnTopicRules::isCopy).orElse(false) || (isCopy(after) && !wasSchedule)) {
            return Optional.empty();
        }
        if (!wasSchedule) {
            boolean wasMarked =
                    before.map(old -> ScheduleTopics.isMarked(old.configs())).orElse(false);
            return ScheduleTopics.isMarked(after.configs()) && !wasMarked
                    ? Optional.of(MARK + " cannot be set manually; set " + ENABLE
                            + "=true for a topic, and the cluster creates its schedule topic")
                    : Optional.empty();
        }
        Map<String, String> old = before.orElseThrow().configs();
        return Stream.concat(old.keySet().stream(), after.configs().keySet().stream())
                .filter(key -> !CHANGEABLE.contains(key) && !OffsetMarks.isKey(key))
                .filter(key -> !Objects.equals(old.get(key), after.configs().get(key)))
                .sorted()
                .findFirst()
                .map(key -> topic + " is a schedule topic, so its setting " + key + " cannot be changed"
                        + (INHERITED.contains(key)
                                ? "; the value is inherited from topic '"
                                        + ScheduleTopics.targetName(after.name())
                                                .orElseThrow() + "'"
                                : ""));
    }

    private static Optional<String> targetError(MetadataImage image, Optional<TopicInfo> before, TopicInfo after) {
        Optional<TopicInfo> schedule = ScheduleTopics.scheduleOf(image, after.name());
        if (before.isEmpty() && schedule.isPresent() && !(isCopy(after) && isCopy(schedule.get()))) {
            return Optional.of("topic '" + schedule.get().name() + "' holds the waiting records of an earlier topic '"
                    + after.name() + "'; delete it first");
        }
        boolean isSwitchedOn = ScheduleTopics.isEnabled(after)
                && !isCopy(after)
                && before.filter(old -> ScheduleTopics.isEnabled(old) || isCopy(old))
                        .isEmpty();
        return isSwitchedOn && schedule.isEmpty()
                ? nameError(image, after.name())
                        .map(reason -> ENABLE + " needs the schedule topic '" + ScheduleTopics.nameFor(after.name())
                                + "', but " + reason)
                : Optional.empty();
    }

    /** Returns why the schedule topic of a target cannot be created. */
    private static Optional<String> nameError(MetadataImage image, String target) {
        String name = ScheduleTopics.nameFor(target);
        return TopicNames.validationError(name)
                .or(() -> image.twin(name)
                        .map(twin ->
                                "an ordinary topic '" + twin + "' exists; delete it if its records are not needed"));
    }

    /** Creates or updates the schedule topic of the pair that the named topic belongs to, unless one of the two is a copy. */
    static MetadataImage reconcile(MetadataImage image, String name, long index) {
        TopicInfo target = image.topic(ScheduleTopics.targetOrSelf(image, name)).orElse(null);
        if (target == null || isCopy(target)) {
            return image;
        }
        Optional<TopicInfo> present = ScheduleTopics.scheduleOf(image, target.name());
        if (present.isPresent()) {
            return isCopy(present.get()) ? image : image.withTopic(withSettings(present.get(), target, index));
        }
        if (!ScheduleTopics.isEnabled(target) || nameError(image, target.name()).isPresent()) {
            return image;
        }
        // The nodes of the target's first partition: they suit its replication factor and its racks, even if one is
        // down.
        List<List<Integer>> replicas = List.of(target.partitions().getFirst().wanted());
        TopicInfo created = new TopicInfo(
                UUID.nameUUIDFromBytes((target.id() + "/" + index).getBytes(StandardCharsets.UTF_8)),
                ScheduleTopics.nameFor(target.name()),
                MetadataRules.partitions(image, 0, replicas, index),
                SMALL_SEGMENTS);
        // A replication factor that the target has not reached yet is also that of the schedule topic.
        Map<UUID, Integer> factors = new HashMap<>(image.balance().replicationFactors());
        Optional.ofNullable(factors.get(target.id()))
                .filter(factor -> factor != replicas.getFirst().size())
                .ifPresent(factor -> factors.put(created.id(), factor));
        MetadataImage next = image.withTopic(withSettings(created, target, index));
        return next.withBalance(next.balance().withReplicationFactors(factors));
    }

    private static TopicInfo withSettings(TopicInfo schedule, TopicInfo target, long index) {
        Map<String, String> set = new HashMap<>(target.configs());
        set.keySet().retainAll(INHERITED);
        set.putAll(ScheduleTopics.FIXED_SETTINGS);
        if (isTiered(schedule) && !isTiered(target)) {
            set.put(StorageGenerations.KEY, StorageGenerations.afterDisabling(schedule.configs(), index));
        }
        return schedule.withConfigs(set, INHERITED);
    }

    /** Deletes a topic together with its schedule topic. A schedule topic alone is deleted only when it is not in use. */
    static Outcome delete(MetadataImage image, TopicInfo topic) {
        Optional<TopicInfo> target = ScheduleTopics.targetOf(image, topic).filter(ScheduleTopics::isEnabled);
        if (target.isPresent() && !isCopy(topic)) {
            return new Outcome.Refused(
                    Refusal.POLICY_VIOLATION,
                    "topic '" + topic.name() + "' holds the waiting records of topic '"
                            + target.get().name() + "', and is deleted with it; to discard only the waiting records,"
                            + " set " + ENABLE + "=false for '" + target.get().name() + "' first");
        }
        MetadataImage without = image.withTopicDeleted(topic);
        return new Outcome.Changed(
                ScheduleTopics.scheduleOf(image, topic.name())
                        .filter(schedule -> !(isCopy(topic) && isCopy(schedule)))
                        .map(without::withTopicDeleted)
                        .orElse(without),
                new CommandReply.Done());
    }

    private static boolean isTiered(TopicInfo topic) {
        return Boolean.parseBoolean(topic.configs().getOrDefault(TIERED, "").strip());
    }
}
