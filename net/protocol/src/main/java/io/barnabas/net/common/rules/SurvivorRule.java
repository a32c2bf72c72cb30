package io.barnabas.net.common.rules;

import io.barnabas.net.admin.report.ReplicaRemains;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the replica with which a partition continues after it has lost its majority: the one that saves the most records.
 * All other replicas are deleted by the recovery.
 *
 * <p>Working replicas are compared as in a Raft election, by epoch and then by offset. A failed replica is chosen over them
 * only when it holds more in spite of its damage.
 *
 * @param replicas the replicas that answer, by node
 */
public record SurvivorRule(Map<Integer, ReplicaRemains> replicas) {

    private static final Comparator<ReplicaRemains> BY_END = Comparator.comparing(ReplicaRemains::end);
    private static final Comparator<ReplicaRemains> BY_KEPT_OFFSETS =
            Comparator.comparingLong(ReplicaRemains::keptOffsets).thenComparing(BY_END);

    public SurvivorRule {
        replicas = Map.copyOf(replicas);
    }

    /** Returns the node of the replica that saves the most records; empty when no replica answers. */
    public Optional<Integer> best() {
        Optional<Integer> working = bestWorking();
        Optional<Integer> failed = max(
                replica -> !replica.works(),
                // Of two that seem to hold nothing, one that was not read may hold something.
                BY_KEPT_OFFSETS.thenComparing(replica -> !replica.isKnown()));
        return failed.filter(node -> working.isEmpty() || savesMore(on(node), on(working.get())))
                .or(() -> working);
    }

    /**
     * Returns the nodes between which {@link #best} can only guess: their replicas have failed, and nothing is known of their
     * logs, as with nodes of an earlier release. Empty when the choice has a reason.
     */
    public List<Integer> undecided() {
        List<Integer> unread = replicas.keySet().stream()
                .filter(node -> !on(node).isKnown() && on(node).keptOffsets() == 0)
                .sorted()
                .toList();
        return unread.size() > 1 && best().filter(unread::contains).isPresent() ? unread : List.of();
    }

    /** Returns the node of the working replica that has all records which the other working ones may have committed. */
    public Optional<Integer> bestWorking() {
        return max(ReplicaRemains::works, BY_END.thenComparing(replica -> !isLearner(replica)));
    }

    /**
     * Returns why the partition must not continue with a node's replica; empty when it may. An operator may prefer the best
     * working replica to a damaged one with more records, unless it is empty.
     */
    public Optional<String> objection(int node) {
        ReplicaRemains chosen = replicas.get(node);
        if (chosen == null) {
            return Optional.of("the replica on node " + node + " does not respond");
        }
        int best = chosen.works() && chosen.keptOffsets() > 0 ? bestWorking().orElseThrow() : best().orElseThrow();
        ReplicaRemains other = on(best);
        if (!chosen.works() && other.works()) {
            return Optional.of("the replica on node " + node + " has failed: "
                    + chosen.failure().orElseThrow() + ". Choose node " + best + ", whose replica is healthy");
        }
        return (other.works() ? BY_END : BY_KEPT_OFFSETS).compare(chosen, other) < 0
                ? Optional.of("node " + best + " has more records than node " + node + ": choose that node instead")
                : Optional.empty();
    }

    /** A failed replica that ends in an earlier epoch has no committed record that the working one lacks. */
    private static boolean savesMore(ReplicaRemains failed, ReplicaRemains working) {
        if (!failed.isKnown()) {
            return isLearner(working) && working.keptOffsets() == 0;
        }
        return failed.end().compareTo(working.end()) > 0 && failed.keptOffsets() > working.keptOffsets();
    }

    private static boolean isLearner(ReplicaRemains replica) {
        return replica.condition().copy().isPresent();
    }

    /** Of equal replicas the one on the lowest node is returned, so that every caller gets the same answer. */
    private Optional<Integer> max(Predicate<ReplicaRemains> among, Comparator<ReplicaRemains> order) {
        return replicas.keySet().stream()
                .filter(node -> among.test(on(node)))
                .max(Comparator.comparing(this::on, order).thenComparing(Comparator.reverseOrder()));
    }

    private ReplicaRemains on(int node) {
        return Objects.requireNonNull(replicas.get(node));
    }
}
