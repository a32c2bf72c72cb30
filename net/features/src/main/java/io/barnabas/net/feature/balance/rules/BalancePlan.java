package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.MetadataCommand.PlannedMove;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.net.admin.message.balance.BalanceReport.Load;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The moves that take a cluster to its goals, and the reasons why it cannot reach others.
 *
 * @param steps in the order in which they should begin; at most one for each partition
 * @param stalled the partitions that have lost their majority during a move; an obstacle names them
 * @param isPostponed whether the nodes are not evened out yet, because one is away or has just joined
 * @param before the load of each node when the moves that are under way have ended
 * @param after the same when all steps have ended too
 */
public record BalancePlan(
        List<Step> steps,
        List<Obstacle> obstacles,
        Set<UUID> stalled,
        boolean isPostponed,
        Map<Integer, Load> before,
        Map<Integer, Load> after) {

    /**
     * One move.
     *
     * @param leader the node that sends the records
     * @param isCounterMove whether it only makes up for the step before it, and begins together with that one
     */
    public record Step(Move move, long generation, int leader, boolean isCounterMove) {

        public PlannedMove planned() {
            return new PlannedMove(move, generation);
        }
    }

    /**
     * The reason why a goal is not reached.
     *
     * @param text whole sentences, with advice where there is some
     */
    public record Obstacle(Move.Reason goal, Kind kind, String text) {}

    /** Whether a move is under way and not stalled. A stalled one may never end, so nothing may wait for it. */
    boolean advances(Move move) {
        return move.isUnderWay() && !stalled.contains(move.partitionId());
    }

    /** Returns this plan without the steps that have begun in a later input of the same nodes. */
    public BalancePlan withoutBegun(BalanceInput later) {
        Map<UUID, Move> moves = later.image().balance().moves();
        List<Step> rest = steps.stream()
                .filter(step -> !step.move().equals(moves.get(step.move().partitionId())))
                .toList();
        return rest.size() == steps.size()
                ? this
                : new BalancePlan(rest, obstacles, stalled, isPostponed, new ClusterModel(later).loads(), after);
    }

    /** The bytes that all steps copy. */
    public long bytes() {
        return steps.stream().mapToLong(step -> step.move().bytes()).sum();
    }
}
