import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.test.api.ClusterConfigProperty;
import org.apache.kafka.common.test.api.ClusterTest;
import org.apache.kafka.common.test.api.ClusterTestDefaults;

/**
 * The cluster that a test asks for.
 *
 * @param disks the number of log directories of each node
 * @param settings the settings of each node, by its id
 */
record Shape(int nodes, int disks, List<Map<String, String>> settings) {

    /** Settings of every cluster, whatever a test asks for: they concern Kafka's inner workings, and would only multiply the clusters. */
    private static final Map<String, String> FIXED = Map.ofEntries(
            Map.entry("offsets.topic.replication.factor", "1"),
            Map.entry("transaction.state.log.num.partitions", "1"),
            Map.entry("transaction.state.log.replication.factor", "1"),
            Map.entry("transaction.state.log.min.isr", "1"),
            Map.entry("share.coordinator.state.topic.num.partitions", "1"),
            Map.entry("share.coordinator.state.topic.replication.factor", "1"),
            Map.entry("group.share.persister.class.name", ""),
            Map.entry("log.initial.task.delay.ms", "100"),
            Map.entry("log.segment.delete.delay.ms", "1000"),
            Map.entry("log.cleaner.dedupe.buffer.size", "2097154"),
            Map.entry("unstable.api.versions.enable", "false"),
            Map.entry("unstable.feature.versions.enable", "false"));

    /** Settings that spare waiting, unless a test sets them. */
    private static final Map<String, String> QUICK = Map.of(
            "offsets.topic.num.partitions", "1",
            "group.initial.rebalance.delay.ms", "0",
            "group.streams.initial.rebalance.delay.ms", "0",
            "group.consumer.assignment.interval.ms", "0",
            "group.share.assignment.interval.ms", "0",
            "group.streams.assignment.interval.ms", "0");

    /** Kafka's defaults that Barnabas does not share, and that its tests expect. */
    private static final Map<String, String> AS_IN_KAFKA =
            Map.of("default.replication.factor.auto", "false", "min.insync.replicas", "1");

    /** Returns the shape for a test and the defaults of its class, which may be null. */
    static Shape of(ClusterTestDefaults defaults, ClusterTest test) {
        int nodes = test.brokers();
        int disks = test.disksPerBroker();
        List<ClusterConfigProperty> asked = new ArrayList<>();
        if (defaults != null) {
            nodes = nodes == 0 ? defaults.brokers() : nodes;
            disks = disks == 0 ? defaults.disksPerBroker() : disks;
            asked.addAll(List.of(defaults.serverProperties()));
        }
        asked.addAll(List.of(test.serverProperties()));
        List<Map<String, String>> settings = IntStream.range(0, Math.max(1, nodes))
                .mapToObj(id -> settings(id, asked))
                .toList();
        return new Shape(settings.size(), Math.max(1, disks), settings);
    }

    private static Map<String, String> settings(int id, List<ClusterConfigProperty> asked) {
        Map<String, String> settings = new TreeMap<>(QUICK);
        settings.putAll(AS_IN_KAFKA);
        asked.stream()
                .filter(one -> one.id() == -1 || one.id() == id)
                .forEach(one -> settings.put(one.key(), one.value()));
        settings.putAll(FIXED);
        return settings;
    }
}
