package io.barnabas.log.replication;

import io.barnabas.log.ComparableReplica;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.DynamicHostConfig;
import io.barnabas.log.LogRemains;
import io.barnabas.log.NetworkCondition;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.ReplicaBacklog;
import io.barnabas.log.ScrubConfig;
import io.barnabas.log.StoppedReplica;
import io.barnabas.log.compact.CleanerStatus;
import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.directory.ReplicaMoveStatus;
import io.barnabas.log.directory.ReplicaMoves;
import io.barnabas.log.directory.SetAsideStore;
import io.barnabas.log.journal.DiskDelays;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.ReplicationThrottle;
import io.barnabas.log.tier.RemoteLog;
import io.barnabas.log.tier.TieredStorage;
import io.barnabas.log.upkeep.ReplicaChores;
import io.barnabas.log.upkeep.Worklists;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens, runs and closes the replicas of a node. */
public final class ReplicaHost implements PartitionHost {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaHost.class);

    private static final int BLOCKING_THREADS = 16;
    private static final int COPY_THREADS = 2;
    private static final long RESIGN_TIMEOUT_MS = 3_000;

    /** The default {@code delivery.timeout.ms}, after which producers have given up the records that wait. */
    private static final long YIELD_TIMEOUT_MS = 120_000;

    /** How long closing waits for work on files that has begun. The disk may hang. */
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final PartitionHostConfig config;
    private final LogDirectories directories;
    private final ReplicaEnvironment environment;
    private final DiskWriters disks;

    private final DiskPools blocking;
    private final DiskPools copier;
    private final DiskPools flusher;
    private final Map<UUID, LocalReplica> replicas = new ConcurrentHashMap<>();
    private final Map<UUID, PartitionSpec> specs = new ConcurrentHashMap<>();
    private final List<Consumer<PartitionReplica>> electedListeners = new CopyOnWriteArrayList<>();
    /** The replicas that were opened, written, configured or elected. */
    private final ChangedReplicas forUpkeep = new ChangedReplicas();

    private final Worklists<LocalReplica> worklists = new Worklists<>(replicas, forUpkeep::take, System::nanoTime);
    private final ReplicaOpener opener;
    private final ReplicaMoves moves;
    private final ReplicaLifecycle lifecycle;
    private final ReplicaChores chores;
    private final ReplicaSurvey survey;
    private final PeerMonitor neighbours;
    private final SpaceMonitor space;
    private volatile DynamicHostConfig dynamic;

    private ReplicaHost(PartitionHostConfig config, LogDirectories directories) {
        this.config = config;
        this.dynamic = config.dynamic();
        this.directories = directories;
        this.blocking = new DiskPools(directories, "log-blocking", BLOCKING_THREADS);
        this.copier = new DiskPools(directories, "log-copy", COPY_THREADS);
        this.flusher = new DiskPools(directories, "log-flush", 1);
        LogMetrics metrics = new LogMetrics();
        Lanes lanes = new Lanes(config, metrics);
        this.disks = new DiskWriters(config, directories, metrics, lanes::wake);
        LearnerCopies copies = new LearnerCopies(dynamic.catchUpBytesPerSecond());
        FailoverLog failovers = new FailoverLog(metrics);
        this.neighbours = new PeerMonitor(
                config.nodeId(),
                config.network(),
                lanes,
                config.peerTimeoutMs(),
                replicas,
                disks::areResponsive,
                copies,
                failovers);
        DecompressionBudget decompression = new DecompressionBudget(config.decompression());
        this.environment = new ReplicaEnvironment(
                config.nodeId(),
                config.files(),
                directories,
                config.flushMode(),
                decompression,
                ValidationThreads.start(),
                disks,
                new ReadThreads(),
                blocking,
                flusher,
                config.time()::nowMs,
                lanes,
                copier,
                copies,
                new ReplicationThrottle(),
                neighbours::isAlive,
                neighbours::hasResponsiveDisks,
                neighbours::isAwake,
                neighbours::condition,
                neighbours.fullPeers(),
                new OutOfSpaceReplicas(directories, this::reopen),
                this::elected,
                failovers,
                new ChangedReplicas(),
                new TieredStorage(
                        () -> dynamic.remote(),
                        this::remoteWorklist,
                        directories,
                        () -> dynamic.cleaner(),
                        decompression,
                        config.retentionCheckMs(),
                        config.time()),
                metrics);
        this.opener = new ReplicaOpener(config, () -> dynamic, environment, replicas, specs, forUpkeep);
        this.survey = new ReplicaSurvey(environment);
        this.moves = new ReplicaMoves(
                directories,
                config.files(),
                () -> dynamic.moveBytesPerSecond(),
                new MoveSteps(environment, opener, replicas, specs));
        this.lifecycle = new ReplicaLifecycle(environment, opener, moves, replicas, specs, forUpkeep);
        this.chores = new ReplicaChores(
                worklists,
                new ReplicaChores.Pace(
                        config.flushMode(),
                        () -> dynamic.flushIntervalMs(),
                        config.retentionCheckMs(),
                        () -> dynamic.cleaner(),
                        config.scrub(),
                        config.indexConfig().rebuildBytesPerSecond()),
                decompression,
                config.time());
        this.space =
                new SpaceMonitor(directories, replicas, neighbours, () -> dynamic.diskReserveBytes(), this::relieve);
    }

    /** Frees space without waiting for the next check of the retention, and reopens replicas that had none. */
    private void relieve() {
        if (!environment.fullPeers().isEmpty()
                || directories.online().stream()
                        .anyMatch(one -> one.space().stage().isFull())) {
            chores.retainEarly();
        }
        environment.outOfSpace().reopenDue();
    }

    private CompletableFuture<Void> reopen(LocalReplica failed) {
        return lifecycle.reopen(failed);
    }

    private Supplier<List<RemoteLog>> remoteWorklist() {
        Supplier<List<LocalReplica>> worklist = worklists.newList();
        return () -> worklist.get().stream().map(LocalReplica::remote).toList();
    }

    /**
     * Opens the node's log directories and runs the replicas that are there. Each may vote and follow at once, and becomes a
     * candidate only when {@link #add} has told what the metadata wants of it.
     */
    public static ReplicaHost open(PartitionHostConfig config) throws IOException {
        LogDirectories directories = LogDirectories.open(
                config.directories(), config.places(), config.indexConfig(), config.files(), config.listener());
        ReplicaHost host = new ReplicaHost(config, directories);
        try {
            directories.onOffline(host::directoryFailed);
            host.disks.readJournals();
            directories.disposal().setAsideStrays();
            host.openAll();
            host.disks.start();
            host.disks.watchDelays(host::diskStalled);
            host.neighbours.start(config.tasks());
            host.chores.start(config.tasks());
            host.space.start();
            host.environment.tier().start(config.tasks());
            return host;
        } catch (IOException | RuntimeException e) {
            host.close();
            throw e;
        }
    }

    /** Begins to write to each disk every second, so that an idle one that hangs or turns read-only is noticed. */
    public void startProbes() {
        disks.startProbes();
    }

    private void diskStalled(LogDirectory directory, DiskDelays delays) {
        directories.replicasOf(directory).stream()
                .flatMap(id -> Stream.ofNullable(replicas.get(id)))
                .forEach(replica -> replica.post(running -> running.stall().update(delays)));
        environment.lanes().wake();
        lifecycle
                .changing()
                .filter(directories::isHung)
                .forEach(id -> environment.changed().flag(id).set());
    }

    private void openAll() {
        directories.lost().forEach(opener::standIn);
        CompletableFuture.allOf(directories.present().stream()
                        .map(id -> CompletableFuture.runAsync(() -> opener.openFromDisk(id), blocking.of(id)))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    @Override
    public void configure(DynamicHostConfig changed) {
        dynamic = changed;
        environment.throttle().configure(changed.throttled());
        environment.copies().change(schedule -> schedule.limit(changed.catchUpBytesPerSecond()));
    }

    @Override
    public Map<UUID, Long> incarnations() {
        return replicas.keySet().stream()
                .filter(id -> lifecycle.incarnationOf(id) >= 0)
                .collect(Collectors.toMap(Function.identity(), lifecycle::incarnationOf));
    }

    @Override
    public CompletableFuture<PartitionReplica> add(PartitionSpec spec) {
        UUID id = spec.partitionId();
        specs.put(id, spec);
        for (PartitionSpec.Peer peer : spec.peers()) {
            if (peer.nodeId() != config.nodeId()) {
                config.network().address(peer.nodeId(), peer.address());
            }
        }
        Optional<ReplicaId> self = spec.replicaOn(config.nodeId());
        if (self.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException(
                    "node " + config.nodeId() + " has no replica of " + spec.topic() + "-" + spec.partition()));
        }
        return lifecycle.add(spec, self.get());
    }

    @Override
    public CompletableFuture<Void> repair(UUID id) {
        LocalReplica replica = replicas.get(id);
        if (replica == null) {
            return CompletableFuture.failedFuture(new IOException("this node has no replica of partition " + id));
        }
        return replica.status().failure().isEmpty()
                ? CompletableFuture.failedFuture(new IOException(replica + " is healthy; there is nothing to repair"))
                : config.renewal().apply(id);
    }

    @Override
    public void stopReplicasIn(Path directory, String reason) throws IOException {
        RecoveryPoint.await(CompletableFuture.allOf(directories.at(directory).stream()
                .flatMap(found -> directories.replicasOf(found).stream())
                .map(id -> lifecycle.lose(id, reason))
                .toArray(CompletableFuture[]::new)));
    }

    @Override
    public CompletableFuture<Optional<LogRemains>> remains(UUID id) {
        LocalReplica replica = replicas.get(id);
        return replica == null || replica.status().failure().isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : survey.remains(replica);
    }

    @Override
    public CompletableFuture<Void> remove(UUID id) {
        return lifecycle.remove(id, false);
    }

    @Override
    public CompletableFuture<Void> removeWithTopic(UUID id, boolean isDeleted) {
        LocalReplica replica = replicas.get(id);
        return replica == null
                ? lifecycle.remove(id, isDeleted)
                : replica.remote().finish().thenCompose(uploaded -> lifecycle.remove(id, isDeleted));
    }

    @Override
    public CompletableFuture<Void> keep(UUID id) {
        LocalReplica replica = replicas.get(id);
        return replica == null
                ? lifecycle.keep(id)
                : replica.remote().finish().thenCompose(uploaded -> lifecycle.keep(id));
    }

    @Override
    public Map<UUID, StoppedReplica> kept() {
        return lifecycle.kept();
    }

    @Override
    public boolean isIntact(UUID id) {
        StoppedReplica stopped = kept().get(id);
        return stopped != null
                && stopped.failure().isEmpty()
                && !directories.isHung(id)
                && directories.of(id).filter(home -> home.offline().isEmpty()).isPresent()
                && directories.sizeOf(id) >= stopped.sizeInBytes();
    }

    private void directoryFailed(LogDirectory directory) {
        String reason = LogDirectories.reason(directory);
        directories.replicasOf(directory).stream()
                .flatMap(id -> Optional.ofNullable(replicas.get(id)).stream())
                .forEach(replica -> replica.fail(reason, null));
    }

    private void elected(PartitionReplica replica) {
        forUpkeep.flag(replica.partitionId()).set();
        electedListeners.forEach(listener -> listener.accept(replica));
    }

    @Override
    public CompletableFuture<Void> place(UUID id, Path directory) {
        Optional<LogDirectory> target = directories.at(directory);
        LocalReplica replica = replicas.get(id);
        if (target.isEmpty() || replica == null) {
            return CompletableFuture.failedFuture(new IOException(
                    target.isEmpty() ? directory + " is not in log.dirs" : id + " is not on this node"));
        }
        if (replica.status().failure().isPresent()) {
            directories.prefer(id, target.get());
            return repair(id);
        }
        if (directories.of(id).equals(target) && !moves.isMoving(id)) {
            // The caller may doubt the replica's files: damage that is found stops the replica, and then it can be
            // repaired.
            blocking.of(id).execute(() -> replica.scrub().runNow());
            return CompletableFuture.completedFuture(null);
        }
        long room = target.get().space().roomBytes();
        if (!moves.isMoving(id) && replica.observer().sizeInBytes() >= room) {
            return CompletableFuture.failedFuture(new IOException(replica + " has "
                    + replica.observer().sizeInBytes() + " bytes, and " + directory + " has room for " + room));
        }
        return moves.move(id, target.get());
    }

    @Override
    public void prefer(UUID id, Path directory) {
        directories.at(directory).ifPresent(target -> directories.prefer(id, target));
    }

    @Override
    public Optional<PartitionReplica> replica(UUID id) {
        return Optional.ofNullable(replicas.get(id));
    }

    @Override
    public Collection<PartitionReplica> replicas() {
        return List.copyOf(replicas.values());
    }

    @Override
    public List<ReplicaMoveStatus> moves() {
        return moves.status();
    }

    @Override
    public List<ReplicaBacklog> backlogs() {
        return environment.copies().backlogs().stream()
                .filter(backlog -> isAlive(backlog.node()))
                .toList();
    }

    @Override
    public ComparableReplica comparable(UUID id) throws IOException {
        LocalReplica replica = replicas.get(id);
        return replica == null
                ? PartitionHost.super.comparable(id)
                : new ReplicaDigests(replica, environment, config.scrub(), chores.scrubThrottle());
    }

    @Override
    public ScrubConfig scrubConfig() {
        return config.scrub();
    }

    @Override
    public SetAsideStore setAside() {
        return directories.setAside();
    }

    @Override
    public void setNetwork(NetworkCondition condition) {
        neighbours.setCondition(condition);
    }

    @Override
    public LogMetrics metrics() {
        return environment.metrics();
    }

    @Override
    public CompactionBacklog compactionBacklog() {
        CompactionBacklog local = chores.compactionBacklog();
        CompactionBacklog remote = environment.tier().compactionBacklog();
        return local.delayMs() >= remote.delayMs() ? local : remote;
    }

    @Override
    public long cachedRemoteBytes() {
        return environment.tier().cachedBytes();
    }

    @Override
    public List<LogDirectoryStatus> directories() {
        return directories.status();
    }

    @Override
    public boolean isSlow(Path directory) {
        return disks.isSlow(directory);
    }

    @Override
    public List<Path> hungDirectories() {
        return directories.hung();
    }

    @Override
    public boolean isSuspended(UUID id) {
        return Optional.ofNullable(replicas.get(id))
                .map(LocalReplica::running)
                .map(running -> running.stall().isSuspended())
                // The replica is being created or opened again.
                .orElseGet(() -> directories.isHung(id));
    }

    @Override
    public Optional<Path> directoryOf(UUID id) {
        return directories.of(id).map(LogDirectory::path);
    }

    @Override
    public Optional<LedPartition> led(UUID id) {
        return Optional.ofNullable(replicas.get(id)).flatMap(LocalReplica::led);
    }

    @Override
    public List<UUID> takeChanged() {
        return environment.changed().take();
    }

    @Override
    public boolean isAlive(int node) {
        return environment.isAlive().test(node);
    }

    @Override
    public CompletableFuture<Void> handOver(UUID id, int node) {
        return transfer(id, node, RESIGN_TIMEOUT_MS);
    }

    @Override
    public CompletableFuture<Void> yieldTo(UUID id, int node) {
        return transfer(id, node, YIELD_TIMEOUT_MS);
    }

    private CompletableFuture<Void> transfer(UUID id, int node, long timeoutMs) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        LocalReplica replica = replicas.get(id);
        if (replica == null) {
            done.completeExceptionally(new IOException("this node has no replica of partition " + id));
        } else {
            replica.onLane(running -> running.leader().transferTo(node, done));
        }
        return done.orTimeout(timeoutMs, TimeUnit.MILLISECONDS);
    }

    @Override
    public void onElected(Consumer<PartitionReplica> listener) {
        electedListeners.add(listener);
    }

    @Override
    public CompletableFuture<Void> resignLeaderships() {
        return CompletableFuture.allOf(replicas.values().stream()
                .filter(LocalReplica::leads)
                .map(ReplicaHost::resign)
                .toArray(CompletableFuture[]::new));
    }

    static CompletableFuture<Void> resign(@Nullable LocalReplica replica) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        if (replica == null || !replica.leads()) {
            done.complete(null);
        } else {
            replica.onLane(running -> running.leader().resign(done));
        }
        return done.orTimeout(RESIGN_TIMEOUT_MS, TimeUnit.MILLISECONDS).exceptionally(error -> {
            LOG.info("{}: the leadership was not transferred: {}", replica, error.toString());
            return null;
        });
    }

    /** The work of the log cleaner on this node. */
    public CleanerStatus cleanerStatus() {
        return chores.cleanerStatus();
    }

    @Override
    public void close() {
        space.close();
        environment.outOfSpace().awaitAttempts();
        environment.tier().close();
        chores.close();
        lifecycle.awaitTurns(CLOSE_TIMEOUT_MS);
        moves.close();
        neighbours.close();
        ReplicaShutdown.run(replicas.values());
        disks.close();

        Stream.of(copier, flusher, blocking).forEach(pools -> pools.all().forEach(ExecutorService::shutdown));

        blocking.all().forEach(ReplicaHost::awaitEnd);
        try {
            config.network().close();
            directories.close();
        } catch (IOException e) {
            LOG.warn("closing failed; the next start recovers the remaining state", e);
        }
    }

    /** Whether this host is closed, and its segments have all records without the journals. */
    public boolean isCheckpointed() {
        return disks.isCheckpointed();
    }

    private static void awaitEnd(ExecutorService threads) {
        try {
            if (!threads.awaitTermination(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("closing the log directories although work on their files has not ended");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
