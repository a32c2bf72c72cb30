package io.barnabas.net.feature.backup;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.backup.rules.BackupDifferences;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The result of comparing a stopped node's metadata with the newest backup in the remote storage.
 *
 * @param notes sentences on what was compared, or why nothing was; none for a cluster without remote storage
 * @param differences see {@link BackupDifferences}; none unless the backup may be newer
 */
public record BackupComparison(List<String> notes, List<String> differences) {

    /**
     * Reads the backup, and waits for the store up to its deadline. A failure of the store is only noted.
     *
     * @param lastTerm the Raft term of the node's last entry
     */
    public static BackupComparison of(MetadataImage image, long lastTerm) {
        List<String> notes = new ArrayList<>();
        List<String> differences = List.of();
        Optional<ObjectStore> store = new ClusterStorage().at(image);
        // A history that was given up has left backups of higher terms. This node has all that its own had by then.
        long rejoinedMs = RecoveryState.of(image).rejoinedMs();
        try {
            if (store.isPresent()) {
                differences = newest(store.get(), name -> name.term() > lastTerm && name.timeMs() < rejoinedMs, notes)
                        .map(backup -> compare(backup, image, lastTerm, notes))
                        .orElse(List.of());
            }
        } catch (IOException | RuntimeException e) {
            notes.add("The metadata backups cannot be read, and were not compared: " + Causes.message(e));
        }
        return new BackupComparison(List.copyOf(notes), differences);
    }

    public BackupComparison withFirstNote(String note) {
        return new BackupComparison(
                Stream.concat(Stream.of(note), notes.stream()).toList(), differences);
    }

    private static Optional<MetadataBackup> newest(
            ObjectStore store, Predicate<BackupName> isGivenUp, List<String> notes) throws IOException {
        ObjectStore.requireMarker(store);
        BackupDirectory backups = new BackupDirectory(store);
        // The clocks of two leaders may disagree.
        List<BackupName> oldestFirst = backups.names().stream()
                .filter(isGivenUp.negate())
                .sorted(Comparator.comparingLong(BackupName::term))
                .toList();
        Optional<MetadataBackup> newest =
                backups.firstIntact(oldestFirst.reversed(), skipped -> notes.add("The backup " + skipped + "."));
        if (newest.isEmpty()) {
            notes.add("The remote storage has no intact metadata backup of this history to compare.");
        }
        return newest;
    }

    private static List<String> compare(MetadataBackup backup, MetadataImage image, long lastTerm, List<String> notes) {
        String subject = "The metadata backup of "
                + Instant.ofEpochMilli(backup.name().timeMs()).truncatedTo(ChronoUnit.SECONDS);
        // An unfinished recovery has skipped terms and indexes, but has learned nothing.
        RecoveryState recovery = RecoveryState.of(image);
        long ownIndex = recovery.progress().survivingIndex().orElse(image.index());
        int termOrder = recovery.isUnfinished() ? 0 : Long.compare(backup.name().term(), lastTerm);
        List<BackupEntry.Origin> origin = backup.all(BackupEntry.Origin.class);
        if (termOrder < 0 || (termOrder == 0 && origin.stream().anyMatch(saved -> saved.index() <= ownIndex))) {
            notes.add(subject + " is not newer than the metadata here.");
            return List.of();
        }
        List<String> differences = BackupDifferences.between(
                backup.entries(), BackupWriter.entriesOf(image, Map.of()).toList());
        notes.add(subject + (termOrder == 0 && origin.isEmpty() ? " may be older or newer" : " is newer")
                + " than the metadata here. "
                + (differences.isEmpty()
                        ? "It has the same topics, settings, users, ACLs and quotas."
                        : "The recovery does not apply these differences, so keep this list:"));
        return differences;
    }
}
