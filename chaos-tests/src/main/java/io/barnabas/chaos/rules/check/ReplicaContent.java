package io.barnabas.chaos.rules.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The result that one replica gives a {@code read_committed} consumer.
 *
 * @param start the first offset that was read
 * @param entries in the order of their offsets
 */
public record ReplicaContent(int node, long start, long lastStableOffset, long highWatermark, List<Entry> entries) {

    /** A record, with a hash of its timestamp, headers and value. */
    public record Entry(long offset, String key, int hash, boolean isTombstone) {}

    /**
     * Returns the first difference from another replica of a partition that gets no writes. The progress of retention, uploads and
     * compaction makes no difference.
     */
    public Optional<String> differenceFrom(ReplicaContent other, boolean isCompacted) {
        if (highWatermark != other.highWatermark) {
            return describe("the high watermark", other, ReplicaContent::highWatermark);
        }
        if (lastStableOffset != other.lastStableOffset) {
            return describe("the last stable offset", other, ReplicaContent::lastStableOffset);
        }
        long from = Math.max(start, other.start);
        Map<String, Entry> own = visible(from, isCompacted);
        Map<String, Entry> others = other.visible(from, isCompacted);
        return Stream.concat(own.keySet().stream(), others.keySet().stream())
                .filter(name -> !Objects.equals(own.get(name), others.get(name)))
                .findFirst()
                .flatMap(name -> describe(
                        name,
                        other,
                        replica -> Objects.toString(
                                replica.visible(from, isCompacted).get(name), "missing")));
    }

    /** Returns the record at each offset, or the last value of each key, by its name in a message. */
    private Map<String, Entry> visible(long from, boolean isCompacted) {
        Map<String, Entry> visible = new LinkedHashMap<>();
        entries.stream()
                .filter(entry -> entry.offset() >= from)
                .forEach(entry ->
                        visible.put(isCompacted ? "the key " + entry.key() : "offset " + entry.offset(), entry));
        visible.values().removeIf(entry -> isCompacted && entry.isTombstone());
        return visible;
    }

    private Optional<String> describe(String subject, ReplicaContent other, Function<ReplicaContent, Object> value) {
        return Optional.of(subject + " is " + value.apply(this) + " on node " + node + ", but " + value.apply(other)
                + " on node " + other.node);
    }
}
