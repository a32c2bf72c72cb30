package io.barnabas.log.replication;

import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.journal.JournalMark;
import io.barnabas.log.journal.JournalScan;
import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.journal.LogIdentity;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal that a crash has left in one log directory. It is kept until every replica with entries has replayed them or has
 * been replaced: a replica that cannot be opened today, on a full disk for example, needs them at a later start.
 */
final class JournalRecovery implements ReplicaLog.Replay {

    private static final Logger LOG = LoggerFactory.getLogger(JournalRecovery.class);

    private final LogDirectory directory;
    private final LogDirectories directories;
    private final JournalScan scan;
    private final Set<UUID> replayed = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private JournalRecovery(LogDirectory directory, LogDirectories directories, JournalScan scan) {
        this.directory = directory;
        this.directories = directories;
        this.scan = scan;
    }

    /** Reads a directory's journal; empty when none is needed. If it is damaged, all replicas there are marked as incomplete. */
    static Optional<JournalRecovery> of(LogDirectory directory, LogDirectories directories, SegmentFiles files)
            throws IOException {
        Optional<byte[]> mark = directory.journalMark();
        if (mark.isEmpty()) {
            return unmarked(directory, directories, files);
        }
        JournalMark stored = JournalMark.decode(mark.get());
        JournalScan scan = JournalScan.read(files, directory.journal(), stored);
        LOG.info(
                "{} was not shut down cleanly; replaying the journal's writes for {} partitions",
                directory,
                scan.partitions().size());
        JournalRecovery recovery = new JournalRecovery(directory, directories, scan);
        try {
            if (scan.damage().isPresent() && !stored.isDamageNoted()) {
                recovery.loseAll(scan.damage().get());
                // Later starts must not stop the replicas that were repaired since.
                directory.storeJournalMark(stored.withDamageNoted().encode()).join();
            }
            recovery.saveStrays();
            return Optional.of(recovery);
        } catch (IOException | CompletionException e) {
            recovery.close();
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * The mark is stored with the replicas' states, so its absence shows a clean shutdown only to replicas that have their state.
     * The others keep their entries for a recovery.
     */
    private static Optional<JournalRecovery> unmarked(
            LogDirectory directory, LogDirectories directories, SegmentFiles files) throws IOException {
        Set<UUID> stateless = new HashSet<>();
        for (UUID id : directories.replicasOf(directory)) {
            if (!directory.hasStateOf(id)) {
                stateless.add(id);
            }
        }
        Optional<JournalScan> scan = stateless.isEmpty() && !directory.hasNewStates()
                ? Optional.empty()
                : JournalScan.readUnmarked(files, directory.journal());
        if (scan.isEmpty()) {
            return Optional.empty();
        }
        JournalRecovery recovery = new JournalRecovery(directory, directories, scan.get());
        scan.get().partitions().stream().filter(id -> !stateless.contains(id)).forEach(recovery::done);
        try {
            recovery.saveStrays();
            return Optional.of(recovery);
        } catch (IOException e) {
            recovery.close();
            throw e;
        }
    }

    /**
     * Saves the entries of replicas that were replaced or forgotten while this directory was missing. A replica that left in an
     * orderly way has removed its state.
     */
    private void saveStrays() throws IOException {
        for (UUID id : scan.partitions()) {
            if (!directories.of(id).equals(Optional.of(directory))
                    && (directory.hasNewStates() || directory.hasStateOf(id))) {
                directory.saveStray(id, scan.newestWritesOf(id, -1));
            }
        }
    }

    /** Returns the writes of a replica that could not be opened. */
    List<JournaledWrite> unreplayedWritesOf(UUID id) throws IOException {
        if (closed || replayed.contains(id)) {
            return List.of();
        }
        long incarnation = directories.incarnationOf(id).orElse(-1);
        if (!directory.hasStateOf(id)) {
            return scan.newestWritesOf(id, incarnation);
        }
        long truncations = RecoveryPoint.read(directories.recoveryPoint(id), point -> new CompletableFuture<>())
                .truncations();
        return scan.writesOf(new LogIdentity(id, incarnation, truncations));
    }

    /** Nothing tells which replicas had entries in what is lost, so it may be any. */
    private void loseAll(String damage) throws IOException {
        LOG.error(
                "the journal of {} is damaged: {}. Its replicas may be missing acknowledged records, and"
                        + " are stopped until they are repaired",
                directory,
                damage);
        List<CompletableFuture<Void>> marked = new ArrayList<>();
        for (UUID id : directories.replicasOf(directory)) {
            marked.add(RecoveryPoint.lose(directories, id, "the journal of its log directory was damaged: " + damage));
        }
        for (CompletableFuture<Void> each : marked) {
            RecoveryPoint.await(each);
        }
    }

    @Override
    public List<JournaledWrite> writesOf(LogIdentity log) {
        return closed || replayed.contains(log.partition()) ? List.of() : scan.writesOf(log);
    }

    @Override
    public void done(UUID partition) {
        replayed.add(partition);
    }

    /** The damage of the journal; it is known only for one that has its mark. */
    Optional<String> damage() throws IOException {
        return directory.journalMark().flatMap(_ -> scan.damage());
    }

    /** The replicas that still need the journal. */
    List<UUID> unreplayed() {
        return scan.partitions().stream()
                .filter(id -> !replayed.contains(id))
                .filter(id -> directories.of(id).equals(Optional.of(directory)))
                .filter(id -> {
                    long incarnation = directories.incarnationOf(id).orElse(-1);
                    return incarnation < 0 || scan.hasEntries(id, incarnation);
                })
                .toList();
    }

    /** Removes the journal's mark, unless a replica needs it; returns whether a new journal may begin. */
    boolean release() {
        if (directory.offline().isPresent() || !unreplayed().isEmpty()) {
            return false;
        }
        try {
            directory.storeJournalMark(null).join();
        } catch (CompletionException e) {
            LOG.warn("the mark of the journal of {} cannot be removed: {}", directory, e.getMessage());
            return false;
        }
        close();
        return true;
    }

    void close() {
        closed = true;
        try {
            scan.close();
        } catch (IOException e) {
            LOG.warn("closing the journal of {} failed: {}", directory, e.getMessage());
        }
    }
}
