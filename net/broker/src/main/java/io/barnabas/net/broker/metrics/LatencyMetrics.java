package io.barnabas.net.broker.metrics;

import io.barnabas.log.metrics.LatencyHistogram.Snapshot;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.net.broker.connection.RequestLatencies;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Exports the latencies of requests, syncs and replication, and the counters of the journals and of frames between nodes.
 * Latencies are Prometheus histograms, which can be summed over nodes. Those that Kafka has are also exported as the JMX
 * exporter does it: as gauges of recent quantiles in milliseconds.
 */
final class LatencyMetrics {

    /** The label values of the JMX exporter. Dashboards compare them as text, so "0.5" would not match. */
    private static final List<String> QUANTILES = List.of("0.50", "0.75", "0.95", "0.98", "0.99", "0.999");

    private static final double NANOS_PER_MS = 1e6;

    private final RequestLatencies requests;
    private final LogMetrics log;
    private final Map<ApiKeys, RecentLatencies> recentTotal = new HashMap<>();
    private final Map<ApiKeys, RecentLatencies> recentLocal = new HashMap<>();
    private final RecentLatencies recentSyncs = new RecentLatencies();
    private final RecentLatencies recentReplication = new RecentLatencies();

    LatencyMetrics(RequestLatencies requests, LogMetrics log) {
        this.requests = requests;
        this.log = log;
    }

    /** @param nowNs the present value of {@link System#nanoTime} */
    synchronized List<MetricSnapshot> collect(long nowNs) {
        List<MetricSnapshot> all = new ArrayList<>();
        requests(nowNs, all);
        syncs(nowNs, all);
        journals(all);
        replication(all);
        return all;
    }

    /** Returns a summary for each kind of work that was done recently, by name. */
    synchronized List<LatencySummary> summaries(long nowNs) {
        Map<String, Snapshot> recent = new TreeMap<>();
        requests.all()
                .forEach((api, times) -> recent.put(
                        api.name,
                        recentTotal
                                .computeIfAbsent(api, _ -> new RecentLatencies())
                                .of(times.total().snapshot(), nowNs)));
        recent.put("fsync", recentSyncs.of(log.segmentSync.snapshot().plus(log.journalSync.snapshot()), nowNs));
        recent.put("replication", recentReplication.of(log.replication.snapshot(), nowNs));
        return recent.entrySet().stream()
                .filter(one -> one.getValue().count() > 0)
                .map(one -> new LatencySummary(
                        one.getKey(),
                        one.getValue().count(),
                        milliseconds(one.getValue(), "0.50"),
                        milliseconds(one.getValue(), "0.99")))
                .toList();
    }

    private void requests(long nowNs, List<MetricSnapshot> all) {
        HistogramFamily durations = new HistogramFamily(Metric.REQUEST_DURATION);
        Family total = new Family(Metric.REQUEST_TOTAL_TIME);
        Family local = new Family(Metric.REQUEST_LOCAL_TIME);
        Family count = new Family(Metric.REQUESTS);
        requests.all().forEach((api, times) -> {
            Snapshot sinceStart = times.total().snapshot();
            durations.add(sinceStart, api.name);
            Snapshot totalTimes =
                    recentTotal.computeIfAbsent(api, _ -> new RecentLatencies()).of(sinceStart, nowNs);
            Snapshot localTimes = recentLocal
                    .computeIfAbsent(api, _ -> new RecentLatencies())
                    .of(times.local().snapshot(), nowNs);
            for (String name : kafkaNames(api)) {
                count.add(sinceStart.count(), name);
                for (String quantile : QUANTILES) {
                    total.add(milliseconds(totalTimes, quantile), name, quantile);
                    local.add(milliseconds(localTimes, quantile), name, quantile);
                }
            }
        });
        all.addAll(List.of(durations.histogram(), total.snapshot(), local.snapshot(), count.snapshot()));
    }

    /** Kafka reports a consumer's fetch under two names. Followers do not fetch here. */
    private static List<String> kafkaNames(ApiKeys api) {
        return api == ApiKeys.FETCH ? List.of(api.name, "FetchConsumer") : List.of(api.name);
    }

    private static double milliseconds(Snapshot durations, String quantile) {
        return durations.quantileNanos(Double.parseDouble(quantile)) / NANOS_PER_MS;
    }

    private void syncs(long nowNs, List<MetricSnapshot> all) {
        Snapshot segments = log.segmentSync.snapshot();
        Snapshot journals = log.journalSync.snapshot();
        all.add(new HistogramFamily(Metric.FSYNC_DURATION)
                .add(segments, "segment")
                .add(journals, "journal")
                .histogram());

        Snapshot both = segments.plus(journals);
        Snapshot recent = recentSyncs.of(both, nowNs);
        Family times = new Family(Metric.FLUSH_TIME);
        QUANTILES.forEach(quantile -> times.add(milliseconds(recent, quantile), quantile));
        all.add(times.snapshot());
        Family count = new Family(Metric.FLUSH_COUNT);
        count.add(both.count());
        all.add(count.snapshot());
    }

    private void journals(List<MetricSnapshot> all) {
        all.add(new HistogramFamily(Metric.CHECKPOINT_DURATION)
                .add(log.checkpoint.snapshot())
                .histogram());
        all.add(counter(Metric.JOURNAL_ROUNDS, log.journalRounds));
        all.add(counter(Metric.JOURNAL_ENTRIES, log.journalEntries));
        all.add(counter(Metric.JOURNAL_BYTES, log.journalBytes));
        Family bypassed = new Family(Metric.JOURNAL_BYPASSED_WRITES);
        bypassed.add(log.bypassedFullJournal.sum(), "full");
        bypassed.add(log.bypassedFailedJournal.sum(), "failed");
        all.add(bypassed.snapshot());
    }

    private void replication(List<MetricSnapshot> all) {
        all.add(new HistogramFamily(Metric.REPLICATION_DURATION)
                .add(log.replication.snapshot())
                .histogram());
        all.add(counter(Metric.SENT_FRAMES, log.framesSent));
        all.add(counter(Metric.SENT_MESSAGES, log.messagesSent));
    }

    private static MetricSnapshot counter(Metric metric, LongAdder value) {
        Family family = new Family(metric);
        family.add(value.sum());
        return family.snapshot();
    }
}
