package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The rules that every step has to keep, stated without the planner's classes. */
final class PlanChecks {

    static final Set<Reason> NEEDED = Set.of(Reason.HEAL, Reason.DECOMMISSION, Reason.REPLICATION_FACTOR);

    private PlanChecks() {}

    static void keepsTheRules(BalanceInput input, BalancePlan.Step step) {
        Move move = step.move();
        PartitionInfo partition = input.image().partitionOf(move.partitionId()).orElseThrow();
        require(move, "begins from the present replicas", move.from().equals(partition.replicas()));
        require(move, "leaves moving partitions alone", partition.reassignment().isEmpty());
        require(
                move,
                "names no node twice",
                new HashSet<>(move.to()).size() == move.to().size());
        require(
                move,
                "fills only open nodes",
                move.adding().stream().allMatch(node -> input.stateOf(node) == NodeState.OPEN));
        if (!NEEDED.contains(move.reason())) {
            require(
                    move,
                    "keeps the replication factor",
                    move.to().size() == move.from().size());
            require(move, "keeps the racks", racks(input, move.to()) >= racks(input, move.from()));
            require(move, "has all replicas live", move.from().stream().allMatch(input.image()::isLive));
            require(
                    move,
                    "takes nothing from drained nodes",
                    move.from().stream()
                            .allMatch(node -> move.to().contains(node) || input.stateOf(node) == NodeState.OPEN));
            Move last = input.image().balance().moves().get(move.partitionId());
            require(
                    move,
                    "leaves manual moves alone",
                    last == null
                            || last.reason() != Reason.MANUAL
                            || input.nowMs() - last.endedMs()
                                    >= input.settings().manualHoldMs());
        }
    }

    private static long racks(BalanceInput input, List<Integer> nodes) {
        return nodes.stream()
                .map(node -> input.image().node(node).orElseThrow().rack().orElse("node " + node))
                .distinct()
                .count();
    }

    private static void require(Move move, String rule, boolean holds) {
        if (!holds) {
            throw new AssertionError("a step has to keep the rule '" + rule + "': " + move);
        }
    }
}
