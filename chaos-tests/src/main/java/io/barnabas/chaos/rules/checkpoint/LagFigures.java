package io.barnabas.chaos.rules.checkpoint;

import java.util.stream.LongStream;

/**
 * The distribution of the lag in one series of samples, in milliseconds.
 *
 * @param unknown the samples in which no lag was reported; the distributions leave them out
 * @param excessMs the reported lag minus the real one
 */
public record LagFigures(String series, int samples, int unknown, Spread reportedMs, Spread realMs, Spread excessMs) {

    /** Percentiles by the nearest rank, which are all 0 if there are no values. */
    public record Spread(long min, long median, long p99, long max) {

        static Spread of(LongStream values) {
            long[] sorted = values.sorted().toArray();
            return sorted.length == 0
                    ? new Spread(0, 0, 0, 0)
                    : new Spread(sorted[0], rank(sorted, 50), rank(sorted, 99), rank(sorted, 100));
        }

        private static long rank(long[] sorted, int percent) {
            return sorted[Math.ceilDiv(sorted.length * percent, 100) - 1];
        }

        @Override
        public String toString() {
            return min + " / " + median + " / " + p99 + " / " + max;
        }
    }
}
