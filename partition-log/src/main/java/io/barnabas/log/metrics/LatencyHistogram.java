package io.barnabas.log.metrics;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/**
 * Counts durations in fixed buckets. Any thread may record: that takes no lock and allocates nothing, except that a
 * bucket gets a cell for each processor when threads first collide on it.
 */
public final class LatencyHistogram {

    /**
     * The inclusive upper bounds of the buckets in nanoseconds, from 10 microseconds to 900 seconds. Each is at most a
     * quarter above the one before it. The last bucket also counts all longer durations.
     */
    private static final long[] BOUNDS = LongStream.iterate(100, unit -> unit * 10)
            .limit(8)
            .flatMap(unit -> LongStream.of(100, 125, 150, 175, 200, 250, 300, 350, 400, 500, 600, 700, 800, 900)
                    .map(step -> step * unit))
            .toArray();

    private final LongAdder[] buckets = new LongAdder[BOUNDS.length];
    private final LongAdder totalNanos = new LongAdder();

    public LatencyHistogram() {
        Arrays.setAll(buckets, bucket -> new LongAdder());
    }

    /** Records the time that has passed since {@code startNanos}, a value of {@link System#nanoTime}. */
    public void recordSince(long startNanos) {
        record(System.nanoTime() - startNanos);
    }

    /** Records a duration. A negative one counts as zero. */
    public void record(long nanos) {
        int found = Arrays.binarySearch(BOUNDS, nanos);
        buckets[Math.min(found >= 0 ? found : -found - 1, BOUNDS.length - 1)].increment();
        totalNanos.add(Math.max(0, nanos));
    }

    /** Returns everything recorded so far. */
    public Snapshot snapshot() {
        return new Snapshot(Arrays.stream(buckets).mapToLong(LongAdder::sum).toArray(), totalNanos.sum());
    }

    /** An immutable copy of a histogram's counts. */
    public static final class Snapshot {

        public static final Snapshot EMPTY = new Snapshot(new long[BOUNDS.length], 0);

        private final long[] counts;
        private final long totalNanos;

        private Snapshot(long[] counts, long totalNanos) {
            this.counts = counts;
            this.totalNanos = totalNanos;
        }

        public long count() {
            return Arrays.stream(counts).sum();
        }

        public long totalNanos() {
            return totalNanos;
        }

        /** Counts the durations of at most {@code nanos}. Exact for 1, 2.5 and 5 times a power of ten. */
        public long countUpTo(long nanos) {
            long count = 0;
            for (int bucket = 0; bucket < BOUNDS.length && BOUNDS[bucket] <= nanos; bucket++) {
                count += counts[bucket];
            }
            return count;
        }

        /** Returns what was recorded after an earlier snapshot of the same histogram. */
        public Snapshot since(Snapshot earlier) {
            long[] added = new long[counts.length];
            Arrays.setAll(added, bucket -> counts[bucket] - earlier.counts[bucket]);
            return new Snapshot(added, totalNanos - earlier.totalNanos);
        }

        /** Returns the durations of both snapshots together. */
        public Snapshot plus(Snapshot other) {
            long[] both = new long[counts.length];
            Arrays.setAll(both, bucket -> counts[bucket] + other.counts[bucket]);
            return new Snapshot(both, totalNanos + other.totalNanos);
        }

        /** Estimates a quantile from 0 to 1 by interpolating within its bucket. Returns 0 if nothing was recorded. */
        public double quantileNanos(double quantile) {
            double rank = quantile * count();
            long below = 0;
            for (int bucket = 0; bucket < counts.length; bucket++) {
                if (counts[bucket] > 0 && below + counts[bucket] >= rank) {
                    long lower = bucket == 0 ? 0 : BOUNDS[bucket - 1];
                    return lower + (BOUNDS[bucket] - lower) * (rank - below) / counts[bucket];
                }
                below += counts[bucket];
            }
            return 0;
        }
    }
}
