package io.barnabas.net.feature.console;

import io.barnabas.net.broker.Traffic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The traffic of the last hour by id, as a sequence of intervals. Immutable. An interval has an entry only for the ids that had
 * traffic in it. When there are too many entries, neighbouring intervals are merged: the history becomes coarser, and no
 * traffic is left out. Times are those of a monotonic clock.
 */
final class TrafficHistory {

    static final int STEP_MS = 10_000;
    static final int STEPS = 360;

    private static final long KEPT_MS = (long) STEPS * STEP_MS;

    /** The newest intervals give the current rates, and are never merged. */
    private static final int UNMERGED = 1;

    private final List<Interval> intervals;
    private final long startMs;
    private final long endMs;
    private final int maxEntries;

    /** The counts of a span of time, in arrays because there may be many. */
    private static final class Interval {
        private static final int COUNTS = 4;

        final long fromMs;
        final long toMs;
        final UUID[] ids;
        private final double[] counts;

        Interval(long fromMs, long toMs, Map<UUID, Traffic> traffic) {
            this.fromMs = fromMs;
            this.toMs = toMs;
            this.ids = new UUID[traffic.size()];
            this.counts = new double[COUNTS * ids.length];
            int i = 0;
            for (Map.Entry<UUID, Traffic> entry : traffic.entrySet()) {
                ids[i] = entry.getKey();
                counts[COUNTS * i] = entry.getValue().bytesIn();
                counts[COUNTS * i + 1] = entry.getValue().bytesOut();
                counts[COUNTS * i + 2] = entry.getValue().recordsIn();
                counts[COUNTS * i + 3] = entry.getValue().recordsOut();
                i++;
            }
        }

        Traffic traffic(int i) {
            return new Traffic(
                    counts[COUNTS * i], counts[COUNTS * i + 1], counts[COUNTS * i + 2], counts[COUNTS * i + 3]);
        }

        void addTo(Map<UUID, Traffic> sums, double factor) {
            for (int i = 0; i < ids.length; i++) {
                sums.merge(ids[i], traffic(i).times(factor), Traffic::plus);
            }
        }

        /** Returns the factor that turns this interval's counts into their part of the rate of the step that ends at a time. */
        double weightIn(long stepEndMs) {
            long overlapMs = Math.min(toMs, stepEndMs) - Math.max(fromMs, stepEndMs - STEP_MS);
            return Math.max(0, overlapMs) * 1_000.0 / STEP_MS / (toMs - fromMs);
        }
    }

    private TrafficHistory(List<Interval> intervals, long startMs, long endMs, int maxEntries) {
        this.intervals = intervals;
        this.startMs = startMs;
        this.endMs = endMs;
        this.maxEntries = maxEntries;
    }

    static TrafficHistory startingAt(long nowMs, int maxEntries) {
        return new TrafficHistory(List.of(), nowMs, nowMs, maxEntries);
    }

    /** Returns this history continued up to now, with the traffic since its end. */
    TrafficHistory plus(long nowMs, Map<UUID, Traffic> traffic) {
        long toMs = Math.max(nowMs, endMs + 1);
        List<Interval> next = new ArrayList<>(intervals);
        next.removeIf(old -> old.toMs <= toMs - KEPT_MS);
        if (!traffic.isEmpty()) {
            next.add(new Interval(endMs, toMs, traffic));
        }
        return new TrafficHistory(next, startMs, toMs, maxEntries);
    }

    int entries() {
        return entries(intervals);
    }

    private static int entries(List<Interval> intervals) {
        return intervals.stream().mapToInt(interval -> interval.ids.length).sum();
    }

    /**
     * Returns this history within its limit of entries. If even one interval has half as many, two or three intervals are
     * left, of which none is longer than an hour.
     */
    TrafficHistory compacted() {
        List<Interval> next = new ArrayList<>(intervals);
        while (entries(next) > maxEntries) {
            int first = bestToMerge(next);
            if (first < 0) {
                break;
            }
            Interval later = next.remove(first + 1);
            Interval earlier = next.get(first);
            Map<UUID, Traffic> sums = new HashMap<>();
            earlier.addTo(sums, 1);
            later.addTo(sums, 1);
            next.set(first, new Interval(earlier.fromMs, later.toMs, sums));
        }
        return new TrafficHistory(next, startMs, endMs, maxEntries);
    }

    /** Returns the first of the two neighbours that may save the most entries for their length; -1 if none can be merged. */
    private static int bestToMerge(List<Interval> intervals) {
        int best = -1;
        double bestGain = 0;
        for (int i = 0; i + 1 < intervals.size() - UNMERGED; i++) {
            Interval earlier = intervals.get(i);
            Interval later = intervals.get(i + 1);
            long lengthMs = later.toMs - earlier.fromMs;
            double gain = (double) Math.min(earlier.ids.length, later.ids.length) / lengthMs;
            if (lengthMs <= KEPT_MS && gain > bestGain) {
                best = i;
                bestGain = gain;
            }
        }
        return best;
    }

    /** Returns the rates of some ids together, for each step since the start, but at most an hour. The last step ends now. */
    List<Traffic> rates(Predicate<UUID> wanted) {
        Traffic[] rates = new Traffic[(int) Math.min(STEPS, Math.ceilDiv(endMs - startMs, STEP_MS))];
        Arrays.fill(rates, Traffic.NONE);
        for (Interval interval : intervals) {
            Traffic sum = Traffic.NONE;
            for (int i = 0; i < interval.ids.length; i++) {
                if (wanted.test(interval.ids[i])) {
                    sum = sum.plus(interval.traffic(i));
                }
            }
            long oldest = Math.min(rates.length - 1, (endMs - interval.fromMs) / STEP_MS);
            for (int ago = (int) ((endMs - interval.toMs) / STEP_MS); ago <= oldest; ago++) {
                int step = rates.length - 1 - ago;
                rates[step] = rates[step].plus(sum.times(interval.weightIn(endMs - (long) ago * STEP_MS)));
            }
        }
        return List.of(rates);
    }

    /** Returns the rates in the last step, of the ids that had traffic. */
    Map<UUID, Traffic> currentRates() {
        Map<UUID, Traffic> rates = new HashMap<>();
        for (Interval interval : intervals) {
            double weight = interval.weightIn(endMs);
            if (weight > 0) {
                interval.addTo(rates, weight);
            }
        }
        return rates;
    }

    /** Returns the ends of a number of steps, of which the last ends now. */
    static List<Long> times(long nowMs, int steps) {
        return IntStream.range(0, steps)
                .mapToObj(step -> nowMs - (long) (steps - 1 - step) * STEP_MS)
                .toList();
    }
}
