package io.barnabas.net.feature.find;

import io.barnabas.log.PartitionReplica;
import io.barnabas.net.broker.metrics.Family;
import io.barnabas.net.broker.metrics.Metric;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The metrics of the key filters on a node's disks, for leaders and followers alike. */
final class KeyFilterMetrics {

    private KeyFilterMetrics() {}

    static List<MetricSnapshot> of(Collection<PartitionReplica> replicas) {
        Map<String, Long> filterBytes = new TreeMap<>();
        Map<String, Long> unfilteredBytes = new TreeMap<>();
        for (PartitionReplica replica : replicas) {
            replica.status().filters().ifPresent(filters -> {
                filterBytes.merge(replica.topic(), filters.filterBytes(), Long::sum);
                unfilteredBytes.merge(replica.topic(), filters.unfilteredBytes(), Long::sum);
            });
        }
        return List.of(
                byTopic(Metric.KEY_FILTER_SIZE, filterBytes), byTopic(Metric.KEY_FILTER_UNFILTERED, unfilteredBytes));
    }

    private static MetricSnapshot byTopic(Metric metric, Map<String, Long> bytes) {
        Family family = new Family(metric);
        bytes.forEach((topic, sum) -> family.add(sum, topic));
        return family.snapshot();
    }
}
