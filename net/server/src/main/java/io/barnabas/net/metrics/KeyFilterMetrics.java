package io.barnabas.net.metrics;

import io.barnabas.log.PartitionReplica;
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
                byTopic(
                        "barnabas_key_filter_size_bytes",
                        "Bytes in the filter files of the node's replicas",
                        filterBytes),
                byTopic(
                        "barnabas_key_filter_unfiltered_bytes",
                        "Bytes of the node's replicas that have no key filter yet",
                        unfilteredBytes));
    }

    private static MetricSnapshot byTopic(String name, String help, Map<String, Long> bytes) {
        Family family = new Family(name, help, "topic");
        bytes.forEach((topic, sum) -> family.add(sum, topic));
        return family.gauge();
    }
}
