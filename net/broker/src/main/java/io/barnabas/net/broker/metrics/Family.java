package io.barnabas.net.broker.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;

/** Collects one metric, with a value for each combination of labels. */
public final class Family {

    /** The most series of one metric: one for each 32 KB of the heap. */
    static final int MAX_SERIES = Math.clamp(Runtime.getRuntime().maxMemory() / (32 << 10), 1_000, 1_000_000);

    private final Metric metric;
    private final String[] labels;
    private final List<Sample> samples = new ArrayList<>();

    private record Sample(Labels labels, double value) {}

    public Family(Metric metric) {
        this.metric = metric;
        this.labels = metric.labels().toArray(String[]::new);
    }

    /** Returns a gauge without labels. */
    public static MetricSnapshot gauge(Metric metric, double value) {
        Family family = new Family(metric);
        family.add(value);
        return family.gauge();
    }

    /**
     * Adds a series, unless the metric has {@link #MAX_SERIES} already.
     *
     * @param values the values of the labels, in their order
     */
    public void add(double value, String... values) {
        if (samples.size() < MAX_SERIES) {
            samples.add(new Sample(Labels.of(labels, values), value));
        }
    }

    /** Returns the collected values. The name of a counter gets the suffix {@code _total}. */
    public MetricSnapshot snapshot() {
        return metric.type() == Metric.Type.COUNTER ? counter() : gauge();
    }

    private MetricSnapshot gauge() {
        GaugeSnapshot.Builder builder =
                GaugeSnapshot.builder().name(metric.familyName()).help(metric.help());
        samples.forEach(sample -> builder.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(sample.labels())
                .value(sample.value())
                .build()));
        return builder.build();
    }

    private MetricSnapshot counter() {
        CounterSnapshot.Builder builder =
                CounterSnapshot.builder().name(metric.familyName()).help(metric.help());
        samples.forEach(sample -> builder.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                .labels(sample.labels())
                .value(sample.value())
                .build()));
        return builder.build();
    }
}
