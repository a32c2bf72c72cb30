package io.barnabas.net.admin.health.rules;

import java.util.Collection;
import java.util.stream.Collectors;

/** Phrases that several findings use. */
public final class Wording {

    private Wording() {}

    /** Returns, for example, "1 partition is" or "2 partitions are". */
    static String partitionsAre(int count) {
        return count + (count == 1 ? " partition is" : " partitions are");
    }

    /** Returns, for example, "node 2, node 3". */
    public static String nodes(Collection<Integer> nodes) {
        return nodes.stream().map(node -> "node " + node).collect(Collectors.joining(", "));
    }
}
