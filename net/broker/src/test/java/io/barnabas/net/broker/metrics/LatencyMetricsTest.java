package io.barnabas.net.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.net.broker.connection.RequestLatencies;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class LatencyMetricsTest {

    private static final long MS = 1_000_000;
    private static final String TOTAL = "kafka_network_requestmetrics_totaltimems";
    private static final String PRODUCE_P99 = TOTAL + "{quantile=\"0.99\",request=\"Produce\"}";

    private final RequestLatencies requests = new RequestLatencies();
    private final LogMetrics log = new LogMetrics();
    private final LatencyMetrics metrics = new LatencyMetrics(requests, log);

    /** Returns the value of each series as Prometheus reads it. */
    private Map<String, Double> scrape(int second) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        ExpositionFormats.init()
                .getPrometheusTextFormatWriter()
                .write(text, new MetricSnapshots(metrics.collect(TimeUnit.SECONDS.toNanos(second))));
        return text.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(words -> words[0], words -> Double.valueOf(words[1])));
    }

    @Test
    void histogramsAreCumulativeAndInSeconds() throws IOException {
        log.replication.record(MS);
        log.replication.record(249 * MS);
        log.replication.record(60_000 * MS);

        String name = "barnabas_replication_duration_seconds";
        assertThat(scrape(0))
                .containsEntry(name + "_bucket{le=\"5.0E-4\"}", 0.0)
                .containsEntry(name + "_bucket{le=\"0.001\"}", 1.0)
                .containsEntry(name + "_bucket{le=\"0.1\"}", 1.0)
                .containsEntry(name + "_bucket{le=\"10.0\"}", 2.0)
                .containsEntry(name + "_bucket{le=\"+Inf\"}", 3.0)
                .containsEntry(name + "_count", 3.0)
                .containsEntry(name + "_sum", 60.25);
    }

    @Test
    void kafkasSeriesHaveTheLabelsOfTheJmxExporterAndMilliseconds() throws IOException {
        requests.of(ApiKeys.FETCH).total().record(450 * MS);
        log.segmentSync.record(45 * MS);
        log.journalSync.record(MS);

        assertThat(scrape(0))
                .containsEntry(TOTAL + "{quantile=\"0.50\",request=\"Fetch\"}", 450.0)
                .containsEntry(TOTAL + "{quantile=\"0.50\",request=\"FetchConsumer\"}", 450.0)
                .containsEntry("kafka_network_requestmetrics_requests_total{request=\"EndTxn\"}", 0.0)
                .containsEntry("kafka_log_logflushstats_logflushrateandtimems{quantile=\"0.50\"}", 1.0)
                .containsEntry("kafka_log_logflushstats_logflushrateandtimems{quantile=\"0.75\"}", 45.0)
                .containsEntry("kafka_log_logflushstats_logflushrateandtimems_count", 2.0);
    }

    @Test
    void quantilesCoverTheLastMinuteHoweverOftenTheyAreScraped() throws IOException {
        requests.of(ApiKeys.PRODUCE).total().record(900 * MS);
        for (int second = 0; second < 60; second += 3) {
            requests.of(ApiKeys.PRODUCE).total().record(MS);
            assertThat(scrape(second).get(PRODUCE_P99)).isGreaterThan(800);
        }

        assertThat(scrape(60).get(PRODUCE_P99)).isBetween(0.9, 1.0);
        assertThat(scrape(200))
                .containsEntry(PRODUCE_P99, 0.0)
                .containsEntry("barnabas_request_duration_seconds_count{request=\"Produce\"}", 21.0);
    }

    @Test
    void aRareScrapeMissesNothingSinceThePreviousOne() throws IOException {
        scrape(0);
        requests.of(ApiKeys.PRODUCE).total().record(900 * MS);

        assertThat(scrape(600).get(PRODUCE_P99)).isGreaterThan(800);
    }
}
