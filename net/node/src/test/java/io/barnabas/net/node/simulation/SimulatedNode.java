package io.barnabas.net.node.simulation;

import io.barnabas.log.PartitionSpec;
import io.barnabas.log.journal.SampledDisk;
import io.barnabas.log.replication.rules.ElectionClock;
import io.barnabas.log.replication.rules.FailureDetector;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.ElectedLeader;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.StoredDefault;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.RouteTable;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.node.rules.IsrChange;
import io.barnabas.net.node.rules.IsrRule;
import io.barnabas.net.node.rules.IsrSchedule;
import io.barnabas.net.node.rules.OldDiskRule;
import io.barnabas.net.node.rules.ReconcilePlan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** One process of a node. It carries out what the real rules decide, as the node's controllers and its replica host do. */
final class SimulatedNode implements IsrRule.Node {

    static final long TICK_MS = 100;
    static final long PEER_TIMEOUT_MS = 1_000;
    private static final long LAG_TIME_NS = 10_000_000_000L;
    private static final long TRANSFER_TIMEOUT_MS = 3_000;
    private static final long YIELD_TIMEOUT_MS = 120_000;

    /** The time from opening the replicas to the first request to the quorum. */
    private static final long START_MS = 600;

    final Machine machine;
    final SimulatedCluster cluster;
    final ElectionClock electionClock;
    final SampledDisk disk = new SampledDisk();
    private final Timeline time;
    private final UUID incarnation;
    private final long startedMs;
    private final FailureDetector peers;
    private final Set<Integer> responsive = new HashSet<>();
    private final IsrSchedule schedule;
    private final IsrRule isr;
    private final OldDiskRule oldDisks;

    /** The replica, or null. */
    SimulatedReplica replica;

    private MetadataImage image = MetadataImage.EMPTY;
    private final Map<UUID, PartitionSpec> told = new HashMap<>();
    private long epoch = -1;
    private boolean isProposing;
    private boolean hasLeft;
    private boolean isMarking;
    private long ticks;
    private long heardMs;

    /** The number of times that records were made durable. */
    long writes;

    /** The settings of the topic, and the defaults from which they were resolved. */
    private LogConfig config;

    private Map<StoredDefault, String> configDefaults;

    SimulatedNode(Machine machine, SimulatedCluster cluster) {
        this.machine = machine;
        this.cluster = cluster;
        this.time = cluster.time;
        this.incarnation = new UUID(machine.id, cluster.random.nextLong());
        this.startedMs = time.nowMs();
        this.electionClock = new ElectionClock(time.nowNs());
        this.peers = new FailureDetector(PEER_TIMEOUT_MS, TICK_MS, time.nowMs());
        this.schedule = new IsrSchedule(machine.id, LAG_TIME_NS, time.nowNs());
        this.isr = new IsrRule(machine.id, this, schedule);
        this.oldDisks = new OldDiskRule(machine.id, time.nowNs());
    }

    void start() {
        if (machine.disk.replica != null) {
            replica = SimulatedReplica.open(this);
        }
        after(1 + cluster.random.nextLong(TICK_MS), this::tick);
    }

    boolean isRunning() {
        return equals(machine.node);
    }

    boolean isRegistered() {
        return epoch >= 0;
    }

    /** Runs a task later, unless this process has ended. A frozen process runs it when it continues. */
    void after(long delayMs, Runnable task) {
        time.after(delayMs, () -> {
            if (isRunning() && machine.isFrozen) {
                after(500, task);
            } else if (isRunning()) {
                task.run();
            }
        });
    }

    private void tick() {
        after(TICK_MS, this::tick);
        ticks++;
        if (ticks % 2 == 0) {
            beat();
        }
        peers.silent(time.nowMs()).forEach(this::lost);
        if (ticks % 5 == 0) {
            disk.sample(machine.pendingWrite());
            if (isRegistered() && !hasLeft && cluster.quorum.heartbeat(machine, epoch)) {
                heardMs = time.nowMs();
            }
        }
        if (cluster.quorum.serves(machine) && time.nowMs() - startedMs >= START_MS) {
            followMetadata();
        }
        if (replica != null) {
            replica.tick();
        }
        if (ticks % 3 == 0 && isRegistered() && !isProposing) {
            image.partitionOf(SimulatedCluster.PARTITION)
                    .filter(partition -> partition.replicas().contains(machine.id))
                    .ifPresent(this::attend);
        }
    }

    // The other nodes.

    private void beat() {
        for (Machine other : cluster.machines) {
            if (other.id != machine.id && other.isReachable() && machine.isReachable()) {
                other.node.heard(this);
            }
        }
    }

    private void heard(SimulatedNode from) {
        int id = from.machine.id;
        boolean wasAlive = peers.isAlive(id);
        boolean hasRestarted = peers.heard(id, from.incarnation, time.nowMs());
        if (from.disk.delays().isResponsive()) {
            responsive.add(id);
        } else {
            responsive.remove(id);
        }
        if (hasRestarted) {
            lost(id);
        }
        if (hasRestarted || !wasAlive) {
            connected(id);
            from.connected(machine.id);
        }
    }

    private void connected(int other) {
        if (replica != null) {
            replica.connected(other);
        }
    }

    void processEnded(int other) {
        peers.gone(other);
        lost(other);
    }

    private void lost(int other) {
        if (replica != null) {
            replica.nodeLost(other);
        }
    }

    boolean isAlive(int other) {
        return other == machine.id || peers.isAlive(other);
    }

    boolean hasResponsiveDisks(int other) {
        return peers.isAlive(other) && responsive.contains(other);
    }

    // The metadata.

    @SuppressWarnings("ReferenceEquality") // What a command has not touched is shared.
    private void followMetadata() {
        if (!isRegistered() && !isMarking) {
            register();
        }
        if (!isRegistered()) {
            return;
        }
        MetadataImage before = image;
        image = cluster.quorum.image();
        if (before.topics() != image.topics()
                || before.nodes() != image.nodes()
                || before.defaults() != image.defaults()) {
            reconcile();
        }
        mark(false);
        if (oldDisks.isUnreported(image, machine.disk.mark)) {
            reportMark();
        }
    }

    private void mark(boolean isStopping) {
        if (!isMarking) {
            oldDisks.next(image, List.of(machine.disk.mark), writes, isStopping, time.nowNs())
                    .ifPresent(number -> {
                        isMarking = true;
                        write(() -> {
                            machine.disk.mark = new OldDiskRule.Mark(machine.disk.mark.directory(), number);
                            isMarking = false;
                        });
                    });
        }
    }

    private void reportMark() {
        OldDiskRule.Mark mark = machine.disk.mark;
        cluster.quorum.apply(
                new MetadataCommand.ReportDiskMarks(machine.id, epoch, Map.of(mark.directory(), mark.number())));
    }

    boolean isHeard() {
        return isRegistered() && time.nowMs() - heardMs < SimulatedQuorum.SESSION_TIMEOUT_MS;
    }

    private void register() {
        Disk own = machine.disk;
        cluster.quorum.apply(new MetadataCommand.RegisterNode(
                SimulatedCluster.ID,
                machine.id,
                incarnation,
                List.of(),
                "metadata-" + machine.id,
                "partitions-" + machine.id,
                Optional.empty(),
                own.mark.directory(),
                own.replica == null ? Map.of() : Map.of(SimulatedCluster.PARTITION, own.replica.incarnation()),
                FeatureLevels.NEWEST));
        if (oldDisks.isOldCopy(cluster.quorum.image(), own.mark) && cluster.mistake != Mistake.DISKS_ARE_NOT_CHECKED) {
            stopOldCopy();
            return;
        }
        epoch = cluster.quorum.image().index();
        heardMs = time.nowMs();
        cluster.quorum.apply(
                new MetadataCommand.ReportDefaults(machine.id, epoch, machine.reportedFile(), List.of(1, 2, 3)));
    }

    private void stopOldCopy() {
        isMarking = true;
        if (replica != null) {
            replica.fail();
        }
        write(() -> {
            machine.disk.mark = new OldDiskRule.Mark(new UUID(machine.id, cluster.random.nextLong()), 0);
            machine.kill();
            machine.start();
        });
    }

    private void reconcile() {
        ReconcilePlan.Local local = new ReconcilePlan.Local(
                replica == null ? Set.of() : Set.of(SimulatedCluster.PARTITION), told, Map.of());
        for (ReconcilePlan.Action action : ReconcilePlan.of(image, machine.id, incarnation, local, this::config)
                .actions()) {
            switch (action) {
                case ReconcilePlan.Action.Add(PartitionSpec spec) -> add(spec);
                case ReconcilePlan.Action.Remove _, ReconcilePlan.Action.Keep _ -> discard();
            }
        }
    }

    private LogConfig config(TopicInfo topic) {
        if (!image.defaults().values().equals(configDefaults)) {
            configDefaults = image.defaults().values();
            config = TopicConfigs.resolve(
                    topic.configs(),
                    cluster.mistake == Mistake.NODE_FOLLOWS_ITS_OWN_FILE
                            ? machine.file
                            : NodeSettings.of(image, machine.id, machine.file).inForce());
            cluster.guarantees.configured(machine, config);
        }
        return cluster.mistake == Mistake.ONE_COPY_IS_ENOUGH ? config.withMinInsyncReplicas(1) : config;
    }

    private void add(PartitionSpec spec) {
        ReplicaId self = spec.replicaOn(machine.id).orElseThrow();
        if (replica == null || !replica.state().self().equals(self)) {
            discard();
            replica = SimulatedReplica.create(this, spec, self);
        }
        told.put(spec.partitionId(), spec);
        replica.configure(spec);
    }

    private void discard() {
        told.clear();
        if (replica != null) {
            replica.stop();
            replica = null;
            write(() -> machine.disk.clear());
        }
    }

    void write(Runnable durable) {
        machine.write(durable);
    }

    private void propose(MetadataCommand command) {
        isProposing = true;
        after(machine.sendMsPerRecord > 0 ? 100 : 5, () -> {
            isProposing = false;
            if (cluster.quorum.serves(machine)) {
                cluster.quorum.apply(command);
            }
        });
    }

    private void attend(PartitionInfo partition) {
        if (replica != null && replica.isServing() && replica.epoch() > partition.leaderEpoch()) {
            propose(new MetadataCommand.LeadersElected(
                    List.of(new ElectedLeader(SimulatedCluster.TOPIC, 0, machine.id, replica.epoch()))));
            return;
        }
        switch (isr.next(image, SimulatedCluster.PARTITION, partition, false, time.nowNs())) {
            case IsrChange.Rest _ -> {}
            case IsrChange.TransferLeadership(int to) -> replica.transferTo(to, TRANSFER_TIMEOUT_MS);
            case IsrChange.YieldLeadership(int to) -> {
                if (cluster.mistake != Mistake.SLOW_LEADER_STAYS) {
                    isr.yields(SimulatedCluster.PARTITION, time.nowNs());
                    replica.transferTo(to, YIELD_TIMEOUT_MS);
                }
            }
            case IsrChange.Renew _ -> throw new AssertionError("nothing is compacted");
            case IsrChange.Change change ->
                propose(new MetadataCommand.ChangeMembers(List.of(new MembersChange(
                        SimulatedCluster.TOPIC, 0, partition.members().generation(), change.kind(), change.nodes()))));
        }
    }

    /** Stops in an orderly way, in the order of {@code NodeStartup}. */
    void stop() {
        if (replica != null && replica.isServing()) {
            replica.state()
                    .mostComplete(replica.preference(), this::isAlive)
                    .ifPresent(to -> replica.transferTo(to.node(), TRANSFER_TIMEOUT_MS));
        }
        leaveAfterTransfer();
    }

    private void leaveAfterTransfer() {
        if (replica != null && replica.isTransferring()) {
            after(TICK_MS, this::leaveAfterTransfer);
            return;
        }
        hasLeft = true;
        if (isRegistered()) {
            mark(true);
        }
        propose(new MetadataCommand.FenceNode(machine.id, epoch));
        after(2 * TICK_MS, () -> {
            if (replica != null) {
                replica.stop();
            }
            after(TICK_MS, machine::kill);
        });
    }

    @Override
    public Optional<LedPartition> led(UUID partitionId) {
        return replica == null ? Optional.empty() : replica.led();
    }

    @Override
    public boolean hasFailed(UUID partitionId) {
        return replica != null && machine.disk.needsRepair;
    }

    @Override
    public boolean isSuspended(UUID partitionId) {
        return replica != null && replica.isSuspended();
    }

    @Override
    public int minInsyncReplicas(MetadataImage at, TopicInfo topic) {
        return cluster.mistake == Mistake.PAIR_SHRINKS_FOR_NOTHING
                ? 1
                : config(topic).minInsyncReplicas();
    }

    @Override
    public boolean isTransferring(UUID partitionId) {
        return replica != null && replica.isTransferring();
    }

    @Override
    public boolean isLeftBehind() {
        return machine.isMetadataHung;
    }

    /** No single route fails, so the probes report only whether the others have fenced this node. */
    @Override
    public NetworkState network() {
        if (machine.isCutOff || cluster.quorum.image().isLive(machine.id) || !isRegistered()) {
            return NetworkState.UNKNOWN;
        }
        Set<Integer> others = cluster.machines.stream()
                .filter(other -> other.isReachable() && cluster.quorum.image().isLive(other.id))
                .map(other -> other.id)
                .collect(Collectors.toSet());
        return new NetworkState(RouteTable.EMPTY, Map.of(), others, true);
    }

    @Override
    public boolean postponesRemoval(UUID partitionId) {
        return false;
    }
}
