package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.MetadataCommand.EndMoves;
import io.barnabas.metadata.rules.MetadataCommand.NewTarget;
import io.barnabas.metadata.rules.Redundancy;
import io.barnabas.metadata.rules.image.BalanceState;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import io.barnabas.net.admin.message.balance.BalanceSettings;
import io.barnabas.net.admin.message.balance.NodeLoad;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Decides which moves have ended, and which of the balancer's are redirected or reverted to preserve {@link Redundancy}. */
public final class MoveWatch {

    /** The time for which a move waits for its preferred replica to take over leadership. */
    static final long LEADER_WAIT_MS = 10_000;

    /** The time for which a move waits for a new replica that is down or not reported. It uses the budget meanwhile. */
    static final long NODE_WAIT_MS = 300_000;

    private static final int MOST_AT_ONCE = 10_000;

    /** By partition id, since when the replicas have arrived and the leader has not changed yet. */
    private Map<UUID, Long> arrivedMs = Map.of();

    /** Since when new replicas have been missing from the reports. */
    private final Map<NewReplica, Long> unreportedMs = new HashMap<>();

    private record NewReplica(Move move, int node) {}

    private sealed interface Verdict {}

    private record Redirected(NewTarget target) implements Verdict {}

    private enum Progress implements Verdict {
        GOES_ON,
        FINISHED,
        ABANDONED
    }

    /** Returns the command that brings the balancer's state up to date; empty when it is. */
    public Optional<EndMoves> look(BalanceInput input) {
        BalanceState state = input.image().balance();
        BalanceSettings settings = input.settings();
        long forgetBeforeMs = input.nowMs()
                - Math.max(ClusterModel.RETRY_MS, Math.max(settings.manualHoldMs(), settings.trafficWindowMs()));
        MovingReplicas replicas = new MovingReplicas(input);
        List<UUID> finished = new ArrayList<>();
        List<UUID> abandoned = new ArrayList<>();
        List<NewTarget> redirected = new ArrayList<>();
        Map<UUID, Long> arrived = new HashMap<>();
        boolean hasOld =
                state.assignedTopics().values().stream().anyMatch(since -> since == 0 || since < forgetBeforeMs);
        for (Move move : state.moves().values()) {
            if (!move.isUnderWay()) {
                hasOld |= move.endedMs() < forgetBeforeMs;
            } else if (finished.size() + abandoned.size() + redirected.size() < MOST_AT_ONCE) {
                switch (progress(input, replicas, move, arrived)) {
                    case Progress.FINISHED -> finished.add(move.partitionId());
                    case Progress.ABANDONED -> abandoned.add(move.partitionId());
                    case Progress.GOES_ON -> {}
                    case Redirected(NewTarget target) -> redirected.add(target);
                }
            }
        }
        arrivedMs = arrived;
        unreportedMs
                .keySet()
                .removeIf(replica ->
                        !replica.move().equals(state.moves().get(replica.move().partitionId())));
        boolean hasDeleted = state.replicationFactors().keySet().stream()
                .anyMatch(topic -> input.image().topic(topic).isEmpty());
        return finished.isEmpty() && abandoned.isEmpty() && redirected.isEmpty() && !hasOld && !hasDeleted
                ? Optional.empty()
                : Optional.of(new EndMoves(input.nowMs(), finished, abandoned, forgetBeforeMs, redirected));
    }

    private Verdict progress(BalanceInput input, MovingReplicas replicas, Move move, Map<UUID, Long> arrived) {
        Optional<PartitionInfo> found = input.image().partitionOf(move.partitionId());
        if (found.isEmpty()) {
            return Progress.FINISHED;
        }
        PartitionInfo partition = found.get();
        if (move.disk().isPresent()) {
            return betweenDisks(input, replicas, move, move.disk().get());
        }
        if (move.reason() == Move.Reason.MANUAL) {
            return partition.reassignment().isEmpty() ? Progress.FINISHED : Progress.GOES_ON;
        }
        if (partition.reassignment().isPresent()) {
            return betweenNodes(input, replicas, move, partition);
        }
        int preferred = partition.replicas().getFirst();
        long sinceMs = arrivedMs.getOrDefault(move.partitionId(), input.nowMs());
        arrived.put(move.partitionId(), sinceMs);
        boolean waitsForLeader = partition.leader() != preferred
                && input.stateOf(preferred) == NodeState.OPEN
                && Math.abs(input.nowMs() - sinceMs) < LEADER_WAIT_MS;
        return waitsForLeader ? Progress.GOES_ON : Progress.FINISHED;
    }

    private Verdict betweenNodes(BalanceInput input, MovingReplicas replicas, Move move, PartitionInfo partition) {
        PartitionMembers members = partition.members();
        Set<Integer> inSync = members.voters().stream()
                .filter(node -> replicas.isHealthy(node, move.partitionId()))
                .collect(Collectors.toSet());
        Set<Integer> failed = partition.adding().stream()
                .filter(node -> cannotTake(input, replicas, move, node)
                        && !members.voters().contains(node))
                .collect(Collectors.toSet());
        List<Integer> target = new Redundancy(input.image(), partition, inSync).safeTarget(partition.wanted(), failed);
        if (target.equals(partition.wanted())) {
            return Progress.GOES_ON;
        }
        return target.stream().anyMatch(move.adding()::contains)
                ? new Redirected(new NewTarget(move.partitionId(), members.generation(), target))
                : Progress.ABANDONED;
    }

    private boolean cannotTake(BalanceInput input, MovingReplicas replicas, Move move, int node) {
        NodeState state = input.stateOf(node);
        Optional<NodeLoad.Replica> replica = replicas.on(node, move.partitionId());
        if (state == NodeState.LOST
                || state == NodeState.DECOMMISSIONED
                || input.awayMs().getOrDefault(node, 0L) >= NODE_WAIT_MS
                || replica.filter(NodeLoad.Replica::hasFailed).isPresent()) {
            return true;
        }
        Optional<NodeLoad.Volume> volume = replica.flatMap(reported -> replicas.volumeOf(node, reported));
        if (volume.isPresent()) {
            unreportedMs.remove(new NewReplica(move, node));
            return volume.get().roomBytes() == 0;
        }
        NodeLoad load = input.loads().get(node);
        long sinceMs = unreportedMs.computeIfAbsent(new NewReplica(move, node), _ -> input.nowMs());
        return load != null && load.volumes().stream().allMatch(any -> any.roomBytes() == 0)
                || Math.abs(input.nowMs() - sinceMs) >= NODE_WAIT_MS;
    }

    private static Progress betweenDisks(
            BalanceInput input, MovingReplicas replicas, Move move, Move.Directory target) {
        NodeLoad load = input.loads().get(target.node());
        boolean goesOn = load == null
                ? input.image().isLive(target.node())
                : replicas.copy(target.node(), move.partitionId()).isPresent();
        if (goesOn) {
            return Progress.GOES_ON;
        }
        boolean hasArrived = replicas.on(target.node(), move.partitionId())
                .flatMap(replica -> replicas.volumeOf(target.node(), replica))
                .filter(volume -> volume.directory().equals(target.path()))
                .isPresent();
        return hasArrived || move.reason() == Move.Reason.MANUAL ? Progress.FINISHED : Progress.ABANDONED;
    }
}
