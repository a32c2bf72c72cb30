package io.barnabas.cli.restore;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.broker.objectstore.OwnerObjection;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.feature.backup.MetadataBackup;
import io.barnabas.net.feature.backup.read.OpenReaders;
import io.barnabas.net.feature.backup.read.StoredCluster;
import io.barnabas.net.feature.backup.rules.BackupChoice;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.backup.rules.Rollback;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Checks that a directory was written by one cluster, and that it is up to date. */
record SourceChecks(StoredCluster source, long untilMs, Notes notes) {

    /** The time by which the backup of a running cluster may be late, beyond twice its interval. */
    private static final Duration LATE = Duration.ofMinutes(5);

    /** Refuses the backup of a time since which two copies of the cluster claim the directory. */
    void requireNoObjection() throws IOException {
        Optional<OwnerObjection> first = source.objections(notes::failed).stream()
                .filter(objection -> objection.ownedUntilMs() < untilMs)
                .min(Comparator.comparingLong(OwnerObjection::ownedUntilMs));
        if (first.isPresent()) {
            OwnerObjection objection = first.get();
            String time = Notes.time(objection.ownedUntilMs());
            throw new CommandFailedException((objection.wasRunning()
                            ? source.id() + " was taken from the running cluster at " + objection.nodes()
                            : "another copy of the cluster, at " + objection.nodes() + ", objects to the owner of "
                                    + source.id())
                    + ", so the data after " + time
                    + " may be that of a clone. Run 'barnabas storage take-over' on the original if it"
                    + " still runs. Otherwise restore with --until " + time
                    + ", or add --accept-rollback if the owner is the original");
        }
    }

    /** Refuses a backup that an older copy of the cluster may have written. If the directory has an owner, an operator allowed that. */
    void requireNoRollback() throws IOException {
        Optional<Rollback> found = source.hasOwner() ? Optional.empty() : Rollback.in(indexes());
        found.ifPresent(rollback -> {
            throw new CommandFailedException("a clone or an older copy of the cluster has written to " + source.id()
                    + ": the Raft index of its backups goes back from "
                    + rollback.from().index() + " to " + rollback.to().index()
                    + " at " + Notes.time(rollback.to().name().timeMs())
                    + ". Restore the original's last known state with --until "
                    + Notes.time(rollback.lastUnaffected().timeMs())
                    + ", or add --accept-rollback to use a later backup, which may lack topics and offsets");
        });
    }

    private List<Rollback.Point> indexes() {
        List<Callable<Optional<Rollback.Point>>> reads =
                BackupChoice.upTo(source.backups(), untilMs).reversed().stream()
                        .<Callable<Optional<Rollback.Point>>>map(
                                name -> () -> source.indexOf(name).map(index -> new Rollback.Point(name, index)))
                        .toList();
        return Workers.run(OpenReaders.MOST, reads, () -> notes.progress("comparing the metadata backups")).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Fails the verification of a backup whose metadata or records are no longer uploaded.
     *
     * @param listedMs a time before the backups were listed
     */
    void noteStale(List<RestorePlan.Topic> topics, long listedMs) throws IOException {
        Optional<MetadataBackup> newest = source.backupAt(Long.MAX_VALUE, _ -> {});
        if (newest.isEmpty()) {
            // The search for the topics has reported that.
            return;
        }
        long intervalMs = DynamicKeys.STORAGE_BACKUP_INTERVAL_MS.in(newest.get().nodeSettings());
        long dueMs = listedMs - 2 * Math.min(intervalMs, listedMs) - LATE.toMillis();
        if (newest.get().name().timeMs() < dueMs) {
            notes.failed("the backup in " + source.id() + " is stale: its newest metadata is from "
                    + Notes.time(newest.get().name().timeMs())
                    + ". Check 'barnabas status' on the original cluster, or add --until now if it no longer runs");
            return;
        }
        Map<String, Map<Integer, Long>> dueEnds = new HashMap<>();
        source.backupAt(dueMs, _ -> {})
                .ifPresent(due -> due.all(BackupEntry.Topic.class)
                        .forEach(topic -> dueEnds.put(topic.directory(), topic.highWatermarks())));
        List<String> behind = topics.stream()
                .filter(topic -> endsBefore(
                        topic, dueEnds.getOrDefault(topic.stored().entry().directory(), Map.of())))
                .map(RestorePlan.Topic::name)
                .toList();
        if (!behind.isEmpty()) {
            notes.failed("the backup of " + Notes.named(behind) + " is stale: records from before " + Notes.time(dueMs)
                    + " are not uploaded. Check 'barnabas status' on the original cluster");
        }
    }

    private static boolean endsBefore(RestorePlan.Topic topic, Map<Integer, Long> dueEnds) {
        // A recovery may have shortened the log since.
        Map<Integer, Long> ends = topic.stored().entry().highWatermarks();
        return IntStream.range(0, topic.records().size())
                .anyMatch(i -> topic.backup(i).endOffset()
                        < Math.min(dueEnds.getOrDefault(i, 0L), ends.getOrDefault(i, Long.MAX_VALUE)));
    }
}
