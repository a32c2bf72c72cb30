package io.barnabas.net.feature.backup.read;

import io.barnabas.net.common.config.Follows;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.feature.backup.MetadataBackup;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * A topic as a store has it.
 *
 * @param backup the metadata backup that describes it; empty when only its directory was found
 * @param hasEnded whether later metadata backups lack it: it was deleted, or is no longer tiered
 */
public record StoredTopic(BackupEntry.Topic entry, Optional<MetadataBackup> backup, boolean hasEnded) {
    /** Creates a topic that its cluster may still upload. */
    public StoredTopic(BackupEntry.Topic entry, Optional<MetadataBackup> backup) {
        this(entry, backup, false);
    }

    /** Whether a topic of a running cluster is this very topic, and not a copy or another one of its name. */
    public boolean hasId(Uuid topicId) {
        return entry.id().startsWith(TopicIds.toJava(topicId).toString());
    }

    /** Whether its records were uploaded. */
    public boolean isUploaded() {
        return !entry.directory().isEmpty();
    }

    /** The mark of the restore that was still filling this topic when it was backed up; empty for any other topic. */
    public Optional<RestoreMark> unfinishedRestore() {
        return markOf(entry);
    }

    public static Optional<RestoreMark> markOf(BackupEntry.Topic entry) {
        return Follows.of(entry.settings()).restore();
    }

    /** The settings of all nodes at the time of the backup. Those in {@code node.properties} are not backed up. */
    public Map<String, String> nodeSettings() {
        return backup.map(MetadataBackup::nodeSettings).orElse(Map.of());
    }
}
