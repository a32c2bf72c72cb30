package io.barnabas.net.feature.tier;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.RemoteStatus;
import io.barnabas.log.RemoteStatus.Cause;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.admin.report.StorageCondition;
import io.barnabas.net.admin.report.StorageCondition.Method;
import io.barnabas.net.admin.report.StorageCondition.Requests;
import io.barnabas.net.admin.report.StorageReport.Totals;
import io.barnabas.net.broker.metrics.Family;
import io.barnabas.net.broker.metrics.Metric;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The metrics of a node's remote storage: its requests, and the tiered partitions that it leads. */
final class StorageMetrics {

    private final List<MetricSnapshot> all = new ArrayList<>();
    private final Map<String, Map<Integer, RemoteCondition>> topics = new TreeMap<>();

    private StorageMetrics(Collection<PartitionReplica> replicas) {
        for (PartitionReplica replica : replicas) {
            RemoteCondition.of(replica)
                    .ifPresent(condition -> topics.computeIfAbsent(replica.topic(), topic -> new TreeMap<>())
                            .put(replica.partition(), condition));
        }
    }

    /** Returns the metrics; none when the cluster has no {@code storage.url}. */
    static List<MetricSnapshot> of(PartitionHost host, Optional<StorageCondition> node, boolean byPartition) {
        if (node.isEmpty()) {
            return List.of();
        }
        StorageMetrics metrics = new StorageMetrics(host.replicas());
        metrics.node(node.get());
        metrics.troubles();
        metrics.eachTopic();
        if (byPartition) {
            metrics.eachPartition();
        }
        return metrics.all;
    }

    private void node(StorageCondition node) {
        counter(node, Metric.STORAGE_REQUESTS, Requests::count);
        counter(node, Metric.STORAGE_FAILED_REQUESTS, Requests::failures);
        counter(node, Metric.STORAGE_TRANSFERRED, Requests::bytes);
        gauge(Metric.STORAGE_CACHE, node.cachedBytes());
        node.backup().ifPresent(backup -> {
            gauge(Metric.STORAGE_BACKUP_FAILING, backup.failure().isPresent() ? 1 : 0);
            if (backup.atMs() > 0) {
                gauge(Metric.STORAGE_BACKUP_TIME, backup.atMs() / 1_000);
            }
        });
    }

    private void counter(StorageCondition node, Metric metric, ToLongFunction<Requests> value) {
        Family family = new Family(metric);
        for (Method method : Method.values()) {
            family.add((double) value.applyAsLong(node.of(method)), method.label());
        }
        all.add(family.snapshot());
    }

    private void gauge(Metric metric, long value) {
        Family family = new Family(metric);
        family.add((double) value);
        all.add(family.snapshot());
    }

    private void troubles() {
        List<RemoteStatus> led = topics.values().stream()
                .flatMap(partitions -> partitions.values().stream())
                .map(RemoteCondition::status)
                .toList();
        Family troubled = new Family(Metric.STORAGE_TROUBLED);
        for (Cause cause : EnumSet.complementOf(EnumSet.of(Cause.NONE))) {
            troubled.add(
                    (double) led.stream().filter(one -> one.cause() == cause).count(),
                    cause.name().toLowerCase(Locale.ROOT));
        }
        all.add(troubled.snapshot());
        gauge(
                Metric.STORAGE_REFUSING,
                led.stream().filter(RemoteStatus::refusesProducers).count());
    }

    private void eachTopic() {
        Family size = new Family(Metric.REMOTE_LOG_SIZE);
        Family pending = new Family(Metric.REMOTE_COPY_LAG);
        Family lag = new Family(Metric.STORAGE_LAG);
        topics.forEach((topic, partitions) -> {
            Totals totals = Totals.of(partitions.values().stream());
            // The sum of some partitions would look like a loss of data.
            if (totals.unknown() == 0) {
                size.add((double) totals.remoteBytes(), topic);
                pending.add((double) totals.pendingBytes(), topic);
            }
            lag.add(totals.lagMs() / 1e3, topic);
        });
        all.addAll(List.of(size.snapshot(), pending.snapshot(), lag.snapshot()));
    }

    private void eachPartition() {
        Family local = new Family(Metric.STORAGE_LOCAL_START);
        Family end = new Family(Metric.STORAGE_END_OFFSET);
        Family size = new Family(Metric.STORAGE_PARTITION_SIZE);
        topics.forEach((topic, partitions) -> partitions.forEach((partition, condition) -> {
            local.add((double) condition.localStartOffset(), topic, partition.toString());
            if (condition.hasManifest()) {
                end.add((double) condition.status().endOffset(), topic, partition.toString());
                size.add((double) condition.status().bytes(), topic, partition.toString());
            }
        }));
        all.addAll(List.of(local.snapshot(), end.snapshot(), size.snapshot()));
    }
}
