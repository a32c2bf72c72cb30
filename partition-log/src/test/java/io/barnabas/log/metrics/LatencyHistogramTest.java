package io.barnabas.log.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.management.ThreadMXBean;
import io.barnabas.log.metrics.LatencyHistogram.Snapshot;
import java.lang.management.ManagementFactory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LatencyHistogramTest {

    private static final long MS = 1_000_000;

    private final LatencyHistogram histogram = new LatencyHistogram();

    @Test
    void aBoundBelongsToTheBucketBelowIt() {
        histogram.record(MS);
        histogram.record(MS + 1);

        Snapshot all = histogram.snapshot();
        assertThat(all.countUpTo(MS / 2)).isZero();
        assertThat(all.countUpTo(MS)).isOne();
        assertThat(all.countUpTo(5 * MS / 2)).isEqualTo(2);
        assertThat(all.totalNanos()).isEqualTo(2 * MS + 1);
    }

    @Test
    void durationsOutsideTheRangeAreCounted() {
        histogram.record(-5);
        histogram.record(86_400_000 * MS);

        Snapshot all = histogram.snapshot();
        assertThat(all.count()).isEqualTo(2);
        assertThat(all.countUpTo(10_000)).isOne();
        assertThat(all.totalNanos()).isEqualTo(86_400_000 * MS);
        assertThat(all.quantileNanos(1)).isEqualTo(900_000.0 * MS);
    }

    @Test
    void aQuantileIsAtMostAQuarterOffAtEveryMagnitude() {
        for (long nanos = 11_000; nanos < 900_000 * MS; nanos += nanos / 20) {
            Snapshot before = histogram.snapshot();
            histogram.record(nanos);

            assertThat(histogram.snapshot().since(before).quantileNanos(0.99)).isCloseTo(nanos, withinPercentage(25));
        }
    }

    @Test
    void quantilesOfAnEvenDistributionAreInterpolated() {
        IntStream.rangeClosed(1, 1_000).forEach(ms -> histogram.record(ms * MS));

        assertThat(histogram.snapshot().quantileNanos(0.55)).isCloseTo(550.0 * MS, withinPercentage(1));
        assertThat(histogram.snapshot().quantileNanos(0.99)).isCloseTo(990.0 * MS, withinPercentage(1));
        assertThat(Snapshot.EMPTY.quantileNanos(0.99)).isZero();
    }

    @Test
    void concurrentThreadsLoseNoCount() {
        IntStream.range(0, 200_000).parallel().forEach(i -> histogram.record(MS));

        assertThat(histogram.snapshot().count()).isEqualTo(200_000);
        assertThat(histogram.snapshot().totalNanos()).isEqualTo(200_000 * MS);
    }

    @Test
    void recordingAllocatesNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int records = 100_000;
        histogram.record(0);
        long before = threads.getCurrentThreadAllocatedBytes();
        for (long i = 0; i < records; i++) {
            histogram.record(i * i);
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(records);
    }
}
