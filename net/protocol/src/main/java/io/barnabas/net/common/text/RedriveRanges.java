package io.barnabas.net.common.text;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The offsets of redriven dead letters, as the metadata of a committed offset names them: {@code 12-15,20}. */
public final class RedriveRanges {

    /** Ends the id of a group with such metadata. */
    public static final String GROUP_SUFFIX = ".redriven";

    private RedriveRanges() {}

    /** Returns the last offsets by the first ones; none for any other text. */
    public static SortedMap<Long, Long> parse(String text) {
        SortedMap<Long, Long> ranges = new TreeMap<>();
        String[] named = text.split(",");
        if (Arrays.stream(named).allMatch(range -> range.matches("\\d{1,18}(-\\d{1,18})?"))) {
            for (String range : named) {
                String[] ends = range.split("-");
                ranges.put(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
            }
        }
        return ranges;
    }

    public static String text(SortedMap<Long, Long> ranges) {
        return ranges.entrySet().stream()
                .map(range -> range.getKey() + (range.getKey().equals(range.getValue()) ? "" : "-" + range.getValue()))
                .collect(Collectors.joining(","));
    }

    /**
     * Returns the metadata of any group's committed offset for a shortened log. New letters get the offsets from its end on, and
     * must not count as redriven.
     */
    public static String below(long end, String group, String metadata) {
        if (!group.endsWith(GROUP_SUFFIX) || parse(metadata).values().stream().allMatch(last -> last < end)) {
            return metadata;
        }
        SortedMap<Long, Long> kept = parse(metadata).headMap(end);
        kept.replaceAll((_, last) -> Math.min(last, end - 1));
        return text(kept);
    }
}
