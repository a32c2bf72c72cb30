package io.barnabas.log.replication;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.StoppedReplica;
import io.barnabas.log.directory.ReplicaMoves;
import io.barnabas.log.replication.rules.ReplicaId;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates, reopens and removes the replicas of a node, one step at a time for each replica. */
final class ReplicaLifecycle {

    /** The last step of each replica that runs or waits. */
    private final Map<UUID, CompletableFuture<Void>> turns = new ConcurrentHashMap<>();

    private final Map<UUID, StoppedReplica> kept = new ConcurrentHashMap<>();

    private final ReplicaEnvironment environment;
    private final ReplicaOpener opener;
    private final ReplicaMoves moves;
    private final Map<UUID, LocalReplica> replicas;
    private final Map<UUID, PartitionSpec> specs;
    private final ChangedReplicas forUpkeep;

    ReplicaLifecycle(
            ReplicaEnvironment environment,
            ReplicaOpener opener,
            ReplicaMoves moves,
            Map<UUID, LocalReplica> replicas,
            Map<UUID, PartitionSpec> specs,
            ChangedReplicas forUpkeep) {
        this.environment = environment;
        this.opener = opener;
        this.moves = moves;
        this.replicas = replicas;
        this.specs = specs;
        this.forUpkeep = forUpkeep;
    }

    /** Creates a replica, or gives it a new specification. */
    CompletableFuture<PartitionReplica> add(PartitionSpec spec, ReplicaId self) {
        return runInOrder(spec.partitionId(), () -> createOrConfigure(spec, self));
    }

    /** The partitions with a step that runs or waits. */
    Stream<UUID> changing() {
        return turns.keySet().stream();
    }

    /**
     * Runs a step when all earlier ones for the same replica are done. A caller to whom a step takes too long asks again: if
     * two steps created the same replica, the second would forget the votes and acknowledgements of the first.
     */
    private <T> CompletableFuture<T> runInOrder(UUID id, Supplier<CompletableFuture<T>> step) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<Void> before = turns.put(id, turn);
        return (before == null ? CompletableFuture.<Void>completedFuture(null) : before)
                .thenCompose(free -> step.get())
                .whenComplete((done, error) -> {
                    turns.remove(id, turn);
                    turn.complete(null);
                })
                // A caller's timeout would otherwise complete the stage above, and the turn would never end.
                .copy();
    }

    private CompletableFuture<PartitionReplica> createOrConfigure(PartitionSpec spec, ReplicaId self) {
        UUID id = spec.partitionId();
        LocalReplica present = replicas.get(id);
        try {
            if (present == null && kept.containsKey(id) && livesHere(self, id)) {
                return CompletableFuture.supplyAsync(
                        () -> resume(spec), environment.blocking().of(id));
            }
            if (present != null && livesHere(self, id)) {
                if (present.failure().isEmpty() && opener.isTruncationDue(spec)) {
                    return truncate(spec);
                }
                present.configure(spec);
                forUpkeep.flag(id).set();
                return CompletableFuture.completedFuture(present);
            }
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        boolean isDiskWell = environment
                .directories()
                .of(id)
                .filter(home -> home.offline().isEmpty())
                .isPresent();
        boolean isLeft = present != null && isDiskWell && ReplicaSalvage.isDue(spec, self);
        CompletableFuture<Void> settled = moves.cancel(id);
        return isLeft
                ? settled.thenCompose(done -> stop(replicas.get(id)))
                        .thenApplyAsync(
                                stopped -> opener.salvage(spec, self),
                                environment.blocking().of(id))
                : settled.thenCompose(done -> discard(id, false)).thenCompose(gone -> opener.create(spec, self));
    }

    private PartitionReplica resume(PartitionSpec spec) {
        UUID id = spec.partitionId();
        Objects.requireNonNull(kept.remove(id))
                .failure()
                .ifPresentOrElse(reason -> opener.standIn(id, reason), () -> opener.openFromDisk(id));
        LocalReplica replica = Objects.requireNonNull(replicas.get(id));
        replica.configure(spec);
        return replica;
    }

    /** Stops a replica, and leaves its files and its state as a shutdown of the node does. */
    CompletableFuture<Void> keep(UUID id) {
        specs.remove(id);
        return runInOrder(
                id,
                () -> moves.cancel(id).thenCompose(settled -> {
                    LocalReplica replica = replicas.get(id);
                    if (replica == null) {
                        return CompletableFuture.<Void>completedFuture(null);
                    }
                    return replica.stop()
                            .thenRunAsync(
                                    () -> {
                                        Optional<String> failure = replica.failure()
                                                .or(() -> Optional.of("its files could not be closed")
                                                        .filter(_ -> !replica.hasIntactFiles()));
                                        kept.put(
                                                id,
                                                new StoppedReplica(
                                                        id,
                                                        incarnationOf(id),
                                                        environment
                                                                .directories()
                                                                .sizeOf(id),
                                                        failure));
                                        replicas.remove(id);
                                    },
                                    environment.blocking().of(id));
                }));
    }

    Map<UUID, StoppedReplica> kept() {
        return Collections.unmodifiableMap(kept);
    }

    /** Stops a replica and opens it again, which carries out the truncation. */
    private CompletableFuture<PartitionReplica> truncate(PartitionSpec spec) {
        UUID id = spec.partitionId();
        return moves.cancel(id)
                .thenCompose(settled -> stop(replicas.get(id)))
                .thenApplyAsync(
                        stopped -> {
                            LocalReplica replica = opener.openFromDisk(id);
                            // The replica may have taken the generation of a newer specification.
                            replica.configure(specs.getOrDefault(id, spec));
                            return replica;
                        },
                        environment.blocking().of(id));
    }

    /** Whether the replica with this id is, or was, on this node's disks. */
    private boolean livesHere(ReplicaId self, UUID id) throws IOException {
        if (environment.directories().incarnationOf(id).isPresent() && incarnationOf(id) < 0) {
            // Nothing on the disks says which replica it was: it must not go on under any id that it may have had.
            environment.directories().identify(id, self.incarnation());
        }
        return incarnationOf(id) == self.incarnation();
    }

    /** The incarnation of this node's replica of a partition; negative when it is not known. */
    long incarnationOf(UUID id) {
        return environment.directories().incarnationOf(id).orElse(-1);
    }

    /** Opens a replica again that has stopped for lack of space, unless it was removed or replaced since. */
    CompletableFuture<Void> reopen(LocalReplica failed) {
        UUID id = failed.partitionId();
        return runInOrder(
                id,
                () -> moves.cancel(id)
                        .thenCompose(settled -> failed.equals(replicas.get(id))
                                ? failed.stop()
                                        .thenRunAsync(
                                                () -> opener.reopen(failed),
                                                environment.blocking().of(id))
                                : CompletableFuture.<Void>completedFuture(null)));
    }

    /** Stops a replica, and notes for good that it may lack acknowledged records, so that it fails whenever it is opened. */
    CompletableFuture<Void> lose(UUID id, String reason) {
        Executor blocking = environment.blocking().of(id);
        return runInOrder(
                id,
                () -> stop(replicas.get(id))
                        .thenComposeAsync(_ -> RecoveryPoint.lose(environment.directories(), id, reason), blocking)
                        .thenRunAsync(
                                () -> {
                                    kept.remove(id);
                                    opener.openFromDisk(id);
                                },
                                blocking));
    }

    CompletableFuture<Void> remove(UUID id, boolean erases) {
        specs.remove(id);
        return runInOrder(id, () -> moves.cancel(id).thenCompose(settled -> discard(id, erases)));
    }

    /** Stops a replica for good, and erases its files or sets them aside. */
    private CompletableFuture<Void> discard(UUID id, boolean erases) {
        if (!replicas.containsKey(id)
                && environment.directories().incarnationOf(id).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Optional.ofNullable(replicas.get(id)).map(LocalReplica::servedLog).ifPresent(ReplicaLog::omitShutdownFiles);
        return stop(replicas.get(id))
                .thenRunAsync(
                        () -> {
                            try {
                                if (erases) {
                                    environment.directories().disposal().forget(id);
                                } else {
                                    environment
                                            .directories()
                                            .disposal()
                                            .retire(id, environment.disks().unreplayed(id));
                                }
                                replicas.remove(id);
                                kept.remove(id);
                                environment.disks().removed(id);
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        environment.blocking().of(id));
    }

    /** Lets creations and removals finish while the directories are open. */
    void awaitTurns(long timeoutMs) {
        CompletableFuture.allOf(turns.values().toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS)
                .join();
    }

    static CompletableFuture<Void> stop(@Nullable LocalReplica replica) {
        return replica == null ? CompletableFuture.completedFuture(null) : replica.stop();
    }
}
