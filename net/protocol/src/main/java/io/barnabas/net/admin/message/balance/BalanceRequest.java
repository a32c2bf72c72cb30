package io.barnabas.net.admin.message.balance;

import java.util.List;

/**
 * A question or an order for the balancer. Its components are the fields of the JSON that commands and the console send.
 *
 * @param topics for {@link Action#SET_REPLICATION_FACTOR}
 * @param sharesRacks whether a replication factor above the number of racks is wanted
 * @param nodes for {@link Action#DECOMMISSION} and {@link Action#UNDO_DECOMMISSION}
 * @param dryRun whether an order is only checked and planned
 */
public record BalanceRequest(
        Action action,
        List<String> topics,
        int replicationFactor,
        boolean sharesRacks,
        List<Integer> nodes,
        boolean dryRun) {

    /** The kind of request. */
    public enum Action {
        /** Asks what the balancer does and will do in its mode. */
        STATUS,
        /** Asks what {@link #APPLY} would do. */
        PLAN,
        APPLY,
        /** Withdraws {@link #APPLY}. */
        STOP,
        SET_REPLICATION_FACTOR,
        DECOMMISSION,
        UNDO_DECOMMISSION;

        public boolean isOrder() {
            return this != STATUS && this != PLAN;
        }
    }

    public static BalanceRequest of(Action action) {
        return new BalanceRequest(action, List.of(), 0, false, List.of(), false);
    }

    public static BalanceRequest forNodes(Action action, List<Integer> nodes, boolean dryRun) {
        return new BalanceRequest(action, List.of(), 0, false, nodes, dryRun);
    }
}
