package io.barnabas.net.broker.metrics;

import io.barnabas.log.metrics.LatencyHistogram.Snapshot;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;

/** Collects one Prometheus histogram of durations in seconds, with buckets for each combination of labels. */
final class HistogramFamily {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double[] BOUNDS_IN_SECONDS = {
        0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10
    };

    private final HistogramSnapshot.Builder builder;
    private final String[] labels;

    HistogramFamily(Metric metric) {
        this.builder = HistogramSnapshot.builder().name(metric.familyName()).help(metric.help());
        this.labels = metric.labels().toArray(String[]::new);
    }

    /** @param values the values of the labels, in their order */
    HistogramFamily add(Snapshot durations, String... values) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        long below = 0;
        for (double bound : BOUNDS_IN_SECONDS) {
            long upToBound = durations.countUpTo(Math.round(bound * NANOS_PER_SECOND));
            buckets.bucket(bound, upToBound - below);
            below = upToBound;
        }
        buckets.bucket(Double.POSITIVE_INFINITY, durations.count() - below);
        builder.dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                .labels(Labels.of(labels, values))
                .classicHistogramBuckets(buckets.build())
                .sum(durations.totalNanos() / NANOS_PER_SECOND)
                .build());
        return this;
    }

    MetricSnapshot histogram() {
        return builder.build();
    }
}
