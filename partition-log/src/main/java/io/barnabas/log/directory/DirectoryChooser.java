package io.barnabas.log.directory;

import io.barnabas.log.rules.DirectoryChoice;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Chooses the log directories of new replicas. Those that are being created count already. */
final class DirectoryChooser {

    private final ReplicaPlaces places;
    private final Map<UUID, LogDirectory> preferred = new ConcurrentHashMap<>();
    private final Map<LogDirectory, Integer> reserved = new ConcurrentHashMap<>();

    private final Map<UUID, LogDirectory> creating = new ConcurrentHashMap<>();

    DirectoryChooser(ReplicaPlaces places) {
        this.places = places;
    }

    /** Sets the log directory in which a replica is created the next time. */
    void prefer(UUID partitionId, LogDirectory target) {
        preferred.put(partitionId, target);
    }

    /** Chooses a log directory, in which the replica counts until {@link #release}. */
    synchronized LogDirectory reserve(UUID partitionId, List<LogDirectory> online) throws IOException {
        LogDirectory wanted = preferred.remove(partitionId);
        LogDirectory chosen = wanted != null && wanted.isOnline() ? wanted : choose(online);
        reserved.merge(chosen, 1, Integer::sum);
        creating.put(partitionId, chosen);
        return chosen;
    }

    /** Ends a reservation: the replica's place is recorded, or its creation has failed. */
    void release(UUID partitionId, LogDirectory chosen) {
        creating.remove(partitionId);
        reserved.merge(chosen, -1, Integer::sum);
    }

    Optional<LogDirectory> reservedFor(UUID partitionId) {
        return Optional.ofNullable(creating.get(partitionId));
    }

    private LogDirectory choose(List<LogDirectory> online) throws IOException {
        if (online.size() == 1) {
            return online.getFirst();
        }
        List<LogDirectory> usable = online.stream()
                .filter(directory ->
                        directory.isResponsive() && directory.space().roomBytes() > 0)
                .toList();
        List<DirectoryChoice.Candidate> candidates = (usable.isEmpty() ? online : usable)
                .stream()
                        .map(directory -> new DirectoryChoice.Candidate(
                                directory.id(),
                                reserved.getOrDefault(directory, 0) + places.count(directory.id()),
                                directory.space().roomBytes()))
                        .toList();
        return DirectoryChoice.choose(candidates)
                .flatMap(id -> online.stream()
                        .filter(directory -> directory.id().equals(id))
                        .findFirst())
                .orElseThrow(() -> new IOException("no log directory is online"));
    }
}
