package io.barnabas.net.node;

import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.MetadataDisk;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.image.BalanceState;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.node.rules.ElectionsFirst;
import io.barnabas.net.node.rules.IsrChange;
import io.barnabas.net.node.rules.IsrRule;
import io.barnabas.net.node.rules.IsrSchedule;
import io.barnabas.net.node.rules.LeaderReturns;
import io.barnabas.net.node.settings.NodeConfig.LeaderBalance;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the in-sync replicas (ISR) and the leaders of this node's partitions as they should be: proposes to the metadata
 * quorum to add replicas that have caught up and to remove those that are behind or lost, and transfers leadership. All
 * decisions are in the metadata only, so that the next leader goes on with them. It checks the partitions that the {@link
 * IsrSchedule} names, and those with work left over. All state belongs to the thread of its task.
 */
final class IsrController implements IsrRule.Node {

    private static final Logger LOG = LoggerFactory.getLogger(IsrController.class);

    /** About 400 KB in one entry of the metadata log. */
    static final int MOST_CHANGES_AT_ONCE = 10_000;

    /** A partition takes no records during its transfer, so transfers must not queue up. */
    static final int MOST_TRANSFERS_AT_ONCE = 1_000;

    /** Each renewal is an entry of its own in the metadata log. */
    static final int MOST_RENEWALS_AT_ONCE = 100;

    private final int nodeId;
    private final MetadataQuorum quorum;
    private final PartitionHost host;
    private final Optional<LeaderReturns> returns;
    private final Supplier<NetworkState> network;
    private final ToIntBiFunction<MetadataImage, TopicInfo> minInsyncReplicas;
    private final LongSupplier clockNs;
    private final IsrSchedule schedule;
    private final IsrRule rule;
    private final ElectionsFirst electionsFirst = new ElectionsFirst();
    private final Set<UUID> transferring = ConcurrentHashMap.newKeySet();
    private final Set<UUID> renewing = new HashSet<>();

    /** Partitions whose renewal has ended, successfully or not; added by other threads. */
    private final Queue<UUID> renewed = new ConcurrentLinkedQueue<>();
    /** Partitions whose proposal or transfer has ended, successfully or not; added by other threads. */
    private final Queue<UUID> ended = new ConcurrentLinkedQueue<>();
    /** Partitions that need a change of members, and had no room in a proposal. */
    private final SequencedSet<UUID> waitingChanges = new LinkedHashSet<>();
    /** Partitions with replicas that leave the ISR when {@link #electionsFirst} allows it. */
    private final Set<UUID> postponed = new LinkedHashSet<>();
    /** Partitions that may need a transfer, and wait for room among those under way. */
    private final SequencedSet<UUID> waitingTransfers = new LinkedHashSet<>();
    /** The waiting transfers that return leadership to the preferred replica. */
    private final Set<UUID> toBalance = new HashSet<>();

    private Map<UUID, Move> seenMoves = Map.of();

    private volatile boolean proposing;

    /** @param lagTime {@code replica.lag.time.max.ms} */
    IsrController(
            int nodeId,
            MetadataQuorum quorum,
            PartitionHost host,
            LeaderBalance balance,
            Duration lagTime,
            ToIntBiFunction<MetadataImage, TopicInfo> minInsyncReplicas,
            Supplier<NetworkState> network,
            LongSupplier clockNs) {
        this.network = network;
        this.minInsyncReplicas = minInsyncReplicas;
        this.nodeId = nodeId;
        this.quorum = quorum;
        this.host = host;
        this.clockNs = clockNs;
        long nowNs = clockNs.getAsLong();
        this.returns = balance.enabled()
                ? Optional.of(new LeaderReturns(nodeId, balance.interval(), nowNs))
                : Optional.empty();
        this.schedule = new IsrSchedule(nodeId, lagTime.toNanos(), nowNs);
        this.rule = new IsrRule(nodeId, this, schedule);
    }

    Task task() {
        return new Task("checking the ISR of the partitions that this node leads", Duration.ofMillis(250), this::check);
    }

    private void check() {
        long now = clockNs.getAsLong();
        int room = proposing ? 0 : MOST_CHANGES_AT_ONCE;
        List<UUID> changed = host.takeChanged();
        // Before the image is read: a renewal names no generation, so one that an older image repeats would take
        // effect.
        for (UUID id = renewed.poll(); id != null; id = renewed.poll()) {
            renewing.remove(id);
            ended.add(id);
        }
        MetadataImage image = quorum.image();
        Set<UUID> due = schedule.due(image, changed, host::isAlive, network.get(), now);
        for (UUID id = ended.poll(); id != null; id = ended.poll()) {
            due.add(id);
        }
        balanceIfDue(image, now);
        addAwaited(image.balance(), due);
        if (!postponesRemovals(image, due, now)) {
            waitingChanges.addAll(postponed);
            postponed.clear();
        }
        move(waitingChanges, room, due);
        move(waitingTransfers, MOST_TRANSFERS_AT_ONCE - transferring.size(), due);
        Map<UUID, MembersChange> changes = new LinkedHashMap<>();
        for (UUID id : due) {
            attend(image, id, now).ifPresent(change -> {
                if (changes.size() < room) {
                    changes.put(id, change);
                } else {
                    waitingChanges.add(id);
                }
            });
        }
        propose(changes);
    }

    /** Counts the partitions without a leader only when there is much to do, since that reads all partitions. */
    private boolean postponesRemovals(MetadataImage image, Set<UUID> due, long now) {
        if (!electionsFirst.isPostponing() && due.size() < ElectionsFirst.MANY) {
            return false;
        }
        List<UUID> electing = image.partitionIds(partition -> !image.isLive(partition.leader())
                && partition.replicas().contains(nodeId)
                && hasLiveMajority(image, partition.members().voters()));
        return electionsFirst.postpones(electing.size(), now);
    }

    private static boolean hasLiveMajority(MetadataImage image, Set<Integer> voters) {
        return 2 * voters.stream().filter(image::isLive).count() > voters.size();
    }

    private void balanceIfDue(MetadataImage image, long now) {
        List<UUID> misplaced = returns.map(rule -> rule.due(image, now)).orElse(List.of());
        toBalance.addAll(misplaced);
        waitingTransfers.addAll(misplaced);
    }

    /** Adds the partitions whose leader the balancer wants changed, which need not have changed in the metadata. */
    private void addAwaited(BalanceState state, Set<UUID> due) {
        if (state.run().isPresent() && !state.moves().equals(seenMoves)) {
            state.moves().keySet().stream().filter(state::awaitsPreferredLeader).forEach(due::add);
        }
        seenMoves = state.moves();
    }

    private static void move(SequencedSet<UUID> waiting, int count, Set<UUID> due) {
        for (int moved = 0; moved < count && !waiting.isEmpty(); moved++) {
            due.add(waiting.removeFirst());
        }
    }

    /** Begins the transfer that a partition needs, or returns the change of members that it needs. */
    private Optional<MembersChange> attend(MetadataImage image, UUID id, long now) {
        boolean balanceNow = toBalance.remove(id) || image.balance().awaitsPreferredLeader(id);
        Optional<PartitionInfo> found =
                image.partitionOf(id).filter(known -> known.replicas().contains(nodeId));
        if (found.isEmpty()) {
            schedule.notLed(id);
            return Optional.empty();
        }
        PartitionInfo partition = found.get();
        return switch (rule.next(image, id, partition, balanceNow, now)) {
            case IsrChange.Rest rest -> Optional.empty();
            case IsrChange.TransferLeadership(int node) -> {
                if (transferring.size() < MOST_TRANSFERS_AT_ONCE) {
                    transfer(image, id, node, () -> host.handOver(id, node));
                } else {
                    waitingTransfers.add(id);
                    if (balanceNow) {
                        toBalance.add(id);
                    }
                }
                yield Optional.empty();
            }
            case IsrChange.YieldLeadership(int node) -> {
                if (transferring.size() >= MOST_TRANSFERS_AT_ONCE) {
                    waitingTransfers.add(id);
                } else {
                    LOG.warn("{}: all followers lag behind this leader, so its link may be slow", name(image, id));
                    rule.yields(id, now);
                    transfer(image, id, node, () -> host.yieldTo(id, node));
                }
                yield Optional.empty();
            }
            case IsrChange.Renew(int node) -> {
                renew(image, id, partition, node);
                yield Optional.empty();
            }
            case IsrChange.Change change ->
                Optional.of(new MembersChange(
                        image.topicOf(id).orElseThrow().id(),
                        partition.partition(),
                        partition.members().generation(),
                        change.kind(),
                        change.nodes()));
        };
    }

    @Override
    public Optional<LedPartition> led(UUID id) {
        return host.led(id);
    }

    @Override
    public boolean hasFailed(UUID id) {
        return host.replica(id)
                .filter(replica -> replica.status().failure().isPresent())
                .isPresent();
    }

    @Override
    public boolean isSuspended(UUID id) {
        return host.isSuspended(id);
    }

    @Override
    public int minInsyncReplicas(MetadataImage image, TopicInfo topic) {
        return minInsyncReplicas.applyAsInt(image, topic);
    }

    @Override
    public boolean isTransferring(UUID id) {
        return transferring.contains(id);
    }

    @Override
    public boolean isLeftBehind() {
        return quorum.disk() == MetadataDisk.LEFT_BEHIND;
    }

    @Override
    public NetworkState network() {
        return network.get();
    }

    @Override
    public boolean postponesRemoval(UUID id) {
        if (electionsFirst.isPostponing()) {
            postponed.add(id);
        }
        return electionsFirst.isPostponing();
    }

    private static String name(MetadataImage image, UUID id) {
        return image.topicOf(id).orElseThrow().name() + "-" + PartitionIds.partition(id);
    }

    private void transfer(MetadataImage image, UUID id, int node, Supplier<CompletableFuture<Void>> handOver) {
        if (transferring.add(id)) {
            String name = name(image, id);
            LOG.info("{}: transferring leadership to node {}", name, node);
            // The calling thread may have to carry out other steps of the replica, which read its files.
            Thread.startVirtualThread(() -> Callbacks.whenComplete(handOver.get(), (done, error) -> {
                transferring.remove(id);
                ended.add(id);
                if (error != null) {
                    LOG.info("{}: leadership is not transferred yet: {}", name, error.toString());
                }
            }));
        }
    }

    private void renew(MetadataImage image, UUID id, PartitionInfo partition, int node) {
        if (renewing.size() >= MOST_RENEWALS_AT_ONCE) {
            waitingChanges.add(id);
        } else if (renewing.add(id)) {
            TopicInfo topic = image.topicOf(id).orElseThrow();
            var _ = quorum.propose(new MetadataCommand.RenewReplica(topic.id(), partition.partition(), node))
                    .whenComplete((_, _) -> renewed.add(id));
        }
    }

    private void propose(Map<UUID, MembersChange> changes) {
        if (changes.isEmpty()) {
            return;
        }
        proposing = true;
        changes.values().forEach(change -> LOG.debug("{}", change));
        Callbacks.whenComplete(
                quorum.propose(new MetadataCommand.ChangeMembers(List.copyOf(changes.values()))), (result, error) -> {
                    ended.addAll(changes.keySet());
                    proposing = false;
                    if (error != null) {
                        LOG.info(
                                "the replica sets of {} partitions cannot be changed yet: {}",
                                changes.size(),
                                error.toString());
                    }
                });
    }
}
