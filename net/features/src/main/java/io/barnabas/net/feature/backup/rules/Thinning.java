package io.barnabas.net.feature.backup.rules;

import io.barnabas.net.broker.objectstore.rules.BackupName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The rule by which metadata backups are deleted. All of the last hour stay, one in ten minutes of the last day, one an hour
 * before that, and those on both sides of a change of the uploaded topics. Beyond the retention only one stays, which covers
 * its beginning.
 */
public final class Thinning {

    private static final long HOUR_MS = Duration.ofHours(1).toMillis();
    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final long TEN_MINUTES_MS = Duration.ofMinutes(10).toMillis();

    private Thinning() {}

    /**
     * Returns the backups to delete, never the newest.
     *
     * @param backups oldest first
     * @param pinned the last backups of deleted topics whose records are still in the store
     */
    public static List<BackupName> obsolete(
            List<BackupName> backups, Set<BackupName> pinned, long retentionMs, long nowMs) {
        List<BackupName> obsolete = new ArrayList<>();
        for (int i = 0; i < backups.size() - 1; i++) {
            BackupName backup = backups.get(i);
            BackupName next = backups.get(i + 1);
            boolean isExpired = nowMs - next.timeMs() >= retentionMs;
            boolean isRedundant = i > 0
                    && nowMs - backup.timeMs() < retentionMs
                    && backup.topicsHash() == next.topicsHash()
                    && standsFor(backups.get(i - 1), backup, nowMs);
            if ((isExpired || isRedundant) && !pinned.contains(backup)) {
                obsolete.add(backup);
            }
        }
        return obsolete;
    }

    private static boolean standsFor(BackupName earlier, BackupName backup, long nowMs) {
        long ageMs = nowMs - backup.timeMs();
        long periodMs = ageMs > DAY_MS ? HOUR_MS : TEN_MINUTES_MS;
        return ageMs > HOUR_MS
                && earlier.topicsHash() == backup.topicsHash()
                && earlier.timeMs() / periodMs == backup.timeMs() / periodMs;
    }
}
