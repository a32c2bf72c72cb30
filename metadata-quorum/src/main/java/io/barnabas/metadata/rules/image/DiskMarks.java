package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The newest mark that each data directory is known to have stored. A node writes a higher number into its directories now and
 * then, and reports it when it is durable. A directory with a lower number than the reported one is therefore an old copy.
 *
 * @param byNode by node id and directory, the number of the mark
 */
public record DiskMarks(@Tag(1) Map<Integer, Map<UUID, Long>> byNode) {

    public static final DiskMarks NONE = new DiskMarks(Map.of());

    /** The marks of replaced directories stay, since these may return. A node keeps this many of them. */
    private static final int MOST_FORMER = 64;

    public DiskMarks {
        byNode = Map.copyOf(byNode);
    }

    /** Returns the reported marks of a node's present and former directories. */
    public Map<UUID, Long> of(int node) {
        return byNode.getOrDefault(node, Map.of());
    }

    /** Adds a report, which never lowers a mark. */
    public DiskMarks with(int node, Map<UUID, Long> reported) {
        Map<UUID, Long> marks = new HashMap<>(of(node));
        reported.forEach((directory, number) -> marks.merge(directory, number, Math::max));
        marks.entrySet().stream()
                .filter(mark -> !reported.containsKey(mark.getKey()))
                .sorted(Map.Entry.<UUID, Long>comparingByValue()
                        .thenComparing(Map.Entry::getKey)
                        .reversed())
                .skip(MOST_FORMER)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(marks::remove);
        Map<Integer, Map<UUID, Long>> next = new HashMap<>(byNode);
        next.put(node, Map.copyOf(marks));
        return new DiskMarks(next);
    }

    public DiskMarks without(int node) {
        Map<Integer, Map<UUID, Long>> next = new HashMap<>(byNode);
        next.remove(node);
        return new DiskMarks(next);
    }
}
