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
 * Chooses the steps of a plan that begin now. The moves that a node sends stay within {@code balance.budget.bytes}, but one move or
 * exchange is always allowed, however large. Each sender has a limit of its speed, so a node receives from several of them at once. A
 * step that has to wait for a node is not overtaken there by later ones.
 */
public final class MoveBudget {

    static final int MOST_MOVES_OF_A_NODE = 200;

    static final int MOST_SENDERS = 8;

    /** About 150 KB in one entry of the metadata log. */
    static final int MOST_AT_ONCE = 2_000;

    private final long budgetBytes;
    private final Map<Integer, Use> uses = new HashMap<>();

    private static final class Use {
        long sentBytes;
        final Set<Integer> senders = new HashSet<>();
        int moves;
        boolean movesBetweenDisks;
        boolean sendsNoMore;
        boolean receivesNoMore;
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
                budget.take(move, leader);
            }
        }
        List<Step> chosen = new ArrayList<>();
        boolean hasBegunPrevious = false;
        for (Step step : plan.steps()) {
            // The two moves of an exchange begin together, since one alone makes the cluster more uneven.
            hasBegunPrevious = step.isCounterMove()
                    ? hasBegunPrevious
                    : chosen.size() < MOST_AT_ONCE && budget.allows(step.move(), step.leader());
            if (hasBegunPrevious) {
                budget.take(step.move(), step.leader());
                chosen.add(step);
            }
        }
        return chosen;
    }

    private static int senderOf(Move move, int leader) {
        return move.disk().map(Move.Directory::node).orElse(leader);
    }

    private Use useOf(int node) {
        return uses.computeIfAbsent(node, _ -> new Use());
    }

    private boolean allows(Move move, int leader) {
        int sender = senderOf(move, leader);
        Use from = useOf(sender);
        boolean exceeds = move.bytes() > 0 && from.sentBytes > 0 && from.sentBytes + move.bytes() > budgetBytes;
        from.sendsNoMore |= exceeds || from.moves >= MOST_MOVES_OF_A_NODE;
        boolean allows = !from.sendsNoMore && !(move.disk().isPresent() && from.movesBetweenDisks);
        for (int node : move.adding()) {
            Use to = useOf(node);
            boolean isCrowded = move.bytes() > 0 && to.senders.size() >= MOST_SENDERS && !to.senders.contains(sender);
            to.receivesNoMore |= isCrowded || to.moves >= MOST_MOVES_OF_A_NODE;
            allows &= !to.receivesNoMore;
        }
        return allows;
    }

    private void take(Move move, int leader) {
        int sender = senderOf(move, leader);
        Use from = useOf(sender);
        from.sentBytes += move.bytes();
        from.moves++;
        from.movesBetweenDisks |= move.disk().isPresent();
        for (int node : move.adding()) {
            useOf(node).moves++;
            if (move.bytes() > 0) {
                useOf(node).senders.add(sender);
            }
        }
    }
}
