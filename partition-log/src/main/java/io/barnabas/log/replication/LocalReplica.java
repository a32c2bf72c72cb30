package io.barnabas.log.replication;

import io.barnabas.log.AppendRefusal;
import io.barnabas.log.FailureKind;
import io.barnabas.log.FlushMode;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.directory.PartitionProperties;
import io.barnabas.log.directory.VolumeSpace;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.LeaderHistory;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import io.barnabas.log.tier.LocalLog;
import io.barnabas.log.tier.OutdatedLogCheck;
import io.barnabas.log.tier.RemoteLog;
import io.barnabas.log.upkeep.KeptReplica;
import io.barnabas.log.upkeep.ReplicaScrub;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of this node, with the state that its {@link ReplicaDriver} publishes to other threads. The driver decides and
 * acts on the replica's {@link Lane}; a replica that cannot run has none.
 *
 * <p>Requests are served by {@link ReplicaAppends}, {@link ReplicaReads} and {@link ReplicaObserver}. {@link ReplicaFailures}
 * stops the replica.
 */
final class LocalReplica implements DelegatingReplica, KeptReplica {

    private static final Logger LOG = LoggerFactory.getLogger(LocalReplica.class);
    static final String LOG_DIRECTORY = "log";

    private static final Leadership NO_LEADER = new Leadership(-1, -1, false);
    private static final Offsets NO_OFFSETS = new Offsets(0, 0, 0);

    private final UUID partitionId;
    private final PartitionProperties name;
    private final ReplicaEnvironment environment;
    private final ReplicaAppends appends;
    private final Lane lane;
    private final ReplicaReads reads;
    private final ReplicaObserver observer;
    private final ReplicaFailures failures;
    private final ReplicaScrub scrub;
    private final ReplicaFilters filters;
    private final LocalLog local;
    private final RemoteLog remote;
    private final ChangedReplicas.Flag changed;
    private final AtomicBoolean isSyncQueued = new AtomicBoolean();
    private volatile LogConfig config;
    private volatile List<Integer> preference = List.of();
    private volatile boolean isElectable;
    private volatile @Nullable ReplicaDriver driver;
    private volatile Leadership leadership = NO_LEADER;
    private volatile long highWatermark;
    private volatile long stableOffset;
    private volatile boolean caughtUp;
    private volatile boolean closed;

    LocalReplica(UUID partitionId, PartitionProperties name, LogConfig config, ReplicaEnvironment environment) {
        this.partitionId = partitionId;
        this.name = name;
        this.config = config;
        this.environment = environment;
        this.lane = environment.lanes().of(partitionId);
        this.failures = new ReplicaFailures(this, environment);
        this.observer = new ReplicaObserver(this, environment);
        this.appends = new ReplicaAppends(this, environment);
        this.reads = new ReplicaReads(this, environment);
        this.scrub = new ReplicaScrub(this, environment.files(), environment.clockMs());
        this.filters = new ReplicaFilters(this, environment);
        this.local = new LocalPart(this, environment);
        this.changed = environment.changed().flag(partitionId);
        this.remote = new RemoteLog(local, environment.tier());
    }

    /** Runs a task on the replica's lane, one after the other with all else that happens to the replica. */
    void execute(Runnable task) {
        lane.execute(() -> guard(task));
    }

    /** Runs a task of the lane. An exception stops this replica, and no other. */
    void guard(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            fail("reached an invalid state: " + e, e);
        }
    }

    /** As {@link #execute}, for the driver; does nothing when the replica does not run. */
    void onLane(Consumer<ReplicaDriver> task) {
        lane.execute(() -> drive(task));
    }

    /** As {@link #onLane}, but the task may wait until the caller {@linkplain Lane#wake wakes} the lane. */
    void post(Consumer<ReplicaDriver> task) {
        lane.post(() -> drive(task));
    }

    private void drive(Consumer<ReplicaDriver> task) {
        ReplicaDriver running = driver;
        if (running != null) {
            guard(() -> task.accept(running));
        }
    }

    /** The driver of a replica that is open and has not failed; null when there is none. */
    @Nullable
    ReplicaDriver running() {
        return closed || failures.hasFailed() ? null : driver;
    }

    /** The driver, also of a replica that has failed or is closed; null if it never ran. */
    @Nullable
    ReplicaDriver driver() {
        return driver;
    }

    boolean isClosed() {
        return closed;
    }

    /** Asks the driver on the lane; empty when the replica does not run. */
    <T> CompletableFuture<Optional<T>> callOnLane(Function<ReplicaDriver, T> question) {
        CompletableFuture<Optional<T>> answer = new CompletableFuture<>();
        execute(() -> {
            try {
                answer.complete(Optional.ofNullable(driver).map(question));
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
                throw e;
            }
        });
        return answer;
    }

    /** Runs the replica from now on. */
    void start(ReplicaDriver running) {
        highWatermark = running.state().highWatermark();
        stableOffset = running.log().producers().stableOffset(highWatermark);
        driver = running;
    }

    RemoteLog remote() {
        return remote;
    }

    ReplicaFilters filters() {
        return filters;
    }

    LocalLog local() {
        return local;
    }

    @Override
    public ReplicaAppends appends() {
        return appends;
    }

    @Override
    public ReplicaObserver observer() {
        return observer;
    }

    ReplicaFailures failures() {
        return failures;
    }

    @Override
    public ReplicaReads reads() {
        return reads;
    }

    FailureKind failureKind() {
        return failures.failure().map(ReplicaFailure::kind).orElse(FailureKind.OTHER);
    }

    /** Why the replica has stopped; empty unless it has failed. */
    Optional<String> failure() {
        return failures.failure().map(ReplicaFailure::text);
    }

    /** Runs tasks that may wait for this replica's disk. */
    Executor blocking() {
        return environment.blocking().of(partitionId);
    }

    /** Runs long reads of this replica's log. */
    Executor copier() {
        return environment.copier().of(partitionId);
    }

    Lane lane() {
        return lane;
    }

    // Called by the driver.

    void publishState(Leadership now, boolean hasCaughtUp) {
        caughtUp = hasCaughtUp;
        boolean isNew = !now.equals(leadership);
        if (isNew) {
            leadership = now;
            reads.changed();
        }
        if (isNew || now.local()) {
            changed.set();
        }
    }

    /** Has the node check the partition's members. */
    void noteChange() {
        changed.set();
    }

    /** @param stable the last stable offset */
    void publishHighWatermark(long offset, long stable) {
        // In this order, a reader that finds the high watermark current finds the last stable offset current too.
        stableOffset = stable;
        highWatermark = offset;
        reads.offsetsMoved();
    }

    long highWatermark() {
        return highWatermark;
    }

    long stableOffset() {
        return stableOffset;
    }

    // Called by the node.

    void configure(PartitionSpec spec) {
        boolean isFirst = preference.isEmpty();
        boolean neededRepair = config.tiering().needsRepair();
        if (!spec.config().equals(config)) {
            config = spec.config();
            reads.changed();
        }
        preference = spec.peers().stream().map(PartitionSpec.Peer::nodeId).toList();
        onLane(running -> {
            running.log().configure(SegmentLogConfig.of(spec.config(), environment.decompression()));
            running.updateTrimLimit();
            running.handle(new Event.EpochKnown(spec.epoch()));
            running.handle(new Event.MembersChanged(spec.members(), spec.truncations()));
            running.handle(new Event.MinInsyncReplicasChanged(spec.config().minInsyncReplicas()));
            if (neededRepair && leads()) {
                // It was elected before, but begins to serve only now.
                environment.elected().accept(this);
            }
        });
        if (isFirst) {
            Callbacks.watch(checkLog(spec).thenRun(() -> lane.execute(() -> isElectable = true)));
        }
    }

    /** With {@code log.flush=async}, any loss of power may shorten the log, and the replica goes on with the rest. */
    private CompletableFuture<Void> checkLog(PartitionSpec spec) {
        ReplicaDriver running = running();
        if (running == null) {
            return CompletableFuture.completedFuture(null);
        }
        int knownEpoch = Math.max(spec.epoch(), running.state().stored().currentEpoch());
        boolean mayStop = environment.flushMode() != FlushMode.ASYNC
                && spec.members().isMajority(running.state().self()::equals);
        return new OutdatedLogCheck(local, remote, environment.tier(), knownEpoch, mayStop).run();
    }

    /**
     * Whether the lane has taken the metadata's epoch and members, and the {@link OutdatedLogCheck} has ended. An earlier election
     * could use an epoch or offsets again.
     */
    boolean isElectable() {
        return isElectable;
    }

    /** The offset up to which this replica may trim its log. Until the metadata has told of it, the log may be tiered. */
    long trimLimit() {
        return preference.isEmpty() ? 0 : remote.trimLimit();
    }

    /** Whether committed records survive any loss of power, as they do not with {@code log.flush=async}. */
    boolean syncsBeforeCommit() {
        return environment.flushMode() == FlushMode.SYNC;
    }

    /** The partition's nodes, the preferred leader first; empty before the metadata has told of the partition. */
    List<Integer> preference() {
        return preference;
    }

    /** The id of this replica; empty when it does not run. */
    Optional<ReplicaId> self() {
        return Optional.ofNullable(driver).map(running -> running.state().self());
    }

    /** The partition as its leader sees it; empty when this replica does not lead. Does not wait for the lane. */
    Optional<LedPartition> led() {
        return Optional.ofNullable(leads() ? driver : null)
                .flatMap(running -> running.leader().led(System.nanoTime()));
    }

    /** Stops the replica; completes when its files are closed. */
    CompletableFuture<Void> stop() {
        return callOnLane(running -> {
                    running.stop(AppendRefusal.CLOSED, this + " is closed");
                    return running;
                })
                .thenAcceptAsync(
                        stopped -> {
                            closed = true;
                            reads.changed();
                            stopped.ifPresent(running -> close(running.log()));
                            failures.settleMark();
                        },
                        blocking());
    }

    private void close(ReplicaLog log) {
        try {
            log.close();
        } catch (IOException | RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected("closing " + this, e)) {
                LOG.warn("{}: closing its log failed", this, e);
            }
        }
    }

    /** Whether the files of a replica that has failed and was stopped are known to have all that it has acknowledged. */
    boolean hasIntactFiles() {
        ReplicaDriver stopped = driver;
        return stopped == null || stopped.log().isIntact();
    }

    @Override
    public void fail(String reason, @Nullable Throwable cause) {
        failures.fail(reason, cause);
    }

    /** Stops serving, after {@link ReplicaFailures} has recorded a failure. */
    void stopAfter(ReplicaFailure failure) {
        leadership = NO_LEADER;
        changed.set();
        onLane(running -> running.stop(AppendRefusal.STORAGE_FAILED, this + " " + failure.text()));
        reads.changed();
    }

    @Override
    public Optional<Path> directory() {
        try {
            return environment.directories().filesOf(partitionId);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    // Called for clients and by other parts of the node.

    @Override
    public UUID partitionId() {
        return partitionId;
    }

    @Override
    public String topic() {
        return name.topic();
    }

    @Override
    public int partition() {
        return name.partition();
    }

    @Override
    public boolean isCopy() {
        return config.isCopy();
    }

    @Override
    public Leadership leadership() {
        // Until a recovered log has its records back, clients would skip them, or write others at their offsets.
        return config.tiering().needsRepair() ? NO_LEADER : election();
    }

    /** The elected leader, also one that serves no clients yet. */
    Leadership election() {
        Leadership known = leadership;
        boolean isLost = failures.hasFailed() || closed || known.local() && mayHaveBeenReplaced();
        return isLost ? NO_LEADER : known;
    }

    /** Whether the process has just been paused, and another replica may have been elected meanwhile. */
    private boolean mayHaveBeenReplaced() {
        ReplicaDriver running = driver;
        return !environment.isAwake().getAsBoolean() && (running == null || !running.isOnlyReplica());
    }

    @Override
    public boolean leads() {
        return leadership().local();
    }

    @Override
    public CompletableFuture<TrimOutcome> trimTo(long offset) {
        return appends.trimTo(offset);
    }

    @Override
    public boolean isCaughtUp() {
        return caughtUp;
    }

    @Override
    public LogConfig config() {
        return config;
    }

    /** The open log of a replica that runs without a failure; null when there is none. */
    @Nullable
    ReplicaLog servedLog() {
        ReplicaDriver running = running();
        return running == null ? null : running.log();
    }

    /** As {@link VolumeSpace#takeOptionalFiles}, for the volume of a replica that runs. */
    boolean takeOptionalFiles(int count) {
        ReplicaDriver running = running();
        return running != null && running.space().volume().takeOptionalFiles(count);
    }

    @Override
    public Optional<SegmentLog> segments() {
        return Optional.ofNullable(servedLog()).map(ReplicaLog::segments);
    }

    @Override
    public boolean hasReaders() {
        // Each replica compacts its own log, and builds its own filters.
        return election().local()
                || config.compaction().enabled()
                || filters.isEnabled()
                || reads.hasServedAsFollower();
    }

    @Override
    public boolean isDiskHung() {
        return environment.directories().isHung(partitionId);
    }

    @Override
    public CompletableFuture<Void> sync() {
        if (isSyncQueued.getAndSet(true)) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.runAsync(
                () -> {
                    isSyncQueued.set(false);
                    Optional.ofNullable(servedLog()).ifPresent(ReplicaLog::sync);
                    // A sync is no change that would bring the replica to the other worklists.
                    noteRecoveryPoint();
                },
                environment.flusher().of(partitionId));
    }

    @Override
    public void noteRecoveryPoint() {
        Optional.ofNullable(servedLog()).ifPresent(ReplicaLog::noteRecoveryPoint);
    }

    @Override
    public void expireProducers() {
        Optional.ofNullable(servedLog()).ifPresent(ReplicaLog::expireProducers);
    }

    @Override
    public Optional<CleanableLog> cleanable() {
        // Until the metadata has told of the partition, its settings are the node's defaults and not the topic's.
        return Optional.ofNullable(preference.isEmpty() ? null : running())
                .map(open -> new CleanableReplica(this, open.log(), open.space(), open.removals()));
    }

    @Override
    public void sendRemovalLimit() {
        if (config.compaction().enabled() && leads()) {
            onLane(ReplicaDriver::sendRemovalLimit);
        }
    }

    @Override
    public boolean updateFilters() throws IOException {
        return filters.update();
    }

    @Override
    public Offsets offsets() {
        return remote.offsets(localOffsets());
    }

    @Override
    public boolean knowsHighWatermark() {
        ReplicaDriver running = running();
        return running != null
                && caughtUp
                && !config.tiering().needsRepair()
                && running.state().coversEarlierEpochs(highWatermark);
    }

    /** The bounds of the log on this disk. */
    Offsets localOffsets() {
        ReplicaDriver running = driver;
        if (running == null) {
            return NO_OFFSETS;
        }
        long committed = highWatermark;
        long start = Math.min(running.log().startOffset(), committed);
        return new Offsets(
                start,
                committed,
                Math.max(committed, running.log().endOffset()),
                // A transaction may have begun below what is left of the log.
                Math.clamp(stableOffset, start, committed));
    }

    /** The reason for refusing a request that depends on the high watermark while that is unknown. */
    String unknownEnd() {
        return "the end offset of " + this + " is unknown until enough replicas are in sync";
    }

    LeaderHistory history() {
        ReplicaDriver running = driver;
        return running == null ? LeaderHistory.NEW : running.state().stored().history();
    }

    @Override
    public ReplicaScrub scrub() {
        return scrub;
    }

    @Override
    public String toString() {
        return name.topic() + "-" + name.partition();
    }
}
