package io.barnabas.net.broker.connection.testing;

import io.barnabas.log.DynamicHostConfig;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.directory.ReplicaMoveStatus;
import io.barnabas.log.directory.SetAsideStore;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.replication.rules.LedPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Fake replicas by partition id, all led by this node. */
public class FakeHost implements PartitionHost {

    private final SetAsideStore setAside = new SetAsideStore();

    private final LogMetrics metrics = new LogMetrics();
    private final int nodeId;
    private final Path directory;
    private final List<ReplicaMoveStatus> moves = new CopyOnWriteArrayList<>();
    private final Map<UUID, FakeReplica> replicas = new ConcurrentHashMap<>();

    private final Map<UUID, Path> preferred = new ConcurrentHashMap<>();

    private volatile boolean keepsReplicas;

    public FakeHost(int nodeId, Path directory) {
        this.nodeId = nodeId;
        this.directory = directory;
    }

    @Override
    public Optional<PartitionReplica> replica(UUID groupId) {
        return Optional.ofNullable(replicas.get(groupId));
    }

    @Override
    public Map<UUID, Long> incarnations() {
        return Map.of();
    }

    @Override
    public Collection<PartitionReplica> replicas() {
        return List.copyOf(replicas.values());
    }

    /** The fakes themselves. */
    public Collection<FakeReplica> fakes() {
        return List.copyOf(replicas.values());
    }

    @Override
    public CompletableFuture<PartitionReplica> add(PartitionSpec spec) {
        FakeReplica replica = replicas.computeIfAbsent(
                spec.partitionId(), id -> new FakeReplica(id, spec.topic(), spec.partition(), nodeId, directory));
        replica.configure(spec.config());
        return CompletableFuture.completedFuture(replica);
    }

    /** Removes no replicas from now on, like a node that has not acted on the metadata yet. */
    public void keepReplicas() {
        keepsReplicas = true;
    }

    @Override
    public CompletableFuture<Void> remove(UUID groupId) {
        if (!keepsReplicas) {
            Optional.ofNullable(replicas.remove(groupId)).ifPresent(FakeReplica::close);
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> repair(UUID groupId) {
        return CompletableFuture.failedFuture(new IOException("a fake is always well"));
    }

    @Override
    public void prefer(UUID partitionId, Path wanted) {
        preferred.put(partitionId, wanted);
    }

    public Map<UUID, Path> preferred() {
        return preferred;
    }

    @Override
    public CompletableFuture<Void> place(UUID groupId, Path wanted) {
        return wanted.equals(directory)
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new IOException("there is one directory"));
    }

    @Override
    public List<ReplicaMoveStatus> moves() {
        return List.copyOf(moves);
    }

    @Override
    public LogMetrics metrics() {
        return metrics;
    }

    @Override
    public CompactionBacklog compactionBacklog() {
        return CompactionBacklog.NONE;
    }

    @Override
    public long cachedRemoteBytes() {
        return 0;
    }

    /** Shows a replica as one that is being moved. */
    public void moving(UUID groupId) {
        moves.add(new ReplicaMoveStatus(groupId, directory, 77, 0));
    }

    /** A log directory that cannot be used. */
    public Path offlineDirectory() {
        return directory.resolveSibling("offline");
    }

    @Override
    public List<LogDirectoryStatus> directories() {
        return List.of(
                new LogDirectoryStatus(directory, Optional.empty(), 1000, 400),
                new LogDirectoryStatus(offlineDirectory(), Optional.of("broken"), -1, -1));
    }

    @Override
    public Optional<Path> directoryOf(UUID groupId) {
        return Optional.of(directory).filter(path -> replicas.containsKey(groupId));
    }

    /** Partitions of one replica each, which leads. */
    @Override
    public Optional<LedPartition> led(UUID partitionId) {
        return replica(partitionId)
                .map(replica -> new LedPartition(replica.leadership().epoch(), 0, false, Map.of()));
    }

    @Override
    public List<UUID> takeChanged() {
        return List.of();
    }

    @Override
    public boolean isAlive(int node) {
        return true;
    }

    @Override
    public void stopReplicasIn(Path directory, String reason) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> handOver(UUID partitionId, int node) {
        return CompletableFuture.failedFuture(new IOException("nobody else is here"));
    }

    @Override
    public void onElected(Consumer<PartitionReplica> listener) {
        replicas.values().forEach(listener);
    }

    @Override
    public CompletableFuture<Void> resignLeaderships() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {
        replicas.values().forEach(FakeReplica::close);
        replicas.clear();
    }

    @Override
    public void configure(DynamicHostConfig changed) {}

    @Override
    public SetAsideStore setAside() {
        return setAside;
    }
}
