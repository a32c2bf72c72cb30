package io.barnabas.net.admin.message.share;

import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.net.common.text.RedriveRanges;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tracks which dead letters of one partition were sent back to the topics they came from. The state is kept as a consumer
 * group's committed offset and its metadata text: all letters below the offset were sent back, and behind it those that the
 * text names, as {@code 12-15,20}.
 */
public final class RedriveProgress {

    /** The longest text that is accepted as the metadata of a committed offset. */
    private static final int MAX_TEXT = 4_000;

    private long position;
    /** Last offsets by first ones, of ranges that touch neither each other nor the position. */
    private final TreeMap<Long, Long> ranges = new TreeMap<>();

    /** The offset last passed to {@link #reach}, and the one after the offset before. They are not stored. */
    private long reached = -1;

    private long reachedFrom;

    /**
     * Restores the state.
     *
     * @param text as {@link #text} gave it; any other text, as from a client that has reset the offset, names no letters
     * @param position the committed offset
     */
    public RedriveProgress(long position, String text) {
        restore(position, text);
    }

    /** Returns the id of the consumer group that stores the progress of a share group's redrives. */
    public static String groupOf(String shareGroup) {
        return shareGroup + RedriveRanges.GROUP_SUFFIX;
    }

    /** Replaces the state with the stored one. */
    void restore(long storedPosition, String text) {
        position = storedPosition;
        ranges.clear();
        ranges.putAll(RedriveRanges.parse(text));
    }

    /**
     * Notes the next record that may be an unsent letter. A reader must call it for all of them, in order. The offsets between
     * them, of other groups' letters and of deleted ones, are then marked along with the next letter, and leave no gap.
     */
    public void reach(long offset) {
        reachedFrom = reached + 1;
        reached = offset;
    }

    /** Returns the first offset that is marked along with a letter. */
    long firstWith(long offset) {
        return offset == reached ? reachedFrom : offset;
    }

    /** Whether {@link #text} stays short enough, whichever of some letters are added. */
    public boolean hasRoomForAnyOf(List<RedriveIntent.Range> letters) {
        if (letters.size() == 1) {
            return with(letters).text().isPresent();
        }
        // A letter adds at most its offset and a separator, for each end of its range.
        int growth = letters.stream()
                .mapToInt(letter -> (letter.from() < letter.offset() ? 2 : 1)
                        * (Long.toString(letter.offset()).length() + 1))
                .sum();
        return text().filter(text -> text.length() + growth <= MAX_TEXT).isPresent();
    }

    public boolean contains(long offset) {
        Map.Entry<Long, Long> range = ranges.floorEntry(offset);
        return offset < position || range != null && range.getValue() >= offset;
    }

    /** Returns a copy in which more letters are marked. */
    public RedriveProgress with(List<RedriveIntent.Range> letters) {
        RedriveProgress after = new RedriveProgress(position, "");
        after.ranges.putAll(ranges);
        letters.forEach(letter -> after.add(letter.from(), letter.offset()));
        return after;
    }

    /** Marks a range of offsets as sent back, with both ends. */
    void add(long from, long offset) {
        if (offset < position) {
            return;
        }
        Map.Entry<Long, Long> before = ranges.floorEntry(from);
        long first = before != null && before.getValue() >= from - 1 ? before.getKey() : from;
        NavigableMap<Long, Long> joined = ranges.subMap(first, true, offset + 1, true);
        long last =
                joined.isEmpty() ? offset : Math.max(offset, joined.lastEntry().getValue());
        joined.clear();
        if (first <= position) {
            position = last + 1;
        } else {
            ranges.put(first, last);
        }
    }

    /** The offset below which all letters were sent back. */
    public long position() {
        return position;
    }

    /** Returns the ranges behind the position; empty when their text is too long for a committed offset. */
    public Optional<String> text() {
        String text = RedriveRanges.text(ranges);
        return text.length() > MAX_TEXT ? Optional.empty() : Optional.of(text);
    }
}
