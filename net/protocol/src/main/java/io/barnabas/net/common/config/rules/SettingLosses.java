package io.barnabas.net.common.config.rules;

import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/** Says in sentences what a change of settings deletes, and where it lowers durability, for the commands and the console. */
public final class SettingLosses {

    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final String INHERITING_TOPICS = "all topics with this default";

    private final String subject;
    private final Values before;
    private final Values after;
    private final List<Loss> losses = new ArrayList<>();

    /** The ways to lose records. All but {@link #DURABILITY} delete some. */
    public enum Kind {
        RETENTION_TIME,
        RETENTION_SIZE,
        COMPACTION,
        EARLIER_COMPACTION,
        REMOTE_RECORDS,
        TABLE_ROWS,
        DURABILITY
    }

    /** @param limit for a shorter retention, its milliseconds or bytes */
    public record Loss(Kind kind, String text, OptionalLong limit) {}

    private SettingLosses(String subject, Values before, Values after) {
        this.subject = subject;
        this.before = before;
        this.after = after;
    }

    /**
     * Returns a sentence for each loss; none for a harmless change. The maps hold valid settings of a topic, of nodes, or both;
     * a setting that is missing has its default.
     *
     * @param subject the topics that the settings apply to, such as {@code topic orders}
     */
    public static List<String> of(String subject, Map<String, String> before, Map<String, String> after) {
        return find(subject, before, after).stream().map(Loss::text).toList();
    }

    /** Returns the same losses as {@link #of}, each with its kind. */
    public static List<Loss> find(String subject, Map<String, String> before, Map<String, String> after) {
        SettingLosses change = new SettingLosses(subject, new Values(before), new Values(after));
        change.retention();
        change.compaction();
        change.replication();
        change.remoteStorage();
        change.table();
        return List.copyOf(change.losses);
    }

    /**
     * The same for a change of the nodes' settings. A topic may inherit its retention and have its own cleanup policy, or the
     * reverse, so a default can delete records although it has no effect together with the other defaults.
     */
    public static List<String> ofDefaults(Map<String, String> before, Map<String, String> after) {
        Set<String> losses = new LinkedHashSet<>(of(INHERITING_TOPICS, before, after));
        losses.addAll(of(INHERITING_TOPICS, withBothPolicies(before), withBothPolicies(after)));
        if (!new Values(before).hasPolicy("delete") && new Values(after).hasPolicy("delete")) {
            losses.add("This turns on deletion for " + INHERITING_TOPICS
                    + ": topics with their own retention settings lose the records beyond that retention.");
        }
        return List.copyOf(losses);
    }

    private static Map<String, String> withBothPolicies(Map<String, String> defaults) {
        Map<String, String> settings = new HashMap<>(defaults);
        settings.put("cleanup.policy", "compact,delete");
        return settings;
    }

    private void retention() {
        long ms = after.retention("retention.ms");
        if (ms < before.retention("retention.ms")) {
            String text = "This deletes the records of " + subject + " that are older than " + time(ms) + ".";
            losses.add(new Loss(Kind.RETENTION_TIME, text, OptionalLong.of(ms)));
        }
        long bytes = after.retention("retention.bytes");
        if (bytes < before.retention("retention.bytes")) {
            String text = "This deletes the oldest records of " + subject + " where a partition has more than "
                    + Words.size(bytes) + ".";
            losses.add(new Loss(Kind.RETENTION_SIZE, text, OptionalLong.of(bytes)));
        }
    }

    private void compaction() {
        if (!after.hasPolicy("compact")) {
            return;
        }
        if (!before.hasPolicy("compact")) {
            add(
                    Kind.COMPACTION,
                    "This turns on compaction for " + subject
                            + ", which deletes all but the newest record of each key.");
            return;
        }
        if (isLower("min.compaction.lag.ms")) {
            add(
                    Kind.EARLIER_COMPACTION,
                    "This lets compaction delete overwritten records of " + subject + " after "
                            + time(after.number("min.compaction.lag.ms")) + ".");
        }
        if (isLower("max.compaction.lag.ms")) {
            add(
                    Kind.EARLIER_COMPACTION,
                    "This makes compaction delete overwritten records of " + subject + " after at most "
                            + time(after.number("max.compaction.lag.ms")) + ".");
        }
        if (isLower("delete.retention.ms")) {
            add(
                    Kind.EARLIER_COMPACTION,
                    "This deletes the tombstones of " + subject + " after " + time(after.number("delete.retention.ms"))
                            + "; a slower consumer misses that their keys were deleted.");
        }
    }

    private void replication() {
        if (isLower("min.insync.replicas")) {
            add(
                    Kind.DURABILITY,
                    "This lowers min.insync.replicas of " + subject + " from " + before.number("min.insync.replicas")
                            + " to " + after.number("min.insync.replicas")
                            + ": fewer replicas may have a record when it is acknowledged.");
        }
        int factor = after.of(NodeKeys.DEFAULT_REPLICATION_FACTOR);
        if (factor < before.of(NodeKeys.DEFAULT_REPLICATION_FACTOR)) {
            add(Kind.DURABILITY, "This gives new topics only " + Words.count(factor, "replica") + " by default.");
        }
        long flushMs = after.of(NodeKeys.LOG_FLUSH_INTERVAL_MS);
        if (flushMs > before.of(NodeKeys.LOG_FLUSH_INTERVAL_MS)) {
            add(
                    Kind.DURABILITY,
                    "With log.flush=async, a power failure can then lose the records of the last " + time(flushMs)
                            + ".");
        }
    }

    private void table() {
        if (after.tableRetention() < before.tableRetention()) {
            add(
                    Kind.TABLE_ROWS,
                    "This deletes the rows of the table of " + subject + " that are older than "
                            + time(after.tableRetention()) + ". The table may be their last copy.");
        }
    }

    private void remoteStorage() {
        if (before.of(TopicConfigs.REMOTE_STORAGE_ENABLE) && !after.of(TopicConfigs.REMOTE_STORAGE_ENABLE)) {
            add(
                    Kind.REMOTE_RECORDS,
                    "This ends the backup of " + subject
                            + ", and deletes the records that exist only in remote storage.");
        } else if (before.uploads() && !after.uploads()) {
            add(Kind.DURABILITY, "This pauses the uploads of " + subject + ": its new records have no backup.");
        }
        if (leavesDisksSooner("local.retention.ms") || leavesDisksSooner("local.retention.bytes")) {
            add(
                    Kind.DURABILITY,
                    "This removes uploaded records of " + subject
                            + " from the disks sooner; the remote storage then has their only copy.");
        }
        long keptMs = after.of(DynamicKeys.STORAGE_BACKUP_RETENTION_MS);
        if (keptMs < before.of(DynamicKeys.STORAGE_BACKUP_RETENTION_MS)) {
            add(
                    Kind.REMOTE_RECORDS,
                    "This removes topics and records from the backup " + time(keptMs) + " after they were deleted.");
        }
        long intervalMs = after.of(DynamicKeys.STORAGE_BACKUP_INTERVAL_MS);
        if (intervalMs > before.of(DynamicKeys.STORAGE_BACKUP_INTERVAL_MS)) {
            add(Kind.DURABILITY, "The backup can then be missing the records of the last " + time(intervalMs) + ".");
        }
    }

    private boolean leavesDisksSooner(String key) {
        return before.of(TopicConfigs.REMOTE_STORAGE_ENABLE)
                && after.of(TopicConfigs.REMOTE_STORAGE_ENABLE)
                && after.limit(key) < before.limit(key);
    }

    private void add(Kind kind, String text) {
        losses.add(new Loss(kind, text, OptionalLong.empty()));
    }

    private boolean isLower(String key) {
        return after.number(key) < before.number(key);
    }

    /** Returns a time exactly: rounded, it would misstate which records are deleted. */
    private static String time(long ms) {
        Duration time = Duration.ofMillis(ms);
        if (ms == 0 || time.toMillisPart() != 0) {
            return ms + " ms";
        } else if (time.toSecondsPart() != 0) {
            return Words.count(time.toSeconds(), "second");
        } else if (time.toMinutesPart() != 0) {
            return Words.count(time.toMinutes(), "minute");
        }
        return time.toHoursPart() != 0 ? Words.count(time.toHours(), "hour") : Words.count(time.toDays(), "day");
    }

    /** The settings in force. Those of topics are named as on topics, and fall back to the defaults of nodes. */
    private record Values(Map<String, String> settings) {

        <T> T of(Setting<T> setting) {
            return setting.exactlyIn(settings, settings);
        }

        private Object topic(String key) {
            return of(Objects.requireNonNull(TopicConfigs.all().get(key)));
        }

        long number(String key) {
            return ((Number) topic(key)).longValue();
        }

        boolean hasPolicy(String policy) {
            return ((List<?>) topic("cleanup.policy")).contains(policy);
        }

        long retention(String key) {
            return hasPolicy("delete") ? limit(key) : UNLIMITED;
        }

        long limit(String key) {
            return number(key) >= 0 ? number(key) : UNLIMITED;
        }

        long tableRetention() {
            long ms = of(TopicConfigs.TABLE_RETENTION_MS);
            return ms < 0 || !of(TopicConfigs.TABLE_MODE).equals(TopicConfigs.TABLE_APPEND) ? UNLIMITED : ms;
        }

        boolean uploads() {
            return of(TopicConfigs.REMOTE_STORAGE_ENABLE)
                    && topic("remote.log.copy.disable").equals(false);
        }
    }
}
