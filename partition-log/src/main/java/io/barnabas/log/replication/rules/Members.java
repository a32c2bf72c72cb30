package io.barnabas.log.replication.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The members of a partition, as the cluster's metadata has them. During a change (Raft's joint configuration) each decision
 * needs a majority of the current members and a majority of the next ones.
 *
 * @param generation grows with each change; votes and copies count only between replicas that know the same one
 * @param current the voters
 * @param next the voters after the change that is under way; empty when there is none
 * @param learners replicas that are sent the log but do not vote, and whose copies do not count
 */
public record Members(long generation, Set<ReplicaId> current, Set<ReplicaId> next, Set<ReplicaId> learners) {

    private static final Comparator<ReplicaId> BY_NODE =
            Comparator.comparingInt(ReplicaId::node).thenComparingLong(ReplicaId::incarnation);

    public Members {
        if (current.isEmpty()) {
            throw new IllegalArgumentException("a partition without members");
        }
        current = Set.copyOf(current);
        next = Set.copyOf(next);
        learners = Set.copyOf(learners);
    }

    /** Creates members of which no change is under way. */
    public static Members of(long generation, ReplicaId... current) {
        return new Members(generation, Set.of(current), Set.of(), Set.of());
    }

    /** Whether a replica votes and its copy of the log counts. */
    public boolean isVoter(ReplicaId replica) {
        return current.contains(replica) || next.contains(replica);
    }

    /** All replicas that are sent the log, in the same order in every process, so that a seed replays a test. */
    public Set<ReplicaId> all() {
        Set<ReplicaId> all = new TreeSet<>(BY_NODE);
        all.addAll(current);
        all.addAll(next);
        all.addAll(learners);
        return all;
    }

    /** Whether the members that meet a condition are a majority; during a change, of the current and of the next members. */
    public boolean isMajority(Predicate<ReplicaId> holds) {
        return isMajority(current, holds) && (next.isEmpty() || isMajority(next, holds));
    }

    private static boolean isMajority(Set<ReplicaId> of, Predicate<ReplicaId> holds) {
        int holding = 0;
        for (ReplicaId member : of) {
            holding += holds.test(member) ? 1 : 0;
        }
        return 2 * holding > of.size();
    }

    /**
     * Returns the offset up to which enough members hold the log.
     *
     * @param minInsyncReplicas the least number of members needed, even where a majority is fewer
     * @param heldBy gives the offset up to which a member holds the log durably, -1 when that is not known
     * @return -1 when there are fewer members than needed
     */
    public long quorumOffset(int minInsyncReplicas, ToLongFunction<ReplicaId> heldBy) {
        long held = quorumOffset(current, minInsyncReplicas, heldBy);
        return next.isEmpty() ? held : Math.min(held, quorumOffset(next, minInsyncReplicas, heldBy));
    }

    private static long quorumOffset(Set<ReplicaId> of, int minInsyncReplicas, ToLongFunction<ReplicaId> heldBy) {
        int needed = Math.max(of.size() / 2 + 1, minInsyncReplicas);
        if (needed > of.size()) {
            return -1;
        }
        List<Long> ends = new ArrayList<>(of.size());
        of.forEach(member -> ends.add(heldBy.applyAsLong(member)));
        ends.sort(Collections.reverseOrder());
        return ends.get(needed - 1);
    }
}
