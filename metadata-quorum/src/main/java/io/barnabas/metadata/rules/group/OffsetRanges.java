package io.barnabas.metadata.rules.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A map from offsets to values, in which neighbouring offsets with equal values share an entry. All bounds are inclusive, and
 * a range that ends before it begins is empty.
 */
public final class OffsetRanges<V> {

    /** The result of {@link #next} when there is no such offset. */
    public static final long NONE = Long.MAX_VALUE;

    public record Range<V>(long first, long last, V value) {
        public long length() {
            return last - first + 1;
        }
    }

    private final TreeMap<Long, Range<V>> byFirst = new TreeMap<>();
    private long offsets;

    /** The number of offsets that have a value. */
    public long offsets() {
        return offsets;
    }

    /** A view of all ranges, in order. */
    public Collection<Range<V>> all() {
        return Collections.unmodifiableCollection(byFirst.values());
    }

    public @Nullable Range<V> at(long offset) {
        Map.Entry<Long, Range<V>> entry = byFirst.floorEntry(offset);
        return entry != null && entry.getValue().last() >= offset ? entry.getValue() : null;
    }

    /** Returns the first offset from this one on that has a value. */
    public long next(long offset) {
        if (at(offset) != null) {
            return offset;
        }
        Long higher = byFirst.higherKey(offset);
        return higher == null ? NONE : higher;
    }

    /** Returns a copy of the parts of the ranges that lie between two offsets. */
    public List<Range<V>> within(long first, long last) {
        List<Range<V>> parts = new ArrayList<>();
        for (Range<V> range : overlapping(first, last)) {
            parts.add(new Range<>(Math.max(first, range.first()), Math.min(last, range.last()), range.value()));
        }
        return parts;
    }

    private Collection<Range<V>> overlapping(long first, long last) {
        if (last < first) {
            return List.of();
        }
        Range<V> begun = at(first);
        return byFirst.subMap(begun == null ? first : begun.first(), true, last, true)
                .values();
    }

    public void put(long first, long last, V value) {
        if (last < first) {
            return;
        }
        Range<V> before = at(first - 1);
        Range<V> after = at(last + 1);
        long from = before != null && before.value().equals(value) ? before.first() : first;
        long to = after != null && after.value().equals(value) ? after.last() : last;
        remove(from, to);
        add(from, to, value);
    }

    public void remove(long first, long last) {
        for (Range<V> range : List.copyOf(overlapping(first, last))) {
            byFirst.remove(range.first());
            offsets -= range.length();
            add(range.first(), first - 1, range.value());
            add(last + 1, range.last(), range.value());
        }
    }

    private void add(long first, long last, V value) {
        if (first <= last) {
            byFirst.put(first, new Range<>(first, last, value));
            offsets += last - first + 1;
        }
    }
}
