package io.barnabas.log.replication;

import io.barnabas.log.ComparableReplica;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.DynamicHostConfig;
import io.barnabas.log.LedPartition;
import io.barnabas.log.LogRemains;
import io.barnabas.log.NetworkCondition;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.ScrubConfig;
import io.barnabas.log.compact.CleanerStatus;
import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.directory.ReplicaMoveStatus;
import io.barnabas.log.directory.ReplicaMoves;
import io.barnabas.log.directory.SetAsideStore;
import io.barnabas.log.journal.DiskDelays;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.ReplicationThrottle;
import io.barnabas.log.segment.FilePrefix;
import io.barnabas.log.segment.SegmentLog;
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
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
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

    /** How long closing waits for work on files that has begun. The disk may hang. */
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final PartitionHostConfig config;
    private final LogDirectories directories;
    private final ReplicaEnvironment environment;
    private final DiskWriters disks;
    /** Creates replicas that have files: hundreds that are made at the same time share a few syncs. */
    private final ExecutorService making = Executors.newVirtualThreadPerTaskExecutor();

    private final DiskPools blocking;
    private final DiskPools copier;
    private final DiskPools flusher;
    private final Map<UUID, LocalReplica> replicas = new ConcurrentHashMap<>();
    private final Map<UUID, PartitionSpec> specs = new ConcurrentHashMap<>();
    /** The last step of each replica that runs or waits. */
    private final Map<UUID, CompletableFuture<Void>> turns = new ConcurrentHashMap<>();

    private final List<Consumer<PartitionReplica>> electedListeners = new CopyOnWriteArrayList<>();
    /** The replicas that were opened, written, configured or elected. */
    private final ChangedReplicas forUpkeep = new ChangedReplicas();

    private final Worklists<LocalReplica> worklists = new Worklists<>(replicas, forUpkeep::take, System::nanoTime);
    private final ReplicaOpener opener;
    private final ReplicaMoves moves;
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
        FailoverLog failovers = new FailoverLog(metrics);
        this.neighbours = new PeerMonitor(
                config.nodeId(),
                config.network(),
                lanes,
                config.peerTimeoutMs(),
                replicas,
                disks::areResponsive,
                failovers);
        DecompressionBudget decompression = new DecompressionBudget(config.decompression());
        this.environment = new ReplicaEnvironment(
                config.nodeId(),
                config.files(),
                directories,
                config.flushMode(),
                decompression,
                IntakeThreads.start(),
                disks,
                new ReadThreads(),
                blocking,
                flusher,
                config.time()::nowMs,
                lanes,
                copier,
                IoThrottle.of(() -> dynamic.catchUpBytesPerSecond()),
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
                config.features().keyFilters(),
                metrics);
        this.opener = new ReplicaOpener(config, () -> dynamic, environment, replicas, specs, forUpkeep);
        this.survey = new ReplicaSurvey(environment);
        this.moves = new ReplicaMoves(directories, config.files(), () -> dynamic.moveBytesPerSecond(), new ForMoves());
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

    /** Opens a replica again that has stopped for lack of space, unless it was removed or replaced since. */
    private CompletableFuture<Void> reopen(LocalReplica failed) {
        UUID id = failed.partitionId();
        return inTurn(
                id,
                () -> moves.cancel(id)
                        .thenCompose(settled -> failed.equals(replicas.get(id))
                                ? failed.stop().thenRunAsync(() -> opener.reopen(failed), blocking.of(id))
                                : CompletableFuture.<Void>completedFuture(null)));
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
        turns.keySet().stream()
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
    }

    @Override
    public Map<UUID, Long> incarnations() {
        return replicas.keySet().stream()
                .filter(id -> incarnationOf(id) >= 0)
                .collect(Collectors.toMap(Function.identity(), this::incarnationOf));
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
        return inTurn(id, () -> tell(spec, self.get()));
    }

    /**
     * Runs a step when all earlier ones for the same replica are done. A caller to whom a step takes too long asks again: if
     * two steps created the same replica, the second would forget the votes and acknowledgements of the first.
     */
    private <T> CompletableFuture<T> inTurn(UUID id, Supplier<CompletableFuture<T>> step) {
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

    private CompletableFuture<PartitionReplica> tell(PartitionSpec spec, ReplicaId self) {
        UUID id = spec.partitionId();
        LocalReplica present = replicas.get(id);
        try {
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
        boolean isDiskWell =
                directories.of(id).filter(home -> home.offline().isEmpty()).isPresent();
        boolean isLeft = present != null && isDiskWell && ReplicaSalvage.isDue(spec, self);
        CompletableFuture<Void> settled = moves.cancel(id);
        return isLeft
                ? settled.thenCompose(done -> stop(id))
                        .thenApplyAsync(stopped -> opener.salvage(spec, self), blocking.of(id))
                : settled.thenCompose(done -> discard(id, false))
                        .thenCompose(gone -> opener.create(spec, self, making));
    }

    /** Stops a replica and opens it again, which carries out the truncation. */
    private CompletableFuture<PartitionReplica> truncate(PartitionSpec spec) {
        UUID id = spec.partitionId();
        return moves.cancel(id)
                .thenCompose(settled -> stop(id))
                .thenApplyAsync(
                        stopped -> {
                            LocalReplica replica = opener.openFromDisk(id);
                            // The replica may have taken the generation of a newer specification.
                            replica.configure(specs.getOrDefault(id, spec));
                            return replica;
                        },
                        blocking.of(id));
    }

    /** Whether the replica with this id is, or was, on this node's disks. */
    private boolean livesHere(ReplicaId self, UUID id) throws IOException {
        if (directories.incarnationOf(id).isPresent() && incarnationOf(id) < 0) {
            // Nothing on the disks says which replica it was: it must not go on under any id that it may have had.
            directories.identify(id, self.incarnation());
        }
        return incarnationOf(id) == self.incarnation();
    }

    /** The incarnation of this node's replica of a partition; negative when it is not known. */
    private long incarnationOf(UUID id) {
        return directories.incarnationOf(id).orElse(-1);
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
    public CompletableFuture<Optional<LogRemains>> remains(UUID id) {
        LocalReplica replica = replicas.get(id);
        return replica == null || replica.status().failure().isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : survey.remains(replica);
    }

    @Override
    public CompletableFuture<Void> remove(UUID id) {
        return remove(id, false);
    }

    private CompletableFuture<Void> remove(UUID id, boolean erases) {
        specs.remove(id);
        return inTurn(id, () -> moves.cancel(id).thenCompose(settled -> discard(id, erases)));
    }

    @Override
    public CompletableFuture<Void> removeWithTopic(UUID id, boolean isDeleted) {
        LocalReplica replica = replicas.get(id);
        return replica == null
                ? remove(id, isDeleted)
                : replica.remote().finish().thenCompose(uploaded -> remove(id, isDeleted));
    }

    /** Stops a replica for good, and erases its files or sets them aside. */
    private CompletableFuture<Void> discard(UUID id, boolean erases) {
        if (!replicas.containsKey(id) && directories.incarnationOf(id).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Optional.ofNullable(replicas.get(id)).map(LocalReplica::servedLog).ifPresent(ReplicaLog::omitShutdownFiles);
        return stop(id).thenRunAsync(
                        () -> {
                            try {
                                if (erases) {
                                    directories.disposal().forget(id);
                                } else {
                                    directories.disposal().retire(id, disks.unreplayed(id));
                                }
                                replicas.remove(id);
                                disks.removed(id);
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        blocking.of(id));
    }

    private CompletableFuture<Void> stop(UUID id) {
        LocalReplica replica = replicas.get(id);
        return replica == null ? CompletableFuture.completedFuture(null) : replica.stop();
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

    /**
     * Stops and starts replicas for their moves. A stopped replica is replaced by one that does not run, so that it is not
     * started meanwhile.
     */
    private final class ForMoves implements ReplicaMoves.Replicas {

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
            return resign(replicas.get(id))
                    .thenCompose(resigned -> ReplicaHost.this.stop(id))
                    .thenRun(() -> {
                        replicas.put(id, opener.newReplica(id));
                        if (disks.keeps(id)) {
                            // After a crash, the journal of this directory would not be replayed in another one.
                            throw new CompletionException(new IOException("its last records cannot be written"));
                        }
                    });
        }

        @Override
        public CompletableFuture<Void> start(UUID id) {
            if (directories.of(id).isEmpty()) {
                // The replica was removed.
                return CompletableFuture.completedFuture(null);
            }
            return CompletableFuture.runAsync(
                    () -> {
                        LocalReplica replica = opener.openFromDisk(id);
                        Optional.ofNullable(specs.get(id)).ifPresent(replica::configure);
                    },
                    blocking.of(id));
        }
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
        CompletableFuture<Void> done = new CompletableFuture<>();
        LocalReplica replica = replicas.get(id);
        if (replica == null) {
            done.completeExceptionally(new IOException("this node has no replica of partition " + id));
        } else {
            replica.inLine(running -> running.leader().handOver(node, done));
        }
        return done.orTimeout(RESIGN_TIMEOUT_MS, TimeUnit.MILLISECONDS);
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

    private static CompletableFuture<Void> resign(@Nullable LocalReplica replica) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        if (replica == null || !replica.leads()) {
            done.complete(null);
        } else {
            replica.inLine(running -> running.leader().resign(done));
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
        awaitTurns();
        moves.close();
        neighbours.close();
        ReplicaShutdown.run(replicas.values());
        disks.close();
        making.shutdown();
        Stream.of(copier, flusher, blocking).forEach(pools -> pools.all().forEach(ExecutorService::shutdown));
        awaitEnd(making);
        blocking.all().forEach(ReplicaHost::awaitEnd);
        try {
            config.network().close();
            directories.close();
        } catch (IOException e) {
            LOG.warn("closing failed; the next start recovers the remaining state", e);
        }
    }

    /** Lets creations and removals finish while the directories are open. */
    private void awaitTurns() {
        CompletableFuture.allOf(turns.values().toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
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
