package io.barnabas.cli.restore;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_DELETE;
import static org.apache.kafka.common.config.TopicConfig.RETENTION_MS_CONFIG;

import io.barnabas.cli.shared.Program;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Keeps retention from deleting restored records before anybody can read them. */
final class RestoredRetention {
    private static final long SHORTEST_STAY_MS = Duration.ofDays(1).toMillis();

    private RestoredRetention() {}

    /**
     * Returns a longer {@code retention.ms} for each topic with expired records, which gives them their retention time again.
     * The value stays finite, since the operator may forget to set it back. A value that the user has given is kept.
     *
     * @param setting returns the value of a key that is in force for a copy
     */
    static Map<String, Long> extensions(
            List<RestorePlan.Topic> topics,
            RestoreRequest request,
            BiFunction<RestorePlan.Topic, String, String> setting,
            Notes notes) {
        Map<String, Long> extended = new TreeMap<>();
        List<String> expiring = new ArrayList<>();
        for (RestorePlan.Topic topic : topics) {
            String retention = setting.apply(topic, RETENTION_MS_CONFIG).strip();
            OptionalLong ageMs = expiredAgeMs(topic, retention);
            if (ageMs.isEmpty() || !setting.apply(topic, CLEANUP_POLICY_CONFIG).contains(CLEANUP_POLICY_DELETE)) {
                continue;
            }
            if (request.configs().containsKey(RETENTION_MS_CONFIG)) {
                expiring.add(topic.name());
            } else {
                long longerMs = ageMs.getAsLong() + Math.max(Long.parseLong(retention), SHORTEST_STAY_MS);
                extended.put(topic.name(), longerMs);
                notes.add(topic.name() + " gets retention.ms=" + longerMs
                        + ", because its oldest records would expire immediately. To set it back, run '"
                        + Program.line("barnabas config set topic:" + topic.name() + " retention.ms=" + retention)
                        + "'");
            }
        }
        if (!expiring.isEmpty()) {
            notes.add("warning: retention.ms will immediately delete the older records of " + Notes.named(expiring)
                    + "; use --config retention.ms=-1 to keep them");
        }
        return extended;
    }

    /** Whether this run or an earlier one may have extended the retention that a topic has in the backup. */
    static boolean isExtended(RestorePlan.Topic topic, RestoreRequest request) {
        return !request.configs().containsKey(RETENTION_MS_CONFIG)
                && expiredAgeMs(
                                topic,
                                topic.inForce()
                                        .getOrDefault(RETENTION_MS_CONFIG, "")
                                        .strip())
                        .isPresent();
    }

    /** Returns the age of a topic's oldest segment; empty unless it exceeds the retention. */
    private static OptionalLong expiredAgeMs(RestorePlan.Topic topic, String retention) {
        long nowMs = System.currentTimeMillis();
        return topic.backups().stream()
                .flatMapToLong(partition -> partition.oldestSegmentMs().stream())
                .map(timeMs -> nowMs - timeMs)
                .filter(ageMs -> retention.matches("\\d{1,18}") && ageMs > Long.parseLong(retention))
                .max();
    }
}
