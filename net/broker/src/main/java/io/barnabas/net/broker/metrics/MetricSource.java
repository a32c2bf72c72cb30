package io.barnabas.net.broker.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The metrics of a feature. */
@FunctionalInterface
public interface MetricSource {

    /** Begins to collect them when a scrape begins. The future must complete within a few seconds. */
    CompletableFuture<List<MetricSnapshot>> collect();
}
