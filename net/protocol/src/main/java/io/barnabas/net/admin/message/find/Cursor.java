package io.barnabas.net.admin.message.find;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The text that says where a search continues: for each unfinished partition, the offset below which it has not been
 * searched, as in {@code 0:1200,3:end}.
 */
public final class Cursor {

    /** The position in a partition of which nothing was searched. */
    public static final long END = Long.MAX_VALUE;

    private static final String END_TEXT = "end";

    private Cursor() {}

    /** Parses a cursor; throws {@link IllegalArgumentException} when the text is not one. */
    public static SortedMap<Integer, Long> parse(String text) {
        SortedMap<Integer, Long> positions = new TreeMap<>();
        for (String position : text.split(",", -1)) {
            if (!position.matches("\\d{1,9}:(\\d{1,18}|" + END_TEXT + ")")) {
                throw new IllegalArgumentException(
                        "'" + position + "' is not a position to continue from; expected PARTITION:OFFSET");
            }
            String[] parts = position.split(":", 2);
            positions.put(Integer.parseInt(parts[0]), parts[1].equals(END_TEXT) ? END : Long.parseLong(parts[1]));
        }
        return positions;
    }

    public static String text(Map<Integer, Long> positions) {
        return new TreeMap<>(positions)
                .entrySet().stream()
                        .map(at -> at.getKey() + ":"
                                + (at.getValue() == END
                                        ? END_TEXT
                                        : at.getValue().toString()))
                        .collect(Collectors.joining(","));
    }
}
