package io.barnabas.metadata.rules.identity;

import java.util.Arrays;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/** A set of node ids in its short form, such as {@code 1-5,9}. It is never expanded, since it comes from other nodes. */
record NodeRanges(String text) {

    static final NodeRanges ALL = new NodeRanges("*");

    private static final String RANGE = "\\d{1,10}+(?:-\\d{1,10}+)?+";
    static final String PATTERN = "(?:\\*|" + RANGE + "(?:," + RANGE + ")*+)?+";

    static NodeRanges of(Collection<Integer> nodes) {
        SortedSet<Integer> sorted = new TreeSet<>(nodes);
        StringBuilder text = new StringBuilder();
        for (int node : sorted) {
            if (!sorted.contains(node - 1)) {
                text.append(text.isEmpty() ? "" : ",").append(node);
            } else if (!sorted.contains(node + 1)) {
                text.append('-').append(node);
            }
        }
        return new NodeRanges(text.toString());
    }

    boolean contains(int node) {
        return equals(ALL)
                || Arrays.stream(text.split(","))
                        .filter(range -> !range.isEmpty())
                        .map(range -> range.split("-", 2))
                        .anyMatch(ends ->
                                Long.parseLong(ends[0]) <= node && node <= Long.parseLong(ends[ends.length - 1]));
    }
}
