package io.barnabas.cli.restore.rules;

import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the restored ends of partitions with the high watermarks in metadata backups. A backup's group positions are safe only
 * if all records that existed with them are restored: a program that has committed a position has written its results before.
 *
 * @param ends the restored end offset of each partition, by the id of its topic
 */
public record Uploads(Map<String, List<Long>> ends) {

    /** A partition of the topic with an id. */
    public record Log(String topicId, int partition) {}

    /** Returns the restored partitions that had more records at the time of a backup, or whose end it did not know. */
    public Set<Log> behind(List<BackupEntry.Topic> backup) {
        Set<Log> behind = new HashSet<>();
        for (BackupEntry.Topic topic : backup) {
            List<Long> restored = ends.getOrDefault(topic.id(), List.of());
            long unknown = topic.directory().isEmpty() ? 0 : Long.MAX_VALUE;
            for (int partition = 0; partition < Math.min(topic.partitions(), restored.size()); partition++) {
                if (restored.get(partition) < topic.highWatermarks().getOrDefault(partition, unknown)) {
                    behind.add(new Log(topic.id(), partition));
                }
            }
        }
        return behind;
    }

    /** Returns those of some partitions for which an earlier backup does not prove that all its records are restored. */
    public Set<Log> stillBehind(Set<Log> logs, List<BackupEntry.Topic> earlier) {
        Set<Log> behind = behind(earlier);
        for (BackupEntry.Topic topic : earlier) {
            for (int partition = 0; partition < topic.partitions(); partition++) {
                if (!topic.highWatermarks().containsKey(partition)) {
                    behind.add(new Log(topic.id(), partition));
                }
            }
        }
        behind.retainAll(logs);
        return behind;
    }
}
