package io.barnabas.log.inspect;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.log.directory.StoredReplicas;
import io.barnabas.log.journal.JournalMark;
import io.barnabas.log.journal.JournalScan;
import io.barnabas.log.journal.LogIdentity;
import io.barnabas.log.proto.DurableLog;
import io.barnabas.log.proto.StoredReplica;
import io.barnabas.log.segment.DiskFault;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The recovery points and the journal of a log directory, read once for all its replicas. Changes no file. */
final class DirectoryState implements Closeable {

    private final Map<UUID, DurableState> logs = new TreeMap<>();
    private final List<Finding> damage = new ArrayList<>();
    private Optional<String> unread = Optional.empty();
    private @Nullable JournalScan scan;

    private DirectoryState() {}

    /** @param directory the log directory; empty when the inspected files are not in one */
    static DirectoryState read(Optional<Path> directory) throws IOException {
        DirectoryState state = new DirectoryState();
        if (directory.isEmpty()) {
            state.unread = Optional.of("these files are not in a node's log directory");
        } else if (ReplicaPaths.isInUse(directory.get())) {
            state.unread = Optional.of("a running node has them open");
        } else {
            state.readStates(directory.get());
        }
        return state;
    }

    /** Returns the state for a log that was set aside, which has nothing outside of its directory. */
    static DirectoryState none() {
        return new DirectoryState();
    }

    private void readStates(Path directory) {
        Path states = StoredReplicas.directoryIn(directory);
        if (!Files.isDirectory(states)) {
            unread = Optional.of(states + " is missing");
            if (Files.isDirectory(StoredReplicas.journalIn(directory))) {
                damage.add(Finding.damage(
                        states, "the directory is missing; no replica here can start until it is repaired"));
            }
            return;
        }
        try {
            StoredReplicas stored = StoredReplicas.read(directory);
            if (stored.journalMark().isPresent()) {
                readJournal(
                        StoredReplicas.journalIn(directory),
                        stored.journalMark().get());
            }
            stored.replicas().forEach((id, replica) -> add(states, id, replica));
        } catch (IOException e) {
            unread = Optional.of(states + " cannot be read");
            damage.add(Finding.damage(states, DiskFault.reasonOf(e)));
        }
    }

    private void readJournal(Path journal, byte[] mark) {
        try {
            scan = JournalScan.read(ReadOnlyFiles.INSTANCE, journal, JournalMark.decode(mark));
            scan.damage()
                    .ifPresent(reason -> damage.add(Finding.damage(
                            journal,
                            "the journal is damaged: " + reason + ". Any replica in this log directory may be missing"
                                    + " acknowledged records; the next start stops all of them"
                                    + " until they are repaired")));
        } catch (IOException e) {
            damage.add(Finding.damage(journal, DiskFault.reasonOf(e)));
        }
    }

    private void add(Path states, UUID id, StoredReplicas.Replica replica) {
        try {
            DurableLog point = DurableLog.parseFrom(replica.recoveryPoint().orElse(new byte[0]));
            LogIdentity log = new LogIdentity(
                    id, StoredReplica.parseFrom(replica.state()).getIncarnation(), point.getTruncations());
            if (!replica.isLeftOver()) {
                logs.put(
                        id,
                        new DurableState(point, scan == null ? List.of() : scan.writesOf(log), replica.isUnwritten()));
            }
        } catch (InvalidProtocolBufferException e) {
            damage.add(Finding.damage(states, "the state of replica " + id + " cannot be read: " + e.getMessage()));
        }
    }

    /** Why the journal and the recovery points were not read; empty when they were. */
    Optional<String> unread() {
        return unread;
    }

    /** The damage to the journal and to the stored states. */
    List<Finding> damage() {
        return damage;
    }

    /** The replicas of which there is something to check even if they have no files. */
    List<UUID> expected() {
        return logs.entrySet().stream()
                .filter(log -> !log.getValue().mayLackDirectory()
                        || !log.getValue().journaled().isEmpty()
                        || !log.getValue().point().getLoss().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    DurableState of(ReplicaPaths replica) {
        return replica.partitionId().map(logs::get).orElse(DurableState.UNKNOWN);
    }

    @Override
    public void close() throws IOException {
        if (scan != null) {
            scan.close();
        }
    }
}
