package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.common.compare.ClusterException;
import java.util.Optional;

/** A reason why a topic of the source is not copied, or not as it is. */
public sealed interface TopicFinding {

    String topic();

    /** A topic of this name exists in the destination, and is not a copy. */
    record NotACopy(String topic) implements TopicFinding {}

    /**
     * The original of a copy is gone.
     *
     * @param isRecreated whether the source has another topic of this name
     */
    record Abandoned(String topic, boolean isRecreated, String reason) implements TopicFinding {}

    /** The source does not give the settings of a topic, so its copy keeps those that it has. */
    record SettingsUnreadable(String topic, ClusterException cause) implements TopicFinding {}

    /** The source does not show {@code retention.ms}, so the copy has the destination's default. */
    record RetentionUnknown(String topic, String defaultMs) implements TopicFinding {}

    /** The destination refuses a value of a setting, or its removal. */
    record SettingLeftOut(String topic, String key, Optional<String> value, String reason) implements TopicFinding {

        public String change() {
            return value.map(text -> key + "=" + text).orElse("the removal of " + key);
        }
    }
}
