package io.barnabas.log.directory;

import io.barnabas.log.directory.LogDirectories.FirstState;
import io.barnabas.log.directory.ReplicaPlaces.Place;
import io.barnabas.log.directory.ReplicaStates.Item;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Creates replicas in the log directories. */
public final class ReplicaCreation {

    private final LogDirectories directories;
    private final ReplicaPlaces places;
    private final DirectoryChooser chooser;

    ReplicaCreation(LogDirectories directories, ReplicaPlaces places, DirectoryChooser chooser) {
        this.directories = directories;
        this.places = places;
        this.chooser = chooser;
    }

    /**
     * Creates a replica without files, in a log directory that is chosen here: stores its state, and then its place. The files
     * are created by its first write, see {@link LogDirectories#home}.
     *
     * @param blocking runs what may wait for a disk, after a failure
     * @return completes when the replica is durable, on a thread that must not be kept waiting
     * @throws IOException when no log directory can take the replica
     */
    public CompletableFuture<Void> register(
            UUID partitionId, PartitionProperties name, long incarnation, FirstState first, Executor blocking)
            throws IOException {
        LogDirectory chosen = chooser.reserve(partitionId, directories.online());
        Place place = new Place(chosen.id(), name.topic(), name.partition(), incarnation);
        Map<Item, byte[]> items =
                Map.of(Item.STATE, first.state(), Item.RECOVERY_POINT, first.recoveryPoint(), Item.NAME, name.encode());
        return chosen.states()
                .map(states -> states.store(partitionId, items))
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException(LogDirectories.reason(chosen))))
                .exceptionallyComposeAsync(
                        failure -> {
                            directories.check(chosen);
                            return CompletableFuture.failedFuture(failure);
                        },
                        blocking)
                .thenCompose(stored -> places.put(partitionId, place)
                        .exceptionallyComposeAsync(
                                failure -> CompletableFuture.failedFuture(directories.cannotRecord(failure)), blocking))
                .whenComplete((done, failure) -> chooser.release(partitionId, chosen));
    }
}
