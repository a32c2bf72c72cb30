package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.BalanceState;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.feature.balance.rules.Placed.Freedom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The planner's working copy of a {@link BalanceInput}: goals move replicas in it, and it keeps the load of each node. Moves that
 * are under way count as done.
 */
final class ClusterModel {

    /** The pause before a partition whose move was given up is moved again. */
    static final long RETRY_MS = 60_000;

    private static final Measure[] MEASURES = Measure.values();

    final BalanceInput input;
    final List<Placed> partitions = new ArrayList<>();
    /** The nodes that may get replicas. */
    final List<NodeModel> open;

    private final Map<Integer, NodeModel> hosts = new LinkedHashMap<>();
    private final Map<UUID, Placed> byId;
    /** In the order of their first change. */
    private final List<Placed> changed = new ArrayList<>();

    private final Set<Failed> failed = new HashSet<>();
    private final boolean[] isLive;
    private final boolean areAllFull;

    private record Failed(UUID partitionId, int node) {}

    ClusterModel(BalanceInput input) {
        this.input = input;
        MetadataImage image = input.image();
        Map<String, Integer> racks = new HashMap<>();
        isLive = new boolean[image.nodes().size()];
        for (NodeInfo node : image.nodes().values()) {
            String rack = node.rack().map(name -> "rack " + name).orElse("node " + node.id());
            racks.putIfAbsent(rack, racks.size());
            NodeLoad load = input.loads().get(node.id());
            isLive[hosts.size()] = !node.fenced();
            hosts.put(
                    node.id(),
                    new NodeModel(
                            node.id(),
                            hosts.size(),
                            racks.getOrDefault(rack, 0),
                            input.stateOf(node.id()),
                            load == null ? List.of() : load.volumes()));
        }
        open = hosts.values().stream().filter(NodeModel::isOpen).toList();
        int wellBelow = input.settings().diskMaxPercent() - NodeModel.MARGIN_PERCENT;
        areAllFull = open.stream().allMatch(host -> host.percentAfterwards() > wellBelow);
        image.topics().values().forEach(this::addTopic);
        byId = HashMap.newHashMap(partitions.size());
        partitions.forEach(partition -> byId.put(partition.id, partition));
        input.loads().forEach(this::addFigures);
        image.balance().moves().values().forEach(this::addLastMove);
        // Searches look at a few partitions of a node at a time, which must not all be of one topic.
        List<Placed> shuffled = new ArrayList<>(partitions);
        Collections.shuffle(shuffled, new SplittableRandom(1));
        for (Placed partition : shuffled) {
            restrict(partition, conditionOf(partition));
            count(partition, 1);
            for (NodeModel host : partition.hosts) {
                host.held.add(partition);
            }
            partition.hosts[0].led.add(partition);
            if (partition.info.reassignment().isPresent()) {
                partition.info.adding().forEach(node -> host(node).incomingBytes += partition.bytes);
                partition.info.removing().forEach(node -> host(node).outgoingBytes += partition.bytes);
            }
        }
    }

    private void addTopic(TopicInfo topic) {
        Placed.Spread spread = topic.partitions().size() > 1 ? new Placed.Spread(hosts.size()) : null;
        Long assignedMs = input.image().balance().assignedTopics().get(topic.id());
        boolean isPinned = assignedMs != null && isPinned(assignedMs == 0 ? input.nowMs() : assignedMs);
        for (PartitionInfo info : topic.partitions()) {
            List<Integer> wanted = info.wanted();
            NodeModel[] on = new NodeModel[wanted.size()];
            Arrays.setAll(on, i -> host(wanted.get(i)));
            Placed partition = new Placed(PartitionIds.of(topic.id(), info.partition()), topic, info, spread, on);
            restrict(partition, isPinned ? Freedom.PINNED : Freedom.FREE);
            partitions.add(partition);
        }
    }

    private boolean isPinned(long sinceMs) {
        return Math.max(0, input.nowMs() - sinceMs) < input.settings().manualHoldMs();
    }

    private void addFigures(int node, NodeLoad load) {
        for (NodeLoad.Replica replica : load.replicas()) {
            Placed partition = byId.get(replica.partitionId());
            if (partition != null) {
                partition.bytes = Math.max(partition.bytes, replica.bytes());
                if (partition.info.adding().contains(node) && hosts.containsKey(node)) {
                    // This part of the incoming replica is on the disk already.
                    host(node).incomingBytes -= replica.bytes();
                }
                if (replica.hasFailed()) {
                    failed.add(new Failed(partition.id, node));
                }
            }
        }
        for (NodeLoad.Traffic traffic : load.traffic()) {
            Placed partition = byId.get(traffic.partitionId());
            if (partition != null) {
                partition.bytesIn += traffic.in();
                partition.bytesOut += traffic.out();
            }
        }
        for (NodeLoad.Copy copy : load.copies()) {
            restrict(byId.get(copy.partitionId()), Freedom.BUSY);
        }
    }

    private void addLastMove(Move move) {
        long agoMs = input.nowMs() - move.endedMs();
        Placed partition = byId.get(move.partitionId());
        if (move.isUnderWay()) {
            restrict(partition, Freedom.BUSY);
        } else if (move.reason() == Move.Reason.MANUAL) {
            restrict(partition, isPinned(move.endedMs()) ? Freedom.PINNED : Freedom.FREE);
        } else if (waitsForRetry(move)) {
            restrict(partition, Freedom.BUSY);
        } else if (agoMs < input.settings().trafficWindowMs()) {
            boolean isFitted = move.reason() == Move.Reason.DISK_USE || move.reason() == Move.Reason.TRAFFIC;
            restrict(partition, isFitted && move.disk().isEmpty() ? Freedom.FITTED : Freedom.RESTING);
        }
    }

    /** Whether a move was given up so lately that its partition pauses. One that copied nothing needs no pause. */
    boolean waitsForRetry(Move last) {
        return last.reason() != Move.Reason.MANUAL
                && last.state() == Move.State.CANCELLED
                && !last.onlyRemoves()
                && input.nowMs() - last.endedMs() < RETRY_MS;
    }

    private static void restrict(@Nullable Placed partition, Freedom freedom) {
        if (partition != null && partition.allows(freedom)) {
            partition.freedom = freedom;
            partition.isPinned |= freedom == Freedom.PINNED;
        }
    }

    private Freedom conditionOf(Placed partition) {
        PartitionInfo info = partition.info;
        PartitionMembers members = info.members();
        int working = 0;
        boolean isMeasured = false;
        for (ReplicaName name : members.current()) {
            NodeModel host = hosts.get(name.node());
            if (host != null && works(partition, host) && !isRenamed(members, name)) {
                working++;
                isMeasured |= !host.volumes.isEmpty();
            }
        }
        // Either member of a pair has all records, and goes on without the other when it gets a new replica.
        if (working < (members.current().size() == 2 ? 1 : members.current().size() / 2 + 1)) {
            return Freedom.OFFLINE;
        }
        // In a cluster without a bucket, nothing ever clears this mark of a recovered _schemas.
        boolean isRepairing = info.needsRepairFromBucket() && info.leader() == PartitionInfo.NO_LEADER;
        if (info.reassignment().isPresent() || !members.next().isEmpty() || isRepairing || !isMeasured) {
            return Freedom.BUSY;
        }
        return working < partition.hosts.length ? Freedom.DEGRADED : Freedom.FREE;
    }

    private static boolean isRenamed(PartitionMembers members, ReplicaName name) {
        return !members.learners().isEmpty() && !members.voters().contains(name.node());
    }

    /** Whether a node is live, and its replica of a partition has not failed. */
    boolean works(Placed partition, NodeModel host) {
        return isLive[host.index] && (failed.isEmpty() || !failed.contains(new Failed(partition.id, host.id)));
    }

    /** Whether a replica may move off a full disk. One that is out of sync may, since it cannot catch up there. */
    boolean mayLeaveFullDisk(Placed partition, NodeModel host) {
        return partition.allows(Freedom.FITTED)
                || partition.freedom == Freedom.DEGRADED
                        && !partition.isPinned
                        && !partition.info.members().voters().contains(host.id);
    }

    /**
     * Returns how full a move that can wait may leave the node that takes a replica from another. That is {@link
     * NodeModel#MARGIN_PERCENT} below the limit, so that no replica has to move away again. If all nodes are fuller than that, as
     * when they share the disk of one machine, none can, and the receiver may get about as full as the other node is.
     */
    double limitOfReceivers(NodeModel from) {
        int wellBelow = input.settings().diskMaxPercent() - NodeModel.MARGIN_PERCENT;
        return areAllFull ? Math.max(wellBelow, from.percentAfterwards() + 1) : wellBelow;
    }

    NodeModel host(int id) {
        return Objects.requireNonNull(hosts.get(id), "a replica is on a node that is not registered");
    }

    Collection<NodeModel> hosts() {
        return hosts.values();
    }

    @Nullable
    Placed partition(UUID id) {
        return byId.get(id);
    }

    BalanceState state() {
        return input.image().balance();
    }

    List<Placed> changed() {
        return changed;
    }

    Map<Integer, BalanceReport.Load> loads() {
        Map<Integer, BalanceReport.Load> loads = new LinkedHashMap<>();
        hosts.forEach((id, host) -> loads.put(
                id,
                new BalanceReport.Load(
                        Math.round(host.load(Measure.REPLICAS)),
                        Math.round(host.load(Measure.LEADERS)),
                        Math.round(host.load(Measure.BYTES)),
                        Math.round(host.load(Measure.TRAFFIC)))));
        return loads;
    }

    /** Moves a replica. The new one takes the place of the old one in the list, so that preferred leadership goes with it. */
    void move(Placed partition, NodeModel from, NodeModel to, Move.Reason reason) {
        NodeModel[] next = partition.hosts.clone();
        next[Placed.indexIn(next, from)] = to;
        place(partition, next, reason);
    }

    /** Makes another replica the preferred leader. */
    void lead(Placed partition, NodeModel leader, Move.Reason reason) {
        NodeModel[] next = partition.hosts.clone();
        next[Placed.indexIn(next, leader)] = next[0];
        next[0] = leader;
        // A move of replicas that is planned already keeps its reason.
        place(partition, next, partition.reason == null ? reason : partition.reason);
    }

    void add(Placed partition, NodeModel host, Move.Reason reason) {
        NodeModel[] next = Arrays.copyOf(partition.hosts, partition.hosts.length + 1);
        next[next.length - 1] = host;
        place(partition, next, reason);
    }

    void remove(Placed partition, NodeModel host, Move.Reason reason) {
        place(
                partition,
                Arrays.stream(partition.hosts).filter(other -> other != host).toArray(NodeModel[]::new),
                reason);
    }

    private void place(Placed partition, NodeModel[] next, Move.Reason reason) {
        count(partition, -1);
        for (NodeModel host : next) {
            if (!partition.isOn(host)) {
                host.held.add(partition);
            }
        }
        if (next[0] != partition.hosts[0]) {
            next[0].led.add(partition);
        }
        partition.hosts = next;
        count(partition, 1);
        if (partition.reason == null) {
            changed.add(partition);
        }
        if (partition.reason == null || partition.reason == Move.Reason.LEADERS) {
            partition.reason = reason;
        }
    }

    /** Adds a partition to the figures of its nodes, or with a sign of -1 takes it out. */
    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private static void count(Placed partition, int sign) {
        NodeModel leader = partition.hosts[0];
        for (Measure measure : MEASURES) {
            leader.load[measure.ordinal()] += sign * partition.ofLeading(measure);
            double each = sign * partition.ofReplica(measure);
            for (NodeModel host : partition.hosts) {
                host.load[measure.ordinal()] += each;
            }
        }
        if (partition.spread != null) {
            partition.spread.leaders[leader.index] += sign;
            for (NodeModel host : partition.hosts) {
                partition.spread.replicas[host.index] += sign;
            }
        }
        if (partition.hosts != partition.original) {
            for (NodeModel host : partition.hosts) {
                host.incomingBytes += Placed.indexIn(partition.original, host) < 0 ? sign * partition.bytes : 0;
            }
            for (NodeModel host : partition.original) {
                host.outgoingBytes += partition.isOn(host) ? 0 : sign * partition.bytes;
            }
        }
    }
}
