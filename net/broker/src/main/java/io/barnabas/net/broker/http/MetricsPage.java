package io.barnabas.net.broker.http;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.broker.metrics.NodeMetrics;
import io.barnabas.net.broker.security.access.AccessControl;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Serves the metrics in the formats of Prometheus. */
final class MetricsPage implements Page {

    static final String PATH = "/metrics";

    /** A scrape holds its values in memory until the client has read them. */
    private static final int MAX_SCRAPES = 2;

    private final Semaphore turns = new Semaphore(MAX_SCRAPES, true);
    private final PrometheusRegistry jvm = new PrometheusRegistry();
    private final ExpositionFormats formats = ExpositionFormats.init();
    private final NodeMetrics metrics;
    private final AccessControl control;

    MetricsPage(NodeMetrics metrics, AccessControl control) {
        this.control = control;
        this.metrics = metrics;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException {
        if (!request.access(control).allowsCluster(Operation.DESCRIBE)) {
            throw new RefusedException(403, request.principal() + " may not describe the cluster");
        }
        ExpositionFormatWriter format = format(request.accept());
        return new Reply.Document(format.getContentType(), turns, out -> write(format, out));
    }

    /** Only the text formats are shipped. A Prometheus that prefers Protobuf accepts them too. */
    private ExpositionFormatWriter format(String accept) {
        ExpositionFormatWriter openMetrics = formats.getOpenMetricsTextFormatWriter();
        return openMetrics.accepts(accept) ? openMetrics : formats.getPrometheusTextFormatWriter();
    }

    private void write(ExpositionFormatWriter format, OutputStream out) throws IOException {
        NodeMetrics.Scrape scrape;
        try {
            scrape = metrics.collect();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
        // Not before the first request, since it starts the MBean server; further calls do nothing.
        synchronized (jvm) {
            JvmMetrics.builder().register(jvm);
        }
        List<MetricSnapshot> others = new ArrayList<>(scrape.others());
        jvm.scrape().forEach(others::add);
        // The groups come first, since the library ends an OpenMetrics document.
        Writer text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        scrape.groups().write(text);
        text.flush();
        format.write(out, new MetricSnapshots(others));
    }
}
