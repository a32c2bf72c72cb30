package io.barnabas.cli.apply.rules;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The difference between a file and a cluster.
 *
 * @param changes in the order in which they are made
 * @param prunable the removals that are left out, since {@code --prune} is not given
 * @param mistakes the reasons why nothing may be changed
 */
public record ApplyPlan(List<Change> changes, List<Change> prunable, Set<Mistake> mistakes) {

    /** Returns the changes of each stage that has any, in their order. */
    public SortedMap<Stage, List<Change>> stages() {
        return changes.stream().collect(Collectors.groupingBy(Change::stage, TreeMap::new, Collectors.toList()));
    }
}
