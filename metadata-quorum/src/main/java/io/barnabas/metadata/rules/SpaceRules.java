package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Space.Total;
import io.barnabas.metadata.rules.image.Spaces;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies the changes of spaces, and holds the commands for topics to them. Only what a command changes is checked, so a new or
 * lower limit leaves everything as it is. The commands of links are not checked: a standby has to hold all that its source has.
 */
public final class SpaceRules {

    static final int MAX_SPACES = 1_000;

    /** The topics with these prefixes belong to the space of the rest of their name, or to the cluster. */
    private static final List<String> RESERVED =
            List.of(Space.DEAD_LETTERS, ScheduleTopics.PREFIX, TopicNames.SCHEMAS, "__");

    private SpaceRules() {}

    static Outcome replace(MetadataImage image, MetadataCommand.ReplaceSpace command) {
        if (!image.has(FeatureLevels.Feature.SPACES)) {
            return LinkRules.invalid("spaces need feature level " + FeatureLevels.Feature.SPACES.level()
                    + "; run 'barnabas upgrade finish' when all nodes run this release");
        }
        Optional<Space> present = image.spaces().withPrefix(command.prefix());
        if (!present.equals(command.expected()) && !present.equals(command.wanted())) {
            return LinkRules.invalid("space '" + command.prefix() + "' "
                    + (command.expected().isEmpty()
                            ? "exists already"
                            : "has changed meanwhile; run the command again"));
        }
        Spaces others = image.spaces().without(command.prefix());
        Optional<String> error = command.wanted().flatMap(space -> validationError(others, command.prefix(), space));
        if (error.isPresent()) {
            return LinkRules.invalid(error.get());
        }
        List<AccessRule> added = command.wanted().map(Space::rules).orElse(List.of());
        List<AccessRule> removed = present.stream()
                .flatMap(space -> space.rules().stream())
                .filter(rule -> !added.contains(rule))
                .toList();
        return LinkRules.done(
                image.withSpaces(command.wanted().map(others::with).orElse(others))
                        .withSecurity(image.security()
                                .withRules(image.security().rules().with(added, removed))));
    }

    /** An owner has all ACLs of its space. A user who has lost one of them is no owner any more, and keeps the others as ordinary ACLs. */
    static MetadataImage afterRemoval(MetadataImage image, List<AccessRule> removed) {
        Spaces spaces = image.spaces();
        for (AccessRule rule : removed) {
            Space space = spaces.ofTopic(rule.pattern().name()).orElse(null);
            if (space != null
                    && space.rules().contains(rule)
                    && !image.security().rules().contains(rule)) {
                spaces = spaces.with(space.withoutOwner(rule.principal()));
            }
        }
        return image.withSpaces(spaces);
    }

    /** Returns why a space cannot exist beside the others. */
    public static Optional<String> validationError(Spaces others, String prefix, Space space) {
        if (!prefix.equals(space.prefix())) {
            return Optional.of("a space cannot change its prefix");
        }
        if (others.all().size() >= MAX_SPACES) {
            return Optional.of("a cluster can have at most " + MAX_SPACES + " spaces");
        }
        return TopicNames.validationError(prefix)
                .map(reason -> "a prefix must be the start of a topic's name, and " + reason)
                .or(() -> RESERVED.stream()
                        .filter(reserved -> overlap(prefix, reserved))
                        .findFirst()
                        .map(reserved ->
                                "the prefix '" + prefix + "' overlaps '" + reserved + "', which the cluster uses"))
                .or(() -> others.all().stream()
                        .filter(other -> overlap(prefix, other.prefix()))
                        .findFirst()
                        .map(other -> "the prefix '" + prefix + "' overlaps space '" + other.prefix()
                                + "', and spaces cannot be nested"))
                .or(() -> space.totals().values().stream().anyMatch(limit -> limit < 0)
                        ? Optional.of("a limit cannot be negative")
                        : Optional.empty())
                .or(() -> new TreeSet<>(space.ranges().keySet())
                        .stream()
                                .flatMap(key -> rangeError(space, key).stream())
                                .findFirst());
    }

    private static boolean overlap(String one, String other) {
        return one.startsWith(other) || other.startsWith(one);
    }

    private static Optional<String> rangeError(Space space, String key) {
        String value = space.defaults().get(key);
        return value == null
                ? Optional.of("the range of " + key + " needs a default").filter(_ -> Space.isTopicSetting(key))
                : outOfRange(space, key, value).map(reason -> "its default is not allowed: " + reason);
    }

    private static Optional<String> outOfRange(Space space, String key, String value) {
        Space.Range range = space.ranges().get(key);
        return range == null || contains(range, value)
                ? Optional.empty()
                : Optional.of("space '" + space.prefix() + "' allows " + key + " in the range " + range.text()
                        + ", not " + value.strip() + (value.strip().equals("-1") ? " (unlimited)" : ""));
    }

    private static boolean contains(Space.Range range, String value) {
        try {
            return range.contains(Double.parseDouble(value));
        } catch (NumberFormatException _) {
            return false;
        }
    }

    /** Returns the settings of a new topic with the defaults of its space. A copy has the settings of its original. */
    public static Map<String, String> withDefaults(MetadataImage image, String topic, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>();
        image.spaces()
                .ofTopic(topic)
                .filter(_ -> !keepsEverything(topic, settings)
                        && Objects.toString(settings.get(Link.FOLLOWS), "").isEmpty())
                .ifPresent(space -> all.putAll(space.defaults()));
        all.keySet().removeIf(key -> !Space.isTopicSetting(key));
        all.putAll(settings);
        return all;
    }

    /** Whether a topic has records that exist nowhere else until they are delivered, so that the cluster chooses its settings. */
    private static boolean keepsEverything(String topic, Map<String, String> settings) {
        return ScheduleTopics.isSchedule(topic, settings)
                || topic.startsWith(Space.DEAD_LETTERS)
                        && "true".equals(settings.get("errors.deadletterqueue.group.enable"));
    }

    static MetadataCommand.CreateTopic withDefaults(MetadataImage image, MetadataCommand.CreateTopic create) {
        return new MetadataCommand.CreateTopic(
                create.topicId(),
                create.name(),
                create.partitions(),
                create.replicationFactor(),
                create.assignments(),
                withDefaults(image, create.name(), create.configs()));
    }

    /** A topic keeps a setting that has a range, since a node's default may be outside of it. Unsetting the space's default changes nothing. */
    static List<String> keysToUnset(MetadataImage image, TopicInfo topic, MetadataCommand.AlterConfigs alter) {
        return alter.unset().stream()
                .filter(key -> !isRanged(image, topic, key)
                        || !Objects.equals(
                                topic.configs().get(key),
                                image.spaces()
                                        .ofTopic(topic.name())
                                        .orElseThrow()
                                        .defaults()
                                        .get(key)))
                .toList();
    }

    /** Whether a topic needs a value of its own for a setting. */
    public static boolean isRanged(MetadataImage image, TopicInfo topic, String key) {
        return !keepsEverything(topic.name(), topic.configs())
                && image.spaces()
                        .ofTopic(topic.name())
                        .filter(space -> space.ranges().containsKey(key))
                        .isPresent();
    }

    /**
     * Refuses a number of partitions that alone exceeds the total of the topic's space. Placing them first would hold up the metadata of
     * all nodes, and a team could ask again and again.
     */
    static Optional<Outcome> beforePlacement(MetadataImage image, String name, int partitions) {
        int had = image.topic(name).map(topic -> topic.partitions().size()).orElse(0);
        return image.spaces()
                .ofTopic(name)
                .filter(space ->
                        partitions > Math.max(had, space.limit(Total.PARTITIONS).orElse(Long.MAX_VALUE)))
                .map(space -> {
                    long used = space.partitions(image.topics());
                    return refuse(space.refusal(Total.PARTITIONS, used, used + partitions - had));
                });
    }

    /** Refuses the outcome of a command that has created or changed a topic, if its space does not allow it. */
    static Outcome afterChange(MetadataImage image, String name, Outcome outcome) {
        Optional<Space> space = image.spaces().ofTopic(name);
        if (space.isEmpty() || !(outcome instanceof Outcome.Changed changed)) {
            return outcome;
        }
        Map<String, String> before = image.topic(name).map(SpaceRules::values).orElse(Map.of());
        TopicInfo after = changed.image().topic(name).orElseThrow();
        return values(after).entrySet().stream()
                .filter(value -> !value.getValue().equals(before.get(value.getKey())))
                .flatMap(value -> outOfRange(space.get(), value.getKey(), value.getValue()).stream())
                .findFirst()
                // The space's default may be shorter than the retention that the user expects back.
                .or(() -> before.keySet().stream()
                        .filter(key -> Space.isTopicSetting(key)
                                && isRanged(image, after, key)
                                && !after.configs().containsKey(key))
                        .findFirst()
                        .map(key -> "space '" + space.get().prefix() + "' has a range for " + key
                                + ", so a topic needs a value of its own; the space's default is "
                                + space.get().defaults().get(key)))
                .map(SpaceRules::refuse)
                .orElseGet(() -> withinTotal(image, name, outcome));
    }

    /** Returns the values that ranges apply to, sorted by name. */
    private static Map<String, String> values(TopicInfo topic) {
        Map<String, String> values = new TreeMap<>();
        if (!keepsEverything(topic.name(), topic.configs())) {
            values.putAll(topic.configs());
            values.put(Space.PARTITIONS, Integer.toString(topic.partitions().size()));
            values.put(
                    Space.REPLICATION_FACTOR,
                    Integer.toString(topic.partitions().getFirst().wanted().size()));
        }
        return values;
    }

    /** Refuses an outcome that adds partitions to the space of a topic, and leaves it with too many. */
    static Outcome withinTotal(MetadataImage image, String topic, Outcome outcome) {
        Space space = image.spaces().ofTopic(topic).orElse(null);
        if (space == null || space.limit(Total.PARTITIONS).isEmpty() || !(outcome instanceof Outcome.Changed changed)) {
            return outcome;
        }
        long used = space.partitions(image.topics());
        long wanted = space.partitions(changed.image().topics());
        return wanted > Math.max(used, space.limit(Total.PARTITIONS).orElseThrow())
                ? refuse(space.refusal(Total.PARTITIONS, used, wanted))
                : outcome;
    }

    private static Outcome refuse(String reason) {
        return new Outcome.Refused(Refusal.POLICY_VIOLATION, reason);
    }
}
