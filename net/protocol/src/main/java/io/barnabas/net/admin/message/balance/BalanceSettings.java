package io.barnabas.net.admin.message.balance;

import java.util.Optional;

/**
 * The settings {@code balance.*} that are in force.
 *
 * @param movesLeaders {@code auto.leader.rebalance.enable}
 * @param voters the number of voters that the operator has asked for; empty for three or more
 * @param manualHoldMs the time for which a partition stays where an operator has put it
 * @param budgetBytes the bytes of the moves that a node takes part in at the same time
 */
public record BalanceSettings(
        Mode mode,
        boolean movesLeaders,
        Optional<Integer> voters,
        long intervalMs,
        long healAfterMs,
        long manualHoldMs,
        long trafficWindowMs,
        int diskMaxPercent,
        long budgetBytes) {

    /** The goals that the balancer pursues by itself. Each mode includes those before it. */
    public enum Mode {
        OFF,
        LEADERS,
        HEAL,
        ALL;

        public boolean includes(Mode other) {
            return compareTo(other) >= 0;
        }
    }
}
