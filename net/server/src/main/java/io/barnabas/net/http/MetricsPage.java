package io.barnabas.net.http;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.metrics.NodeMetrics;
import io.barnabas.net.security.access.AccessControl;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Serves the metrics in the formats of Prometheus. */
final class MetricsPage implements Page {

    static final String PATH = "/metrics";

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final ExpositionFormats formats = ExpositionFormats.init();
    private final AccessControl control;

    MetricsPage(NodeMetrics metrics, AccessControl control) {
        this.control = control;
        registry.register(metrics);
    }

    @Override
    public Reply answer(PageRequest visit) throws RefusedException, IOException {
        if (!control.of(visit.principal(), visit.remote()).allowsCluster(Operation.DESCRIBE)) {
            throw new RefusedException(403, visit.principal() + " may not describe the cluster");
        }
        ExpositionFormatWriter writer = formats.findWriter(visit.accept());
        if (!writer.isAvailable()) {
            // Only the text formats are shipped. A Prometheus that prefers Protobuf accepts them too.
            ExpositionFormatWriter openMetrics = formats.getOpenMetricsTextFormatWriter();
            writer = openMetrics.accepts(visit.accept()) ? openMetrics : formats.getPrometheusTextFormatWriter();
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        // Not before the first request, since it starts the MBean server; further calls do nothing.
        synchronized (registry) {
            JvmMetrics.builder().register(registry);
        }
        writer.write(out, registry.scrape());
        return new Reply.Whole(200, writer.getContentType(), out.toByteArray());
    }
}
