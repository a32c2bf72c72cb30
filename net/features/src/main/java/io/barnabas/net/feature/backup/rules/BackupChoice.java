package io.barnabas.net.feature.backup.rules;

import io.barnabas.net.broker.objectstore.rules.BackupName;
import java.util.ArrayList;
import java.util.List;

/** The order in which metadata backups are tried for a time. Every list that is given is sorted, oldest first. */
public final class BackupChoice {

    private BackupChoice() {}

    /** Returns the backups at or before a time, newest first. */
    public static List<BackupName> upTo(List<BackupName> backups, long timeMs) {
        return backups.reversed().stream()
                .filter(backup -> backup.timeMs() <= timeMs)
                .toList();
    }

    /**
     * Returns the backups in which to look for a topic, in runs of which each has the same uploaded topics throughout. Those
     * at or before the time come first, newest first; then the later ones, for a topic that was made just before the time.
     */
    public static List<List<BackupName>> runs(List<BackupName> backups, long timeMs) {
        List<BackupName> order = new ArrayList<>(upTo(backups, timeMs));
        backups.stream().filter(backup -> backup.timeMs() > timeMs).forEach(order::add);
        List<List<BackupName>> runs = new ArrayList<>();
        for (BackupName backup : order) {
            if (runs.isEmpty() || runs.getLast().getLast().topicsHash() != backup.topicsHash()) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(backup);
        }
        return runs;
    }
}
