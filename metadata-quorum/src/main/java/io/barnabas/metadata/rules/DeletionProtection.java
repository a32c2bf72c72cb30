package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a topic with the setting {@link #KEY} from being deleted. A topic and its schedule topic protect each other. */
public final class DeletionProtection {

    public static final String KEY = "deletion.protection";

    private DeletionProtection() {}

    /**
     * Returns why a topic cannot have these settings yet. It is checked before they are proposed, since nodes of the previous
     * release would accept the command, and delete the topic.
     */
    public static Optional<String> validationError(MetadataImage image, Map<String, String> settings) {
        return isOn(settings) && !image.has(FeatureLevels.Feature.DELETION_PROTECTION)
                ? Optional.of(KEY + " needs feature level " + FeatureLevels.Feature.DELETION_PROTECTION.level()
                        + "; run 'barnabas upgrade finish' when all nodes run this release")
                : Optional.empty();
    }

    /** Returns the refusal of a topic's deletion; empty if the topic is not protected. */
    static Optional<Outcome> refusal(MetadataImage image, TopicInfo topic) {
        if (!image.has(FeatureLevels.Feature.DELETION_PROTECTION)) {
            return Optional.empty();
        }
        return Stream.of(
                        Optional.of(topic),
                        ScheduleTopics.targetOf(image, topic),
                        ScheduleTopics.scheduleOf(image, topic.name()))
                .flatMap(Optional::stream)
                .filter(one -> isOn(one.configs()))
                .findFirst()
                .map(one -> new Outcome.Refused(
                        Refusal.POLICY_VIOLATION,
                        "topic '" + topic.name() + "' is protected from deletion; to delete it, run 'barnabas config"
                                + " unset topic:" + one.name() + " " + KEY + "' first"));
    }

    private static boolean isOn(Map<String, String> settings) {
        return Boolean.parseBoolean(settings.getOrDefault(KEY, "").strip());
    }
}
