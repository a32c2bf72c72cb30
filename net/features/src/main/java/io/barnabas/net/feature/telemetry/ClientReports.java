package io.barnabas.net.feature.telemetry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.shaded.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import org.jspecify.annotations.Nullable;

/** Keeps the newest metrics report of each client that reports to this node (KIP-714). */
public final class ClientReports {

    /** The interval at which clients report {@link #WANTED}. */
    public static final int INTERVAL_MS = 15_000;

    /** The largest report, as by Kafka's default. */
    public static final int MOST_BYTES = 1 << 20;

    private static final String PREFIX = "org.apache.kafka.";

    /** The metrics that show why a client is slow. */
    public static final List<String> WANTED = List.of(
            PREFIX + "consumer.time.between.poll",
            PREFIX + "consumer.poll.idle.ratio",
            PREFIX + "consumer.last.poll",
            PREFIX + "consumer.fetch.manager.records.consumed.rate",
            PREFIX + "consumer.fetch.manager.fetch.latency",
            PREFIX + "consumer.fetch.manager.fetch.throttle.time",
            PREFIX + "consumer.coordinator.rebalance.total",
            PREFIX + "producer.batch.size.avg",
            PREFIX + "producer.record.send.rate",
            PREFIX + "producer.record.retry.rate",
            PREFIX + "producer.record.error.rate",
            PREFIX + "producer.record.queue.time",
            PREFIX + "producer.request.latency",
            PREFIX + "producer.produce.throttle.time");

    private static final int MOST_CLIENTS = 10_000;
    private static final int MOST_VALUES = 200;
    private static final int LONGEST_NAME = 200;

    /** The objects of a report and of each value, beside their texts. */
    private static final int REPORT_OVERHEAD = 400;

    private static final int VALUE_OVERHEAD = 100;

    private final Map<Uuid, Kept> reports = new ConcurrentHashMap<>();
    private final long maxBytes;

    private record Kept(Report report, long bytes) {}

    /** @param maxBytes the heap for all reports; further clients are left out */
    ClientReports(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * The newest report of a client.
     *
     * @param clientId the client's {@code client.id}
     * @param values the values by metric name, without {@code org.apache.kafka.}
     */
    public record Report(
            String clientId, String principal, String address, Map<String, Double> values, long expiresNs) {

        /** Returns why the client may be slow, in words; empty when no metric shows it. */
        public Optional<String> reason() {
            double pollMs = values.getOrDefault("consumer.time.between.poll.avg", 0.0);
            if (pollMs > 1_000) {
                return Optional.of(String.format(Locale.ROOT, "takes %.1f s between polls", pollMs / 1_000));
            }
            if (values.getOrDefault("consumer.fetch.manager.fetch.throttle.time.avg", 0.0) > 0
                    || values.getOrDefault("producer.produce.throttle.time.avg", 0.0) > 0) {
                return Optional.of("is throttled by its quota");
            }
            if (values.getOrDefault("producer.record.error.rate", 0.0) > 0) {
                return Optional.of("fails to send records");
            }
            if (values.getOrDefault("producer.record.retry.rate", 0.0) > 0) {
                return Optional.of("retries sending records");
            }
            double batch = values.getOrDefault("producer.batch.size.avg", 0.0);
            double rate = values.getOrDefault("producer.record.send.rate", 0.0);
            return batch > 0 && batch < 500 && rate > 1_000
                    ? Optional.of(String.format(Locale.ROOT, "sends batches of %.0f bytes: set linger.ms", batch))
                    : Optional.empty();
        }
    }

    /**
     * Takes a client's report.
     *
     * @param metrics OTLP, not compressed
     * @param intervalMs the interval at which the client reports
     * @throws InvalidProtocolBufferException when the report is not OTLP
     */
    public void take(
            Uuid client, @Nullable String clientId, String principal, String address, byte[] metrics, int intervalMs)
            throws InvalidProtocolBufferException {
        Map<String, Double> values = new TreeMap<>();
        MetricsData.parseFrom(metrics).getResourceMetricsList().stream()
                .flatMap(resource -> resource.getScopeMetricsList().stream())
                .flatMap(scope -> scope.getMetricsList().stream())
                .filter(metric ->
                        metric.getName().startsWith(PREFIX) && metric.getName().length() <= LONGEST_NAME)
                .takeWhile(metric -> values.size() < MOST_VALUES)
                .forEach(metric -> value(metric)
                        .ifPresent(value -> values.merge(
                                metric.getName().substring(PREFIX.length()).intern(), value, Math::max)));
        long nowNs = System.nanoTime();
        reports.values().removeIf(kept -> nowNs - kept.report().expiresNs() > 0);
        long expiresNs = nowNs + TimeUnit.MILLISECONDS.toNanos(intervalMs + 3L * INTERVAL_MS);
        Report report = new Report(clientId == null ? "" : clientId, principal, address, values, expiresNs);
        long bytes = heapBytes(report);
        long others = reports.entrySet().stream()
                .filter(other -> !other.getKey().equals(client))
                .mapToLong(other -> other.getValue().bytes())
                .sum();
        if (others + bytes <= maxBytes && (reports.size() < MOST_CLIENTS || reports.containsKey(client))) {
            reports.put(client, new Kept(report, bytes));
        }
    }

    private static long heapBytes(Report report) {
        return REPORT_OVERHEAD
                + report.clientId().length()
                + report.principal().length()
                + report.values().keySet().stream()
                        .mapToLong(name -> VALUE_OVERHEAD + name.length())
                        .sum();
    }

    private static Optional<Double> value(Metric metric) {
        List<NumberDataPoint> points = metric.hasGauge()
                ? metric.getGauge().getDataPointsList()
                : metric.getSum().getDataPointsList();
        return points.stream()
                .map(point -> point.hasAsDouble() ? point.getAsDouble() : (double) point.getAsInt())
                .filter(Double::isFinite)
                .max(Double::compare);
    }

    /** Removes the report of a client that ends. */
    public void forget(Uuid client) {
        reports.remove(client);
    }

    /** Returns the reports that are not outdated, by client. */
    public Map<Uuid, Report> recent() {
        long nowNs = System.nanoTime();
        Map<Uuid, Report> recent = new LinkedHashMap<>();
        reports.forEach((client, kept) -> {
            if (nowNs - kept.report().expiresNs() <= 0) {
                recent.put(client, kept.report());
            }
        });
        return recent;
    }
}
