package io.barnabas.log.tier.rules;

import io.barnabas.log.rules.RetentionRule;
import io.barnabas.log.rules.SegmentFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Decides what retention deletes of a tiered log: from the whole log, and from the local disk alone. */
public final class TieredRetention {

    private TieredRetention() {}

    /**
     * Returns the log start offset by {@code retention.ms} and {@code retention.bytes}. Records that are both local and
     * remote count once. A placeholder has no age, and expires with the segment behind it.
     *
     * @param pending the local segments, or parts of them, from the manifest's end on; at least the open one
     */
    public static long logStart(
            RetentionRule rule, Manifest manifest, List<SegmentFacts> pending, long highWatermark, long nowMs) {
        List<RemoteSegment> live = manifest.live();
        // Few segments expire at a time, so the rule gets the oldest ones, and more only if it deletes them all.
        for (int count = PagedSegments.PAGE_SIZE; ; count *= 2) {
            List<SegmentFacts> facts = live.stream()
                    .limit(count)
                    .filter(one -> !one.isPlaceholder())
                    .map(RemoteSegment::facts)
                    .collect(Collectors.toCollection(ArrayList::new));
            long readTo = facts.isEmpty() ? 0 : facts.getLast().nextOffset();
            if (count < live.size()) {
                // The others count by their size. With an end beyond the high watermark, they stay.
                long from = live.get(count).fromOffset();
                facts.add(new SegmentFacts(
                        from, Long.MAX_VALUE, manifest.segments().recordBytesFrom(from), 0, 0));
            }
            facts.addAll(pending);
            long start = rule.startAfter(facts, manifest.startOffset(), highWatermark, nowMs);
            if (start < readTo || count >= live.size()) {
                return start;
            }
        }
    }

    /**
     * What local retention makes of a log.
     *
     * @param startOffset the offset below which local segments may be deleted
     * @param overdueBytes bytes of the closed segments that stay only because they are not uploaded
     */
    public record Local(long startOffset, long overdueBytes) {}

    /**
     * Applies {@code local.retention.ms} and {@code local.retention.bytes}.
     *
     * @param storedOffset the offset up to which the store has the local records; 0 while that is not known
     */
    public static Local local(
            RetentionRule rule, List<SegmentFacts> segments, long storedOffset, long highWatermark, long nowMs) {
        List<SegmentFacts> aged = agedByTheClock(segments, nowMs);
        long start = rule.startAfter(aged, 0, Math.min(storedOffset, highWatermark), nowMs);
        long wanted = rule.startAfter(aged, 0, highWatermark, nowMs);
        long overdue = segments.subList(0, segments.size() - 1).stream()
                .filter(segment -> segment.nextOffset() > start && segment.nextOffset() <= wanted)
                .mapToLong(SegmentFacts::sizeInBytes)
                .sum();
        return new Local(start, overdue);
    }

    /** Ages a closed segment that has a timestamp from the future by the time when it was written (KAFKA-20609). */
    private static List<SegmentFacts> agedByTheClock(List<SegmentFacts> segments, long nowMs) {
        List<SegmentFacts> aged = new ArrayList<>(segments);
        for (int i = 0; i + 1 < segments.size(); i++) {
            SegmentFacts one = segments.get(i);
            if (one.newestMs() > nowMs) {
                SegmentFacts next = segments.get(i + 1);
                long closedMs = next.sizeInBytes() > 0 ? next.firstAppendMs() : one.firstAppendMs();
                aged.set(
                        i,
                        new SegmentFacts(
                                one.baseOffset(), one.nextOffset(), one.sizeInBytes(), closedMs, one.firstAppendMs()));
            }
        }
        return aged;
    }

    /**
     * Returns the offset below which local segments may be deleted when disks are short of space: the oldest segment goes before
     * its time, if it is closed and the store has it. A log that is to stay on the disks for ever keeps all.
     */
    public static long early(RetentionRule rule, List<SegmentFacts> segments, long storedOffset) {
        boolean mayGo = (rule.ms() >= 0 || rule.bytes() >= 0)
                && segments.size() > 1
                && segments.getFirst().nextOffset() <= storedOffset;
        return mayGo ? segments.getFirst().nextOffset() : 0;
    }
}
