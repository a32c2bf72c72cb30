package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.feature.balance.rules.Picture.NodeState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The rules that every step has to keep, stated without the planner's classes. */
final class PlanChecks {

    static final Set<Reason> NEEDED = Set.of(Reason.HEAL, Reason.DECOMMISSION, Reason.REPLICATION_FACTOR);

    private PlanChecks() {}

    static void keepsTheRules(Picture picture, Plan.Step step) {
        Move move = step.move();
        PartitionInfo partition =
                picture.image().partitionOf(move.partitionId()).orElseThrow();
        require(move, "begins from the present replicas", move.from().equals(partition.replicas()));
        require(move, "leaves moving partitions alone", partition.reassignment().isEmpty());
        require(
                move,
                "names no node twice",
                new HashSet<>(move.to()).size() == move.to().size());
        require(
                move,
                "fills only open nodes",
                move.adding().stream().allMatch(node -> picture.stateOf(node) == NodeState.OPEN));
        if (!NEEDED.contains(move.reason())) {
            require(
                    move,
                    "keeps the replication factor",
                    move.to().size() == move.from().size());
            require(move, "keeps the racks", racks(picture, move.to()) >= racks(picture, move.from()));
            require(move, "has all replicas live", move.from().stream().allMatch(picture.image()::isLive));
            require(
                    move,
                    "takes nothing from drained nodes",
                    move.from().stream()
                            .allMatch(node -> move.to().contains(node) || picture.stateOf(node) == NodeState.OPEN));
            Move last = picture.image().balance().moves().get(move.partitionId());
            require(
                    move,
                    "leaves manual moves alone",
                    last == null
                            || last.reason() != Reason.MANUAL
                            || picture.nowMs() - last.endedMs()
                                    >= picture.settings().manualHoldMs());
        }
    }

    private static long racks(Picture picture, List<Integer> nodes) {
        return nodes.stream()
                .map(node -> picture.image().node(node).orElseThrow().rack().orElse("node " + node))
                .distinct()
                .count();
    }

    private static void require(Move move, String rule, boolean holds) {
        if (!holds) {
            throw new AssertionError("a step has to keep the rule '" + rule + "': " + move);
        }
    }
}
