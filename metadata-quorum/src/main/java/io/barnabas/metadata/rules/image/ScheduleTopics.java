package io.barnabas.metadata.rules.image;

import java.util.Map;
import java.util.Optional;

/**
 * The names and settings of schedule topics. The schedule topic {@code later.TOPIC} holds the records that wait for delivery to
 * its target, TOPIC. It has one partition, so that all records of a key meet in one log whatever partitioner a producer uses.
 *
 * <p>A schedule topic is recognized by its name together with the setting {@link #MARK}, never by its name alone. Neither holds
 * a topic id, so both stay valid in a copy in another cluster.
 */
public final class ScheduleTopics {

    public static final String PREFIX = "later.";

    /** The setting of a target that accepts scheduled records. */
    public static final String ENABLE = "delay.enable";

    /** The setting of a target that limits the delay. */
    public static final String MAX_DELAY = "delay.max.ms";

    /** The setting that marks a schedule topic. */
    public static final String MARK = "delay.schedule";

    /** The settings of every schedule topic. Only its leader removes records, and durations count from the append. */
    public static final Map<String, String> FIXED_SETTINGS = Map.ofEntries(
            Map.entry(MARK, "true"),
            Map.entry("cleanup.policy", "delete"),
            Map.entry("retention.ms", "-1"),
            Map.entry("retention.bytes", "-1"),
            Map.entry("compression.type", "producer"),
            Map.entry("message.timestamp.type", "LogAppendTime"));

    private ScheduleTopics() {}

    /** Returns the name that the schedule topic of a topic has or would have. */
    public static String nameFor(String target) {
        return PREFIX + target;
    }

    /** Returns the name of the target if a topic of this name were a schedule topic; empty if none can have the name. */
    public static Optional<String> targetName(String name) {
        return name.startsWith(PREFIX) && name.length() > PREFIX.length()
                ? Optional.of(name.substring(PREFIX.length()))
                : Optional.empty();
    }

    /** Whether a schedule topic can have this name, even if its target does not exist. Never below the feature level. */
    public static boolean isReserved(MetadataImage image, String name) {
        return image.has(FeatureLevels.Feature.DELAYED_DELIVERY)
                && targetName(name).isPresent();
    }

    /** Whether a topic with this name and these settings is a schedule topic. */
    public static boolean isSchedule(String name, Map<String, String> settings) {
        return isMarked(settings) && targetName(name).isPresent();
    }

    public static boolean isSchedule(TopicInfo topic) {
        return isSchedule(topic.name(), topic.configs());
    }

    public static boolean isMarked(Map<String, String> settings) {
        return isTrue(settings, MARK);
    }

    /** Whether a topic accepts scheduled records. Those that wait already are delivered in any case. */
    public static boolean isEnabled(TopicInfo topic) {
        return isTrue(topic.configs(), ENABLE);
    }

    /** Returns the schedule topic of a topic, if it has one. */
    public static Optional<TopicInfo> scheduleOf(MetadataImage image, String target) {
        return image.topic(nameFor(target)).filter(ScheduleTopics::isSchedule);
    }

    /** Returns the target of a schedule topic; empty for other topics, and for a copy whose target was not copied. */
    public static Optional<TopicInfo> targetOf(MetadataImage image, TopicInfo schedule) {
        return isMarked(schedule.configs()) ? targetName(schedule.name()).flatMap(image::topic) : Optional.empty();
    }

    /** Returns the name of the target for the name of a schedule topic, and any other name as it is. */
    public static String targetOrSelf(MetadataImage image, String name) {
        return name.startsWith(PREFIX)
                ? image.topic(name)
                        .filter(ScheduleTopics::isSchedule)
                        .flatMap(_ -> targetName(name))
                        .orElse(name)
                : name;
    }

    private static boolean isTrue(Map<String, String> settings, String key) {
        String value = settings.get(key);
        return value != null && Boolean.parseBoolean(value.strip());
    }
}
