package io.barnabas.net.common.config;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The name and the settings of {@code lost.TOPIC}, in which a reverse saves the records that it truncates.
 *
 * <p>A lost topic is recognized by its setting {@code follows}, not by its name. That setting also closes it to producers, and
 * has it store each batch at a given offset or not at all, without checks of timestamps and schemas.
 */
public final class LostTopic {

    private static final String PREFIX = "lost.";

    /** Leaves room for the prefix and a number. */
    private static final int MAX_ORIGINAL_LENGTH = 240;

    private LostTopic() {}

    /** Returns the name of the original, if the topic of this name is a lost topic. */
    public static Optional<String> originalOf(MetadataImage image, String topic) {
        return topic.startsWith(PREFIX) ? image.topic(topic).flatMap(LostTopic::originalOf) : Optional.empty();
    }

    private static Optional<String> originalOf(TopicInfo topic) {
        return Follows.of(topic.configs()) instanceof Follows.Lost(String original)
                ? Optional.of(original)
                : Optional.empty();
    }

    /** Returns the lost topic of a topic, if there is one. */
    public static Optional<TopicInfo> find(MetadataImage image, String original) {
        String name = usualName(original);
        return image.topics().tailMap(name).values().stream()
                .takeWhile(topic -> topic.name().startsWith(name))
                .filter(topic -> originalOf(topic).equals(Optional.of(original)))
                .findFirst();
    }

    /** Returns the name that the lost topic has or would get. A number is added if another topic has the usual name. */
    public static String name(MetadataImage image, String original) {
        return find(image, original).map(TopicInfo::name).orElseGet(() -> {
            String name = usualName(original);
            for (int number = 2; image.twin(name).isPresent(); number++) {
                name = usualName(original) + "." + number;
            }
            return name;
        });
    }

    private static String usualName(String original) {
        return PREFIX + original.substring(0, Math.min(original.length(), MAX_ORIGINAL_LENGTH));
    }

    /** Returns the size of the largest batch of a lost topic. The original's limit may have been higher earlier. */
    public static int maxBatchBytes(Map<String, String> node) {
        return TopicConfigs.largestBatchWithNotes(node);
    }

    /**
     * Returns the settings that a lost topic needs to keep every record.
     *
     * @param node the settings of a node
     */
    public static Map<String, String> settings(TopicInfo original, Map<String, String> node) {
        Map<String, String> settings = new HashMap<>();
        settings.put(TopicConfigs.FOLLOWS.name(), new Follows.Lost(original.name()).toString());
        settings.put("cleanup.policy", "delete");
        settings.put("retention.ms", "-1");
        settings.put("retention.bytes", "-1");
        settings.put("max.message.bytes", Integer.toString(maxBatchBytes(node)));
        String minInsync = TopicConfigs.MIN_INSYNC_REPLICAS.name();
        Optional.ofNullable(original.configs().get(minInsync)).ifPresent(value -> settings.put(minInsync, value));
        return settings;
    }
}
