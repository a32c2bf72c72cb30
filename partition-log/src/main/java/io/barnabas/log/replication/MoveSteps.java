package io.barnabas.log.replication;

import io.barnabas.log.PartitionSpec;
import io.barnabas.log.directory.ReplicaMoves;
import io.barnabas.log.segment.FilePrefix;
import io.barnabas.log.segment.SegmentLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops and starts replicas for their moves. A stopped replica is replaced by one that does not run, so that it is not
 * started meanwhile.
 */
final class MoveSteps implements ReplicaMoves.Replicas {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaHost.class);

    private final ReplicaEnvironment environment;
    private final ReplicaOpener opener;
    private final Map<UUID, LocalReplica> replicas;
    private final Map<UUID, PartitionSpec> specs;

    MoveSteps(
            ReplicaEnvironment environment,
            ReplicaOpener opener,
            Map<UUID, LocalReplica> replicas,
            Map<UUID, PartitionSpec> specs) {
        this.environment = environment;
        this.opener = opener;
        this.replicas = replicas;
        this.specs = specs;
    }

    @Override
    public void writeBuffered(UUID id) throws IOException {
        Optional<SegmentLog> log = Optional.ofNullable(replicas.get(id)).flatMap(LocalReplica::segments);
        if (log.isPresent()) {
            log.get().writeBuffered();
        }
    }

    @Override
    public List<FilePrefix> roll(UUID id) {
        LocalReplica replica = replicas.get(id);
        ReplicaLog log = replica == null ? null : replica.servedLog();
        if (log == null) {
            return List.of();
        }
        // Appends go on during this sync, which leaves little for those of the roll and the stop.
        log.sync();
        try {
            return log.exclusively(() -> {
                        try {
                            log.segments().roll();
                        } catch (IOException e) {
                            LOG.warn("{}: cannot begin a new segment for its move: {}", replica, e.getMessage());
                        }
                        return List.of(
                                log.segments().newestPrefix(), log.aborted().prefix());
                    })
                    .orElse(List.of());
        } catch (IOException e) {
            LOG.warn("{}: cannot be synced for its move: {}", replica, e.getMessage());
            return List.of();
        }
    }

    @Override
    public CompletableFuture<Void> stop(UUID id) {
        return ReplicaHost.resign(replicas.get(id))
                .thenCompose(resigned -> ReplicaLifecycle.stop(replicas.get(id)))
                .thenRun(() -> {
                    replicas.put(id, opener.newReplica(id));
                    if (environment.disks().keeps(id)) {
                        // After a crash, the journal of this directory would not be replayed in another one.
                        throw new CompletionException(new IOException("its last records cannot be written"));
                    }
                });
    }

    @Override
    public CompletableFuture<Void> start(UUID id) {
        if (environment.directories().of(id).isEmpty()) {
            // The replica was removed.
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.runAsync(
                () -> {
                    LocalReplica replica = opener.openFromDisk(id);
                    Optional.ofNullable(specs.get(id)).ifPresent(replica::configure);
                },
                environment.blocking().of(id));
    }
}
