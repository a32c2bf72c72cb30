package io.barnabas.log.replication;

import static java.util.Objects.requireNonNull;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.PartitionProperties;
import io.barnabas.log.directory.SetAsideLog.Reason;
import io.barnabas.log.directory.SetAsideStore;
import io.barnabas.log.segment.AbortedTransactions;
import io.barnabas.log.segment.BatchRegion;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records from an offset on, which are about to be removed from a log although they were committed.
 *
 * @param root the replica's directory
 * @param isReset whether all segment files will be deleted; otherwise the one that holds the offset is shortened in place
 */
record TruncatedRecords(Path root, ReplicaLog log, long offset, boolean isReset) {

    private static final Logger LOG = LoggerFactory.getLogger(TruncatedRecords.class);
    private static final Pattern SEGMENT = Pattern.compile("(\\d{20})\\.log");
    private static final SegmentFiles FILES = SegmentFiles.direct();

    /**
     * Sets the records aside for the reversal of a link, durably, unless an interrupted attempt has done that.
     *
     * @param generation the generation of the truncation
     */
    void setAside(SetAsideStore store, PartitionReplica replica, long generation) throws IOException {
        UUID id = replica.partitionId();
        if (store.list().stream()
                .anyMatch(kept -> kept.reason() == Reason.REVERSED
                        && kept.partitionId().equals(id)
                        && kept.generation() == generation)) {
            // That attempt may have ended between the rename and its sync.
            FILES.syncDirectory(requireNonNull(root.getParent()));
            return;
        }
        save(store, replica, generation, Optional.empty(), Reason.REVERSED);
    }

    /** Sets aside the records of a running follower that its leader lacks, durably. */
    static void keepCommitted(
            LogDirectories directories, PartitionReplica replica, ReplicaLog log, long offset, boolean isReset) {
        LOG.error("{}: the leader lacks committed records from offset {} on; setting them aside", replica, offset);
        try {
            TruncatedRecords records =
                    new TruncatedRecords(directories.home(replica.partitionId()).root(), log, offset, isReset);
            log.exclusively(() -> {
                if (offset < log.segments().logEndOffset()) {
                    records.save(directories.setAside(), replica, 0, Optional.empty(), Reason.DIVERGED);
                }
                return true;
            });
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /**
     * Sets the records aside, durably, if the uploads that end at {@code toOffset} overwrite any; returns whether they do. The
     * last such record identifies an earlier attempt, since a repair appends only markers and empty batches.
     */
    boolean keepOverwritten(SetAsideStore store, PartitionReplica replica, long toOffset) throws IOException {
        AtomicReference<EpochEnd> last = new AtomicReference<>();
        log.segments().scan(offset, toOffset, (batch, _) -> {
            if (batch.recordCount() > 0 && !batch.isControl()) {
                last.set(new EpochEnd(batch.partitionLeaderEpoch(), batch.nextOffset()));
            }
        });
        Optional<EpochEnd> end = Optional.ofNullable(last.get());
        if (store.list().stream()
                .anyMatch(kept -> kept.reason() == Reason.OVERWRITTEN
                        && kept.partitionId().equals(replica.partitionId())
                        && kept.committed().equals(end))) {
            FILES.syncDirectory(requireNonNull(root.getParent()));
        } else if (end.isPresent()) {
            LOG.error(
                    "{}: the remote storage has other records from offset {} on; setting these aside", replica, offset);
            save(store, replica, 0, end, Reason.OVERWRITTEN);
        }
        return end.isPresent();
    }

    private void save(
            SetAsideStore store, PartitionReplica replica, long generation, Optional<EpochEnd> end, Reason reason)
            throws IOException {
        Path draft = SetAsideStore.draftOf(root);
        try {
            Utils.delete(draft.toFile());
            writeLog(Files.createDirectories(draft.resolve(LocalReplica.LOG_DIRECTORY)));
            new PartitionProperties(replica.topic(), replica.partition()).write(draft);
            syncAll(draft);
            store.add(draft, replica.partitionId(), generation, end, reason);
        } finally {
            Utils.delete(draft.toFile());
        }
    }

    private void writeLog(Path target) throws IOException {
        for (Path file : FILES.list(root.resolve(LocalReplica.LOG_DIRECTORY))) {
            String name = file.getFileName().toString();
            Matcher segment = SEGMENT.matcher(name);
            if (segment.matches()) {
                writeSegment(file, Long.parseLong(segment.group(1)), target);
            } else if (name.equals(AbortedTransactions.NAME)) {
                Files.copy(file, target.resolve(name));
            }
        }
        StartOffsetFile.read(FILES, target).raiseTo(Math.max(offset, log.startOffset()));
    }

    private void writeSegment(Path file, long baseOffset, Path target) throws IOException {
        if (isReset || baseOffset > offset) {
            link(file, target.resolve(file.getFileName()));
            return;
        }
        try (BatchRegion rest = log.segments().region(offset, Long.MAX_VALUE, Integer.MAX_VALUE)) {
            if (rest.path().equals(file)) {
                Files.copy(rest.open(), target.resolve(String.format(Locale.ROOT, "%020d.log", offset)));
            }
        }
    }

    private static void link(Path file, Path link) throws IOException {
        try {
            Files.createLink(link, file);
        } catch (FileSystemException | UnsupportedOperationException e) {
            // Some file systems have no hard links.
            Files.copy(file, link);
        }
    }

    private static void syncAll(Path directory) throws IOException {
        for (Path entry : FILES.list(directory)) {
            if (Files.isDirectory(entry)) {
                syncAll(entry);
            } else {
                try (FileChannel file = FILES.open(entry)) {
                    file.force(true);
                }
            }
        }
        FILES.syncDirectory(directory);
    }
}
