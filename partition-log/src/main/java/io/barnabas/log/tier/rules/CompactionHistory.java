package io.barnabas.log.tier.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The segments that compaction has replaced, kept for a restore of an earlier time.
 *
 * <p>Each compaction may rewrite the whole log, so compactions are grouped into periods, and a period keeps only the first
 * version of each offset. A period is undone or forgotten as a whole: an old segment before a newer one could bring back a
 * value whose tombstone is gone.
 *
 * @param periods oldest first
 */
public record CompactionHistory(List<Period> periods) {
    public static final CompactionHistory NONE = new CompactionHistory(List.of());

    /** The number of periods into which the backup's retention time is divided. */
    static final int PERIODS = 4;

    /** Limits the size of the manifest. Beyond it, the oldest periods are forgotten early. */
    static final int MAX_SEGMENTS = 10_000;

    /** Well below the default {@code delete.retention.ms}, after which a tombstone may be gone. */
    static final long RECENT_MS = Duration.ofHours(2).toMillis();

    /** The times of a period's first and last compaction, and the segments in the order in which they were replaced. */
    public record Period(long firstMs, long lastMs, List<RemoteSegment> segments) {

        private Period with(List<RemoteSegment> replaced, long nowMs) {
            Stream<RemoteSegment> added =
                    replaced.stream().filter(segment -> !covers(segment)).map(segment -> segment.expiredAt(nowMs));
            return new Period(
                    firstMs,
                    Math.max(lastMs, nowMs),
                    Stream.concat(segments.stream(), added).toList());
        }

        private boolean covers(RemoteSegment segment) {
            long next = segment.fromOffset();
            for (RemoteSegment kept : segments.stream()
                    .sorted(Comparator.comparingLong(RemoteSegment::fromOffset))
                    .toList()) {
                if (kept.fromOffset() <= next) {
                    next = Math.max(next, kept.toOffset());
                }
            }
            return next >= segment.toOffset();
        }
    }

    /** @param closedMs a period that began at or before this time is not continued */
    CompactionHistory with(List<RemoteSegment> replaced, long nowMs, long closedMs) {
        List<Period> all = new ArrayList<>(periods);
        boolean continues = !all.isEmpty()
                && all.getLast().firstMs() > closedMs
                && all.getLast().segments().size() < MAX_SEGMENTS / PERIODS;
        // The clock of an earlier leader may have been ahead, and the periods must stay in order.
        long lastMs = all.isEmpty() ? nowMs : all.getLast().lastMs();
        Period period = continues ? all.removeLast() : new Period(nowMs, lastMs, List.of());
        all.add(period.with(replaced, nowMs));
        while (all.stream().mapToInt(one -> one.segments().size()).sum() > MAX_SEGMENTS) {
            all.removeFirst();
        }
        return new CompactionHistory(List.copyOf(all));
    }

    Stream<RemoteSegment> segments() {
        return periods.stream().flatMap(period -> period.segments().stream());
    }

    /** Returns the segments that were replaced before a recovery, or so long before the last compaction that they may have deleted keys. */
    Stream<RemoteSegment> outdated(long recoveredMs) {
        return segments()
                .filter(one -> one.expiredMs()
                        <= Math.max(recoveredMs, periods.getLast().lastMs() - RECENT_MS));
    }

    /** Returns the periods with a compaction after a time. */
    CompactionHistory after(long timeMs) {
        return new CompactionHistory(
                periods.stream().filter(period -> period.lastMs() > timeMs).toList());
    }

    /** Returns the segments of the periods that ended after one time, and at or before another, oldest first. */
    List<RemoteSegment> replacedBetween(long afterMs, long untilMs) {
        return after(afterMs).periods.stream()
                .filter(period -> period.lastMs() <= untilMs)
                .flatMap(period -> period.segments().stream())
                .toList();
    }
}
