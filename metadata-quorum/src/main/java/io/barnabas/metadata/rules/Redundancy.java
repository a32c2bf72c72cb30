package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rule that a move of the balancer never lowers redundancy: the move ends with at least as many in-sync replicas as the
 * partition has now, or with all its replicas in sync. Failures during a move therefore change its target.
 *
 * @param partition a partition that is moving
 * @param inSync the nodes whose replicas are known to be in sync
 */
public record Redundancy(MetadataImage image, PartitionInfo partition, Set<Integer> inSync) {

    /**
     * Returns the replicas closest to the wanted ones that obey the rule. A replica that was to leave takes the place of a new
     * one that has failed, and if necessary of an old one that is out of sync.
     *
     * @param failed the new replicas that cannot be completed
     */
    public List<Integer> safeTarget(List<Integer> wanted, Set<Integer> failed) {
        if (inSync.isEmpty()) {
            // Any replica, however incomplete, may have the last copy of the records.
            return wanted;
        }
        List<Integer> target = new ArrayList<>(wanted);
        List<Integer> leaving = new ArrayList<>(partition.replicas());
        leaving.removeAll(wanted);
        for (Integer node : wanted) {
            if (failed.contains(node)) {
                replace(node, target, leaving);
            }
        }
        for (Integer node : List.copyOf(target).reversed()) {
            if (!endsInSync(node) && target.stream().filter(this::endsInSync).count() < inSync.size()) {
                replace(node, target, leaving);
            }
        }
        return target;
    }

    /** A move ends only when its new replicas are in sync. */
    private boolean endsInSync(int node) {
        return inSync.contains(node) || partition.adding().contains(node);
    }

    private void replace(Integer node, List<Integer> target, List<Integer> leaving) {
        target.remove(/* element */ node);
        List<Integer> original = ReassignmentRules.original(partition);
        leaving.stream()
                .filter(other -> !target.contains(other) && (inSync.contains(other) || original.contains(other)))
                .min(Comparator.<Integer, Boolean>comparing(other -> !inSync.contains(other))
                        .thenComparingLong(other -> inRackOf(other, target)))
                .ifPresent(target::add);
    }

    private long inRackOf(int node, List<Integer> nodes) {
        Optional<String> rack = image.node(node).flatMap(NodeInfo::rack);
        return nodes.stream()
                .filter(other -> rack.isPresent()
                        && image.node(other).flatMap(NodeInfo::rack).equals(rack))
                .count();
    }
}
