package io.barnabas.log.replication;

import io.barnabas.log.DynamicHostConfig;
import io.barnabas.log.LostDataException;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.PartitionProperties;
import io.barnabas.log.journal.DiskWriter;
import io.barnabas.log.producer.ProducerThreads;
import io.barnabas.log.replication.rules.Effect;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaRules;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.replication.rules.ReplicaTruncation;
import io.barnabas.log.replication.rules.StoredState;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.SegmentLogConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates replicas and opens those that are on the disks, and adds them to the replicas of the node. */
final class ReplicaOpener {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaOpener.class);

    private final PartitionHostConfig config;
    private final Map<DiskWriter, ProducerThreads> producerThreads = new ConcurrentHashMap<>();
    private final Supplier<DynamicHostConfig> dynamic;
    private final ReplicaEnvironment environment;
    private final LogDirectories directories;
    private final Map<UUID, LocalReplica> replicas;
    private final Map<UUID, PartitionSpec> specs;
    private final ChangedReplicas forUpkeep;

    /**
     * @param replicas the replicas of the node, by partition
     * @param specs the partitions as the metadata has last described them
     * @param forUpkeep collects the replicas that were opened or written
     */
    ReplicaOpener(
            PartitionHostConfig config,
            Supplier<DynamicHostConfig> dynamic,
            ReplicaEnvironment environment,
            Map<UUID, LocalReplica> replicas,
            Map<UUID, PartitionSpec> specs,
            ChangedReplicas forUpkeep) {
        this.config = config;
        this.dynamic = dynamic;
        this.environment = environment;
        this.directories = environment.directories();
        this.replicas = replicas;
        this.specs = specs;
        this.forUpkeep = forUpkeep;
    }

    /** Adds a replica that does not run, and says why. */
    void standIn(UUID id, String reason) {
        LocalReplica replica = newReplica(id);
        replicas.put(id, replica);
        replica.fail(reason, null);
    }

    /** Returns a replica that does not run yet. */
    LocalReplica newReplica(UUID id) {
        PartitionSpec spec = specs.get(id);
        PartitionProperties name = spec == null
                ? directories.nameOf(id).orElse(new PartitionProperties(id.toString(), -1))
                : new PartitionProperties(spec.topic(), spec.partition());
        return new LocalReplica(id, name, spec == null ? config.defaults() : spec.config(), environment);
    }

    /** Runs a replica that is on the disks already, after any truncation that is due. One that cannot run says why. */
    LocalReplica openFromDisk(UUID id) {
        LocalReplica replica = newReplica(id);
        try {
            StoredReplicaCodec.Stored stored = stored(id);
            long expected = directories.incarnationOf(id).orElse(-1);
            if (expected < 0) {
                directories.identify(id, stored.incarnation());
            } else if (expected != stored.incarnation()) {
                throw new LostDataException("its disk has the files of a replica that has been replaced since");
            }
            StoredState truncated = truncate(stored, replica);
            ReplicaLog.Opened opened = openLog(id, stored.incarnation(), replica);
            ReplicaState state = ReplicaRules.restore(
                    new ReplicaId(config.nodeId(), stored.incarnation()),
                    truncated,
                    opened.log().startOffset(),
                    opened.log().endOffset(),
                    opened.highWatermark(),
                    1);
            run(replica, new ReplicaDriver(replica, environment, opened.log(), state, List.of()));
        } catch (IOException | RuntimeException e) {
            replicas.put(id, replica);
            replica.failures().failToWrite("cannot be opened: " + DiskFault.reasonOf(e), e);
        }
        return replica;
    }

    private StoredReplicaCodec.Stored stored(UUID id) throws IOException {
        return StoredReplicaCodec.decode(
                directories.stored(id).orElseThrow(() -> new IOException("its Raft state is missing")));
    }

    /** Whether the replica on the disks has to be stopped and opened again, for a truncation of committed records. */
    boolean isTruncationDue(PartitionSpec spec) throws IOException {
        return !spec.truncations().isEmpty()
                && ReplicaTruncation.dueOffset(stored(spec.partitionId()).state(), spec.truncations())
                        .isPresent();
    }

    /**
     * Carries out the truncations that a replica has missed or not finished, and returns its state after them. The log is opened
     * for this alone, so that no reader, cleaner or cache sees it shrink. The records are set aside first.
     */
    private StoredState truncate(StoredReplicaCodec.Stored stored, LocalReplica replica) throws IOException {
        UUID id = replica.partitionId();
        StoredState state = stored.state();
        PartitionSpec spec = specs.get(id);
        OptionalLong due = spec == null ? OptionalLong.empty() : ReplicaTruncation.dueOffset(state, spec.truncations());
        if (spec != null && due.isPresent()) {
            state = ReplicaTruncation.begin(state, spec.members(), due.getAsLong());
            store(id, stored.incarnation(), state);
        }
        if (state.truncateTo().isEmpty()) {
            return state;
        }
        try (ReplicaLog log = openLog(id, stored.incarnation(), replica).log()) {
            LOG.info(
                    "{} ends at offset {}, and is truncated to offset {} for the reversal of a link",
                    replica,
                    log.endOffset(),
                    state.truncateTo().getAsLong());
            log.omitShutdownFiles();
            long offset = state.truncateTo().getAsLong();
            // A restart finishes a truncation before the metadata is known. If the members had changed since the
            // truncation, the generation matches none, and only an operator deletes the records.
            long generation = spec == null || spec.truncations().isEmpty()
                    ? state.members().generation()
                    : spec.truncations().getLast().generation();
            for (Effect effect : ReplicaTruncation.finish(state, log.startOffset(), log.endOffset())) {
                if (effect instanceof Effect.Store(StoredState finished)) {
                    store(id, stored.incarnation(), finished);
                    state = finished;
                } else {
                    new TruncatedRecords(directories.home(id).root(), log, offset, effect instanceof Effect.Reset)
                            .setAside(directories.setAside(), replica, generation);
                    log.truncateOrReset(effect);
                }
            }
        }
        return state;
    }

    private void store(UUID id, long incarnation, StoredState state) throws IOException {
        try {
            directories.store(id, StoredReplicaCodec.encode(incarnation, state)).join();
        } catch (CompletionException e) {
            throw new IOException("its Raft state cannot be written: " + e.getMessage(), e);
        }
    }

    /**
     * Runs a replica again that has failed and was stopped, unless its files need a repair.
     *
     * @throws CompletionException when its state cannot be stored yet
     */
    void reopen(LocalReplica stopped) {
        UUID id = stopped.partitionId();
        if (!stopped.hasIntactFiles()
                || directories.of(id).filter(home -> home.offline().isEmpty()).isEmpty()) {
            return;
        }
        try {
            directories.requireWritable(id);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
        LOG.info("{} had stopped because the disk was full; reopening it", stopped);
        LocalReplica replica = openFromDisk(id);
        Optional.ofNullable(specs.get(id)).ifPresent(replica::configure);
    }

    private ReplicaLog.Opened openLog(UUID id, long incarnation, LocalReplica replica) throws IOException {
        LogDirectories.Home home = directories.home(id);
        Path root = home.root();
        Path log = root.resolve(LocalReplica.LOG_DIRECTORY);
        Optional<byte[]> recoveryPoint = recoveryPoint(id, log);
        if (recoveryPoint.isEmpty() && !Files.isDirectory(log)) {
            // Made by a release without recovery points: it may have held anything.
            throw new LostDataException(log + " no longer exists");
        }
        return ReplicaLog.open(
                new ReplicaLog.Setting(
                        home.files(),
                        log,
                        id,
                        incarnation,
                        RecoveryPoint.read(recoveryPoint, point -> directories.storeRecoveryPoint(id, point)),
                        directories.index(id, root),
                        config.flushMode(),
                        new ReplicaLog.Producers(
                                config.producers(),
                                producerThreads.computeIfAbsent(
                                        environment.disks().of(id), _ -> ProducerThreads.onDemand()),
                                () -> config.time().isKnown() ? dynamic.get().producerIdleMs() : Long.MAX_VALUE),
                        environment.disks().of(id),
                        environment.clockMs(),
                        environment.metrics()),
                SegmentLogConfig.of(replica.config(), environment.decompression()),
                environment.disks().replayOf(id),
                new LogOwner(replica, forUpkeep.flag(id)));
    }

    /**
     * The recovery point of a log. A release that does not keep it up to date may have truncated the log since it was
     * written.
     */
    private Optional<byte[]> recoveryPoint(UUID id, Path log) throws IOException {
        Optional<byte[]> stored = directories.recoveryPoint(id);
        if (config.hasCurrentRecoveryPoints() || stored.isEmpty() || !Files.isDirectory(log)) {
            return stored;
        }
        byte[] rest = RecoveryPoint.withoutFiles(stored.get());
        directories.storeRecoveryPoint(id, rest).join();
        return Optional.of(rest);
    }

    private void run(LocalReplica replica, ReplicaDriver driver) {
        replica.start(driver);
        replicas.put(replica.partitionId(), replica);
        forUpkeep.flag(replica.partitionId()).set();
        replica.onLane(ReplicaDriver::start);
    }

    /** Creates an empty replica and runs it. */
    CompletableFuture<PartitionReplica> create(PartitionSpec spec, ReplicaId self) {
        UUID id = spec.partitionId();
        Optional<ReplicaId> firstLeader = spec.firstLeader().isPresent()
                ? spec.replicaOn(spec.firstLeader().getAsInt())
                : Optional.empty();
        ReplicaRules.Step created = ReplicaRules.create(
                self, spec.members(), firstLeader, spec.config().minInsyncReplicas());
        PartitionProperties name = new PartitionProperties(spec.topic(), spec.partition());
        LogDirectories.FirstState first = new LogDirectories.FirstState(
                StoredReplicaCodec.encode(self.incarnation(), created.state().stored()), RecoveryPoint.NOTHING);

        try {
            return directories
                    .creation()
                    .register(
                            id,
                            name,
                            self.incarnation(),
                            first,
                            environment.blocking().of(id))
                    .thenApplyAsync(
                            stored -> runNew(spec, created),
                            environment.blocking().of(id));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Runs a replica whose first state is durable. */
    private PartitionReplica runNew(PartitionSpec spec, ReplicaRules.Step created) {
        UUID id = spec.partitionId();
        LocalReplica replica = newReplica(id);
        replica.scrub().neverRan();
        try {
            ReplicaLog.Opened opened = openLog(id, created.state().self().incarnation(), replica);
            if (opened.log().endOffset() > 0) {
                throw new IOException("the directory of a new replica contains records of another replica");
            }
            run(
                    replica,
                    new ReplicaDriver(
                            replica,
                            environment,
                            opened.log(),
                            created.state(),
                            created.effects().stream()
                                    .filter(effect -> !(effect instanceof Effect.Store))
                                    .toList()));
            replica.configure(spec);
            return replica;
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /** The offset at which a failed replica had yet to truncate its log; empty also when its state cannot be read. */
    private OptionalLong missedTruncation(PartitionSpec spec) {
        if (spec.truncations().isEmpty()) {
            return OptionalLong.empty();
        }
        try {
            return ReplicaTruncation.dueOffset(stored(spec.partitionId()).state(), spec.truncations());
        } catch (IOException e) {
            LOG.warn(
                    "{}-{} keeps all its records, though it may have missed the reversal of a link: {}",
                    spec.topic(),
                    spec.partition(),
                    e.getMessage());
            return OptionalLong.empty();
        }
    }

    /** Creates a replica from the files that its predecessor has left. */
    PartitionReplica salvage(PartitionSpec spec, ReplicaId self) {
        UUID id = spec.partitionId();
        try {
            Path root = directories.salvage(id, new PartitionProperties(spec.topic(), spec.partition()));
            StoredState state = ReplicaSalvage.run(
                    config.files(),
                    root.resolve(LocalReplica.LOG_DIRECTORY),
                    recoveryPoint(id, root.resolve(LocalReplica.LOG_DIRECTORY)),
                    environment.disks().unreplayed(id),
                    spec);
            OptionalLong missed = missedTruncation(spec);
            if (missed.isPresent()) {
                state = ReplicaTruncation.begin(state, spec.members(), missed.getAsLong());
            }
            directories.index(id, root).clear();
            directories.renew(
                    id,
                    self.incarnation(),
                    new LogDirectories.FirstState(
                            StoredReplicaCodec.encode(self.incarnation(), state), RecoveryPoint.NOTHING));
            LocalReplica replica = openFromDisk(id);
            replica.configure(spec);
            return replica;
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
