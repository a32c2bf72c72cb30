package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * A recovery of the quorum that is still bringing partitions back. Sets of partitions are by topic id.
 *
 * @param survivingIndex the index of the image from which it began; empty if an earlier release began it
 * @param isChoosing whether the survivors' replicas are still being compared. Until then none is created, removed or elected
 * @param survivors the Raft addresses of the nodes that it waits for
 * @param replicationFactors those that topics had before it
 * @param incomplete the partitions that it has continued without a majority. Their new members would look complete to a repeated recovery
 * @param salvaged those of the incomplete partitions that had no intact replica
 * @param covered the partitions for whose lost records it has rewound the groups
 * @param notRewound a list in words of the groups that it could not rewind
 */
public record UnfinishedRecovery(
        @Tag(1) int finishingNode,
        @Tag(2) Optional<Long> survivingIndex,
        @Tag(3) boolean isChoosing,
        @Tag(4) Map<Integer, String> survivors,
        @Tag(5) Map<UUID, Integer> replicationFactors,
        @Tag(6) Map<UUID, Set<Integer>> incomplete,
        @Tag(7) Map<UUID, Set<Integer>> salvaged,
        @Tag(8) Map<UUID, Set<Integer>> covered,
        @Tag(9) Optional<String> notRewound) {

    static final UnfinishedRecovery NONE = new UnfinishedRecovery(
            -1, Optional.empty(), false, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Optional.empty());

    private static final int MOST_NAMED = 1_000;

    public UnfinishedRecovery {
        survivors = TreePMap.from(survivors);
        replicationFactors = TreePMap.from(replicationFactors);
        incomplete = TreePMap.from(incomplete);
        salvaged = TreePMap.from(salvaged);
        covered = TreePMap.from(covered);
    }

    public UnfinishedRecovery chosen() {
        return new UnfinishedRecovery(
                finishingNode,
                survivingIndex,
                false,
                survivors,
                replicationFactors,
                incomplete,
                salvaged,
                covered,
                notRewound);
    }

    public UnfinishedRecovery withContinued(
            Map<UUID, Set<Integer>> moreIncomplete, Map<UUID, Set<Integer>> moreSalvaged) {
        return new UnfinishedRecovery(
                finishingNode,
                survivingIndex,
                isChoosing,
                survivors,
                replicationFactors,
                union(incomplete, moreIncomplete),
                union(salvaged, moreSalvaged),
                covered,
                notRewound);
    }

    /** @param leftOut the groups that could not be rewound */
    public UnfinishedRecovery withRewind(Map<UUID, Set<Integer>> moreCovered, Collection<String> leftOut) {
        String rest = leftOut.size() > MOST_NAMED ? " and " + (leftOut.size() - MOST_NAMED) + " more" : "";
        Optional<String> names = leftOut.isEmpty()
                ? notRewound
                : Optional.of(leftOut.stream().limit(MOST_NAMED).collect(Collectors.joining(", ", "", rest)));
        return new UnfinishedRecovery(
                finishingNode,
                survivingIndex,
                isChoosing,
                survivors,
                replicationFactors,
                incomplete,
                salvaged,
                union(covered, moreCovered),
                names);
    }

    private static Map<UUID, Set<Integer>> union(Map<UUID, Set<Integer>> known, Map<UUID, Set<Integer>> more) {
        Map<UUID, Set<Integer>> all = new HashMap<>(known);
        more.forEach((topic, numbers) ->
                all.put(topic, TreePSet.from(numbers).plusAll(known.getOrDefault(topic, Set.of()))));
        return all;
    }
}
