package io.barnabas.log.replication;

import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.index.IndexConfig;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Sets aside all replicas of a stopped node, which is about to join another history of its cluster. */
public final class ReplicaRetirement {

    private ReplicaRetirement() {}

    /**
     * Sets the replicas aside with their batches from the journals, until an operator deletes them. After a failure, this
     * must be repeated before the node starts.
     *
     * @param places the record of places
     * @param warnings is told of records that may be missing
     * @return all logs that the node has set aside, now or earlier
     */
    public static List<SetAsideLog> retireAll(
            List<LogDirectoryConfig> configs, Path places, SegmentFiles files, Consumer<String> warnings)
            throws IOException {
        try (LogDirectories directories =
                LogDirectories.open(configs, places, IndexConfig.DEFAULT, files, (_, _, _) -> {})) {
            requireOnline(directories);
            retireAll(directories, files, warnings);
            requireOnline(directories);
            // Every other reason is judged by epochs and generations, and those of two histories can be equal.
            for (SetAsideLog log : directories.setAside().list()) {
                directories.setAside().setReason(log.id(), SetAsideLog.Reason.RECOVERED);
            }
            return directories.setAside().list();
        } catch (CompletionException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static void retireAll(LogDirectories directories, SegmentFiles files, Consumer<String> warnings)
            throws IOException {
        Map<LogDirectory, JournalRecovery> journals = new HashMap<>();
        try {
            for (LogDirectory directory : directories.online()) {
                JournalRecovery.of(directory, directories, files)
                        .ifPresent(journal -> journals.put(directory, journal));
            }
            Set<UUID> replicas = new HashSet<>(directories.present());
            replicas.addAll(directories.lost().keySet());
            for (UUID id : replicas) {
                Optional<JournalRecovery> journal = directories.of(id).map(journals::get);
                directories
                        .disposal()
                        .retire(id, journal.isPresent() ? journal.get().unreplayedWritesOf(id) : List.of());
            }
            directories.disposal().setAsideStrays();
            for (Map.Entry<LogDirectory, JournalRecovery> journal : journals.entrySet()) {
                journal.getValue()
                        .damage()
                        .ifPresent(damage -> warnings.accept("the set-aside logs in " + journal.getKey()
                                + " may lack their newest records, because the journal is damaged: " + damage));
                if (!journal.getValue().release()) {
                    throw new IOException("cannot release the journal of " + journal.getKey());
                }
            }
        } finally {
            journals.values().forEach(JournalRecovery::close);
        }
    }

    private static void requireOnline(LogDirectories directories) throws IOException {
        for (LogDirectoryStatus directory : directories.status()) {
            if (directory.offline().isPresent()) {
                throw new IOException("log directory " + directory.path() + " is offline: "
                        + directory.offline().get());
            }
        }
    }
}
