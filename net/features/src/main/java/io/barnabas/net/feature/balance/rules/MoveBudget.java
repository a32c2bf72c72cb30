package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.feature.balance.rules.BalancePlan.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the steps of a plan that begin now. The moves that a node takes part in stay within {@code balance.budget.bytes},
 * but one move or exchange is always allowed, however large. A step that has to wait for a node is not overtaken there by later ones.
 */
public final class MoveBudget {

    static final int MOST_MOVES_OF_A_NODE = 200;

    /** About 150 KB in one entry of the metadata log. */
    static final int MOST_AT_ONCE = 2_000;

    private final long budgetBytes;
    private final Map<Integer, Use> uses = new HashMap<>();

    private static final class Use {
        long bytes;
        int moves;
        boolean movesBetweenDisks;
        boolean isClosed;
    }

    private MoveBudget(long budgetBytes) {
        this.budgetBytes = budgetBytes;
    }

    public static List<Step> select(BalanceInput input, BalancePlan plan) {
        MoveBudget budget = new MoveBudget(input.settings().budgetBytes());
        for (Move move : input.image().balance().moves().values()) {
            // A manual move may wait for ever, and must not hold up healing.
            if (plan.advances(move) && move.reason() != Move.Reason.MANUAL) {
                int leader = input.image()
                        .partitionOf(move.partitionId())
                        .map(PartitionInfo::leader)
                        .orElse(PartitionInfo.NO_LEADER);
                budget.take(move, nodesOf(move, leader));
            }
        }
        List<Step> chosen = new ArrayList<>();
        boolean hasBegunPrevious = false;
        for (Step step : plan.steps()) {
            Set<Integer> nodes = nodesOf(step.move(), step.leader());
            // The two moves of an exchange begin together, since one alone makes the cluster more uneven.
            hasBegunPrevious = step.isCounterMove()
                    ? hasBegunPrevious
                    : chosen.size() < MOST_AT_ONCE && budget.allows(step.move(), nodes);
            if (hasBegunPrevious) {
                budget.take(step.move(), nodes);
                chosen.add(step);
            }
        }
        return chosen;
    }

    /** Returns the nodes that send or write for a move. */
    private static Set<Integer> nodesOf(Move move, int leader) {
        if (move.disk().isPresent()) {
            return Set.of(move.disk().get().node());
        }
        Set<Integer> nodes = new HashSet<>(move.adding());
        nodes.add(leader);
        return nodes;
    }

    private Use useOf(int node) {
        return uses.computeIfAbsent(node, _ -> new Use());
    }

    private boolean allows(Move move, Set<Integer> nodes) {
        boolean allows = true;
        for (int node : nodes) {
            Use use = useOf(node);
            boolean exceeds = move.bytes() > 0 && use.bytes > 0 && use.bytes + move.bytes() > budgetBytes;
            use.isClosed |= exceeds || use.moves >= MOST_MOVES_OF_A_NODE;
            allows &= !use.isClosed && !(move.disk().isPresent() && use.movesBetweenDisks);
        }
        return allows;
    }

    private void take(Move move, Set<Integer> nodes) {
        for (int node : nodes) {
            Use use = useOf(node);
            use.bytes += move.bytes();
            use.moves++;
            use.movesBetweenDisks |= move.disk().isPresent();
        }
    }
}
