package io.barnabas.log.replication;

import io.barnabas.log.ComparableReplica;
import io.barnabas.log.DynamicHostConfig;
import io.barnabas.log.LogRemains;
import io.barnabas.log.NetworkCondition;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.ReplicaBacklog;
import io.barnabas.log.ScrubConfig;
import io.barnabas.log.StoppedReplica;
import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.directory.ReplicaMoveStatus;
import io.barnabas.log.directory.SetAsideStore;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.replication.rules.LedPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs the partition replicas of one node. */
public interface PartitionHost extends AutoCloseable {

    /** The node's replica of a partition; empty when it has none. */
    Optional<PartitionReplica> replica(UUID partitionId);

    /** All replicas of this node. */
    Collection<PartitionReplica> replicas();

    /** The incarnations of this node's replicas by partition, including replicas on an offline disk. */
    Map<UUID, Long> incarnations();

    /**
     * Runs a replica as the metadata wants it: creates it, or passes changed settings to one that runs. Idempotent. Many
     * replicas may be added at the same time, each by one caller at a time.
     */
    CompletableFuture<PartitionReplica> add(PartitionSpec spec);

    /** Puts changed settings of the node in force. */
    void configure(DynamicHostConfig changed);

    /** Stops a replica and {@linkplain #setAside sets its files aside}. */
    CompletableFuture<Void> remove(UUID partitionId);

    /**
     * As {@link #remove}, for a partition whose topic is gone: its leader first uploads the rest of a tiered log.
     *
     * @param isDeleted whether the topic is known to have been deleted; then the files are erased
     */
    default CompletableFuture<Void> removeWithTopic(UUID partitionId, boolean isDeleted) {
        return remove(partitionId);
    }

    /** As {@link #removeWithTopic}, but the replica is only stopped. It stays as it is until it is added again or removed. */
    default CompletableFuture<Void> keep(UUID partitionId) {
        return remove(partitionId);
    }

    /** The replicas that were {@linkplain #keep kept} since this node's start, by partition. A start opens them again. */
    default Map<UUID, StoppedReplica> kept() {
        return Map.of();
    }

    /** Whether a kept replica is intact, and its files are still there. Reads its disk. */
    default boolean isIntact(UUID partitionId) {
        return false;
    }

    /**
     * Has a failed replica fetched anew from its peers, as soon as the metadata gives it another incarnation.
     *
     * @return completes when that is agreed; exceptionally with an {@link java.io.IOException} that says why, when the
     *     replica has not failed or the other replicas cannot go on without it
     */
    CompletableFuture<Void> repair(UUID partitionId);

    /**
     * Stops all replicas in a log directory until they are repaired or recovered, because they may lack acknowledged records. That is
     * durable on return.
     */
    void stopReplicasIn(Path directory, String reason) throws IOException;

    /** Reads the log of a failed replica to find out what is left of it; empty when it has not failed or cannot be read. */
    default CompletableFuture<Optional<LogRemains>> remains(UUID partitionId) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** Returns this node's replica of a partition, for a comparison with the others. */
    default ComparableReplica comparable(UUID partitionId) throws IOException {
        throw new IOException("its node has not created it yet");
    }

    /** The settings of the scrubber. */
    default ScrubConfig scrubConfig() {
        return ScrubConfig.OFF;
    }

    /** The files that this node keeps of replicas that no longer run. */
    SetAsideStore setAside();

    /** The node's log directories, in the order of {@code log.dirs}. */
    List<LogDirectoryStatus> directories();

    /** Whether the disk of a log directory hangs, or has held up writes for seconds of late. */
    default boolean isSlow(Path directory) {
        return false;
    }

    /** The log directories in which a write or a sync has not returned for ten seconds. Never blocks. */
    default List<Path> hungDirectories() {
        return List.of();
    }

    /** Whether a path is in one of the {@link #hungDirectories}. */
    default boolean isHung(Path path) {
        return hungDirectories().stream().anyMatch(path::startsWith);
    }

    /** Whether a replica takes no part in its partition, because its disk has stalled and the others can continue. */
    default boolean isSuspended(UUID partitionId) {
        return false;
    }

    /**
     * The log directory that holds a replica, online or not; empty when this node has no replica of the partition, or when
     * the directory is no longer among {@code log.dirs}.
     */
    Optional<Path> directoryOf(UUID partitionId);

    /**
     * Moves a replica to another log directory of this node. The replica goes on serving until most of it is copied, stops
     * for the rest, and starts again from the copy; nothing is moved when it is in that directory already. A failed replica
     * is repaired instead, and fetched into that directory.
     *
     * @return completes when the move is done; at once exceptionally when it cannot begin, since the directory is not in
     *     {@code log.dirs}, is offline or has no room, the replica is not here, or another move of it goes on
     */
    CompletableFuture<Void> place(UUID partitionId, Path directory);

    /** Names the log directory for a replica that this node does not have yet. A restart of the node forgets it. */
    void prefer(UUID partitionId, Path directory);

    /** Replicas that are being copied to other directories. */
    List<ReplicaMoveStatus> moves();

    /** Returns what the learners on running nodes lack of the partitions that this node leads. Never blocks. */
    default List<ReplicaBacklog> backlogs() {
        return List.of();
    }

    /** Bytes in the log directories that are downloaded from the remote storage for consumers. */
    long cachedRemoteBytes();

    /** The compaction on the disks or that in the remote storage, whichever is further behind. */
    CompactionBacklog compactionBacklog();

    /** The latencies and counters of all replicas. */
    LogMetrics metrics();

    /** A partition as its leader sees it; empty unless this node leads it and serves clients. Never blocks. */
    Optional<LedPartition> led(UUID partitionId);

    /**
     * Returns the partitions whose replica has failed or stalled, has seen another leader, or has handled an event as the leader since
     * the last call. Idle partitions are not among them. For one caller only.
     */
    List<UUID> takeChanged();

    /** Whether the replicas of this node hear the heartbeats of a node. A change of this is not in {@link #takeChanged}. */
    boolean isAlive(int node);

    /** Passes on the current condition of the network. For one caller only. */
    default void setNetwork(NetworkCondition condition) {}

    /**
     * Transfers leadership to a replica on another node, which must have nearly all of the log; completes when this node
     * does not lead any more.
     */
    CompletableFuture<Void> handOver(UUID partitionId, int node);

    /** As {@link #handOver}, to a replica that lags. The partition takes no records for as long as that replica is catching up. */
    default CompletableFuture<Void> yieldTo(UUID partitionId, int node) {
        return handOver(partitionId, node);
    }

    /** Calls {@code listener} whenever a replica of this node begins to serve as leader; must not block. */
    void onElected(Consumer<PartitionReplica> listener);

    /**
     * Transfers the leadership of every partition led here to another replica, for a graceful stop. Completes when all were
     * tried.
     */
    CompletableFuture<Void> resignLeaderships();

    @Override
    void close();
}
