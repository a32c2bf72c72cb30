package io.barnabas.cli.restore;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.config.TopicConfig;

/** The warnings about what retention and compaction do to restored records. */
final class RetentionWarnings {

    private RetentionWarnings() {}

    /** @param setting returns the value of a key that is in force for a copy */
    static void warn(List<Plan.Topic> topics, BiFunction<Plan.Topic, String, String> setting, Notes notes) {
        List<String> expiring = new ArrayList<>();
        List<String> compacted = new ArrayList<>();
        long nowMs = System.currentTimeMillis();
        for (Plan.Topic topic : topics) {
            if (!topic.stored().isUploaded()) {
                continue;
            }
            String policy = setting.apply(topic, TopicConfig.CLEANUP_POLICY_CONFIG);
            String retention =
                    setting.apply(topic, TopicConfig.RETENTION_MS_CONFIG).strip();
            if (policy.contains(TopicConfig.CLEANUP_POLICY_DELETE)
                    && retention.matches("\\d{1,18}")
                    && topic.backups().stream()
                            .anyMatch(partition -> partition.hasSegmentBefore(nowMs - Long.parseLong(retention)))) {
                expiring.add(topic.name());
            }
            if (policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT)
                    && topic.mark().untilMs().isPresent()) {
                compacted.add(topic.name());
            }
        }
        if (!expiring.isEmpty()) {
            notes.add("warning: retention.ms will immediately delete the older records of " + Notes.named(expiring)
                    + "; use --config retention.ms=-1 to keep them");
        }
        if (!compacted.isEmpty()) {
            notes.add("warning: compaction may have removed values that were replaced after that time in "
                    + Notes.named(compacted));
        }
    }
}
