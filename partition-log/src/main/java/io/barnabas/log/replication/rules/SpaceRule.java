package io.barnabas.log.replication.rules;

import java.util.function.IntPredicate;

/**
 * Decides whether the voters of a partition have room for more records. A leader that accepted records without that could
 * commit neither them nor the transaction markers behind them, and its successor could not begin to serve.
 *
 * @param minInsyncReplicas {@code min.insync.replicas}
 * @param hasRoom whether a node is alive and the disk of its replica is not full
 */
public record SpaceRule(Members members, int minInsyncReplicas, IntPredicate hasRoom) {

    /** Whether the voters with room are enough to commit. */
    public boolean canCommit() {
        return members.quorumOffset(minInsyncReplicas, member -> hasRoom.test(member.node()) ? 0 : -1) == 0;
    }

    /** Whether one of two voters has room and may go on alone, once the other has left the ISR. */
    public boolean canGoOnAlone() {
        return minInsyncReplicas <= 1
                && members.current().size() == 2
                && members.current().stream().anyMatch(member -> hasRoom.test(member.node()));
    }
}
