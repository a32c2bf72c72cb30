package io.barnabas.log.directory;

import io.barnabas.log.journal.JournaledWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Sets aside or erases the files of replicas that have left a log directory. */
public final class ReplicaDisposal {

    private final LogDirectories directories;
    private final ReplicaPlaces places;
    private final SetAsideStore setAside;
    private final Map<UUID, String> lost;

    ReplicaDisposal(LogDirectories directories, ReplicaPlaces places, SetAsideStore setAside, Map<UUID, String> lost) {
        this.directories = directories;
        this.places = places;
        this.setAside = setAside;
        this.lost = lost;
    }

    /**
     * Forgets a replica, and sets its files aside.
     *
     * @param journaled its batches that may be in the journal only
     */
    public void retire(UUID partitionId, List<JournaledWrite> journaled) throws IOException {
        Optional<LogDirectory> home = directories.of(partitionId).filter(LogDirectory::isOnline);
        if (home.isPresent()) {
            Path root = home.get().replica(partitionId);
            RetiredReplicas.saveJournaled(root, journaled);
            new RetiredReplicas(home.get(), setAside).setAside(partitionId, root, directories.nameOf(partitionId));
        }
        forget(partitionId);
    }

    /** Sets aside the stray files of all replicas that are not lost; after the journals have added their batches. */
    public void setAsideStrays() {
        for (LogDirectory directory : directories.online()) {
            try {
                for (UUID partitionId : PlaceScan.straysIn(directory)) {
                    if (!lost.containsKey(partitionId)) {
                        setAsideStray(directory, partitionId);
                    }
                }
            } catch (IOException e) {
                directories.takeOffline(directory, e.toString());
            }
        }
    }

    void setAsideStrays(UUID partitionId) throws IOException {
        for (LogDirectory directory : directories.online()) {
            // The next start finds the files on a disk that hangs now.
            if (!directory.isHung()) {
                setAsideStray(directory, partitionId);
            }
        }
    }

    private void setAsideStray(LogDirectory directory, UUID partitionId) throws IOException {
        Path stray = PlaceScan.beside(directory.replica(partitionId), PlaceScan.STRAY);
        if (Files.exists(stray)) {
            new RetiredReplicas(directory, setAside).setAside(partitionId, stray, directories.nameOf(partitionId));
            if (!directories.of(partitionId).equals(Optional.of(directory))) {
                directory.removeEntriesOf(partitionId);
            }
        }
    }

    /** Forgets a replica and erases its files, index entries and stored state. Only for a topic that was deleted. */
    public void forget(UUID partitionId) throws IOException {
        setAsideStrays(partitionId);
        Optional<LogDirectory> home = directories.of(partitionId);
        directories.record(places.remove(partitionId));
        lost.remove(partitionId);
        if (home.isEmpty() || !home.get().isOnline()) {
            return;
        }
        PlaceScan.delete(home.get().replica(partitionId));
        home.get().removeEntriesOf(partitionId);
    }
}
