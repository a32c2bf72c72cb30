package io.barnabas.net.feature.copy.mirror.rules;

import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The changes that give a cluster the source's items of one kind, such as its users. A link or a restore changes or removes only what it has
 * brought itself.
 *
 * @param written the items that get the source's value
 * @param removed the items that the source no longer has
 * @param claimed the items that belong to the link from now on
 * @param released the items that no longer belong to it
 * @param conflicts the cluster's own items that have another value in the source
 */
public record ItemPlan(
        SortedSet<String> written,
        SortedSet<String> removed,
        SortedSet<String> claimed,
        SortedSet<String> released,
        SortedSet<String> conflicts) {

    /**
     * Compares the items of both clusters, by name.
     *
     * @param owned the items that the link has brought
     * @param untouched the items that stay as they are: the source has not shown them, or they are protected here
     */
    public static <V> ItemPlan of(
            Map<String, V> source, Map<String, V> here, Set<String> owned, Set<String> untouched) {
        ItemPlan plan =
                new ItemPlan(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        source.forEach((name, value) -> {
            V present = here.get(name);
            if (untouched.contains(name) || value.equals(present)) {
                return;
            }
            if (owned.contains(name)) {
                plan.written.add(name);
            } else if (present == null) {
                plan.written.add(name);
                plan.claimed.add(name);
            } else {
                plan.conflicts.add(name);
            }
        });
        for (String name : owned) {
            if (!source.containsKey(name) && !untouched.contains(name)) {
                plan.released.add(name);
                if (here.containsKey(name)) {
                    plan.removed.add(name);
                }
            }
        }
        return plan;
    }

    /** Returns the plan of a single copy, which has brought nothing yet. */
    public static <V> ItemPlan once(Map<String, V> source, Map<String, V> here) {
        return of(source, here, Set.of(), Set.of());
    }

    /** Returns the items that are written, removed or released. */
    public SortedSet<String> changed() {
        SortedSet<String> all = new TreeSet<>(written);
        all.addAll(released);
        return all;
    }
}
