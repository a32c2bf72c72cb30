package io.barnabas.net.metrics;

import static io.barnabas.net.metrics.Family.gauge;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.balance.Balancer;
import io.barnabas.net.balance.SettingsInForce;
import io.barnabas.net.client.RemoteCondition;
import io.barnabas.net.config.TopicConfigs;
import io.barnabas.net.health.LocalDisks;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.kafka.ClusterView;
import io.barnabas.net.kafka.RequestLatencies;
import io.barnabas.net.kafka.TopicTraffic;
import io.barnabas.net.tls.Certificates;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects a node's metrics when they are requested. They cover the partitions that the node leads and the groups that it
 * coordinates, so that the sum over all nodes is the cluster.
 */
public final class NodeMetrics implements MultiCollector {

    private static final Logger LOG = LoggerFactory.getLogger(NodeMetrics.class);
    private static final long GROUPS_TIMEOUT_S = 5;
    private static final String TOPIC = "topic";
    private static final String PARTITION = "partition";

    private final Broker broker;
    private final Balancer balancer;
    private final GroupLagReader groups;
    private final HealthMetrics health;
    private final LatencyMetrics latencies;
    private final boolean byPartition;

    private final Map<String, IntSupplier> connections;
    private final Certificates certificates;

    /**
     * @param requests the latencies of the clients' requests
     * @param connections the number of connected clients, by listener
     * @param certificates the certificates of the node
     * @param byPartition whether each partition has series of its own
     */
    public NodeMetrics(
            Broker broker,
            Balancer balancer,
            RequestLatencies requests,
            Map<String, IntSupplier> connections,
            Certificates certificates,
            boolean byPartition) {
        this.certificates = certificates;
        this.connections = connections;
        this.broker = broker;
        this.balancer = balancer;
        this.groups = new GroupLagReader(broker);
        this.health = new HealthMetrics(broker);
        this.latencies = new LatencyMetrics(requests, broker.partitions().metrics());
        this.byPartition = byPartition;
    }

    @Override
    public MetricSnapshots collect() {
        List<MetricSnapshot> all = new ArrayList<>();
        ClusterView view = new ClusterView(broker);
        partitions(view, all);
        quorum(view, all);
        directories(all);
        all.addAll(KeyFilterMetrics.of(broker.partitions().replicas()));
        all.addAll(StorageMetrics.of(broker, byPartition));
        all.addAll(ScheduleMetrics.of(broker.schedules()));
        Family clients =
                new Family("kafka_server_socket_server_metrics_connection_count", "Connections of clients", "listener");
        connections.forEach((listener, count) -> clients.add(count.getAsInt(), listener));
        all.add(clients.gauge());
        Family ends = new Family(
                "barnabas_certificate_end_timestamp_seconds",
                "When a certificate ends that the node uses",
                "certificate");
        certificates.all().stream()
                .collect(Collectors.toMap(
                        one -> one.getSubjectX500Principal().getName(),
                        one -> one.getNotAfter().toInstant().getEpochSecond(),
                        Math::min,
                        TreeMap::new))
                .forEach((name, end) -> ends.add(end, name));
        all.add(ends.gauge());
        traffic(view.image(), all);
        all.addAll(latencies.collect(System.nanoTime()));
        groups(all);
        return new MetricSnapshots(all);
    }

    /** Returns the recent latencies of requests, syncs and replication, without collecting the other metrics. */
    public List<LatencySummary> recentLatencies() {
        return latencies.summaries(System.nanoTime());
    }

    /** The state of a partition that this node leads. */
    private record Led(
            TopicInfo topic, PartitionInfo partition, PartitionReplica replica, List<Integer> inSync, int minInSync) {

        boolean knowsStart() {
            return RemoteCondition.of(replica).map(RemoteCondition::knowsStart).orElse(true);
        }

        boolean isUnderReplicated() {
            return inSync.size() < partition.wanted().size();
        }
    }

    private void partitions(ClusterView view, List<MetricSnapshot> all) {
        List<Led> led = new ArrayList<>();
        Map<Map<String, String>, Integer> minInSync = new HashMap<>();
        for (TopicInfo topic : view.image().topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                broker.replica(topic.id(), partition.partition())
                        .filter(replica -> replica.leadership().local())
                        .ifPresent(replica -> led.add(new Led(
                                topic,
                                partition,
                                replica,
                                view.partition(topic, partition).inSync(),
                                minInSync.computeIfAbsent(topic.configs(), this::minInSync))));
            }
        }
        all.add(gauge("kafka_server_replicamanager_leadercount", "Partitions that this node leads", led.size()));
        all.add(gauge(
                "kafka_server_replicamanager_partitioncount",
                "Replicas on this node",
                broker.partitions().replicas().size()));
        all.add(gauge(
                "kafka_server_replicamanager_underreplicatedpartitions",
                "Partitions led here of which not all replicas are in sync",
                led.stream().filter(Led::isUnderReplicated).count()));
        all.add(gauge(
                "kafka_server_replicamanager_underminisrpartitioncount",
                "Partitions led here with fewer replicas in sync than min.insync.replicas",
                led.stream()
                        .filter(one -> one.inSync().size() < one.minInSync())
                        .count()));
        all.add(gauge(
                "barnabas_failed_replicas",
                "Replicas on this node that have stopped, on a full disk or with damaged files",
                broker.partitions().replicas().stream()
                        .filter(replica -> replica.status().failure().isPresent())
                        .count()));
        all.add(gauge(
                "barnabas_out_of_space_replicas",
                "Replicas on this node that have stopped for lack of disk space",
                new LocalDisks(broker.partitions()).outOfSpaceReplicas()));
        Family partitions = new Family("kafka_topic_partitions", "Partitions of a topic", TOPIC);
        led.stream()
                .filter(one -> one.partition().partition() == 0)
                .forEach(one -> partitions.add(
                        one.topic().partitions().size(), one.topic().name()));
        all.add(partitions.gauge());
        if (byPartition) {
            eachPartition(led, all);
        }
    }

    private void eachPartition(List<Led> led, List<MetricSnapshot> all) {
        add(
                all,
                led,
                "kafka_topic_partition_current_offset",
                "End of what is committed",
                one -> one.replica().offsets().highWatermark());
        add(
                all,
                led.stream().filter(Led::knowsStart).toList(),
                "kafka_topic_partition_oldest_offset",
                "Oldest offset",
                one -> one.replica().offsets().logStartOffset());
        add(
                all,
                led,
                "kafka_topic_partition_replicas",
                "Replicas",
                one -> one.partition().wanted().size());
        add(
                all,
                led,
                "kafka_topic_partition_in_sync_replica",
                "Replicas in sync",
                one -> one.inSync().size());
        add(all, led, "kafka_topic_partition_leader", "The leader's node id", one -> broker.nodeId());
        add(
                all,
                led,
                "kafka_topic_partition_leader_is_preferred",
                "1 when the first replica leads",
                one -> one.partition().wanted().getFirst() == broker.nodeId() ? 1 : 0);
        add(
                all,
                led,
                "kafka_topic_partition_under_replicated_partition",
                "1 when not all replicas are in sync",
                one -> one.isUnderReplicated() ? 1 : 0);
        add(
                all,
                led,
                "kafka_cluster_partition_underminisr",
                "1 when fewer replicas are in sync than min.insync.replicas",
                one -> one.inSync().size() < one.minInSync() ? 1 : 0);
        add(
                all,
                led,
                "kafka_cluster_partition_atminisr",
                "1 when exactly min.insync.replicas replicas are in sync",
                one -> one.inSync().size() == one.minInSync() ? 1 : 0);
        add(
                all,
                led,
                "kafka_log_log_size",
                "Bytes in the leader's segment files",
                one -> one.replica().status().segmentBytes());
    }

    private static void add(
            List<MetricSnapshot> all, List<Led> led, String name, String help, ToLongFunction<Led> value) {
        Family family = new Family(name, help, TOPIC, PARTITION);
        led.forEach(one -> family.add(
                value.applyAsLong(one),
                one.topic().name(),
                Integer.toString(one.partition().partition())));
        all.add(family.gauge());
    }

    private int minInSync(Map<String, String> topicConfigs) {
        return TopicConfigs.resolve(topicConfigs, broker.nodeSettings().inForce())
                .minInsyncReplicas();
    }

    /** Adds the metrics of the metadata quorum. Some are reported only by its leader, which is Kafka's controller. */
    private void quorum(ClusterView view, List<MetricSnapshot> all) {
        QuorumStatus status = broker.quorum().status();
        boolean isController = status.leader() == broker.nodeId();
        all.add(gauge(
                "kafka_controller_kafkacontroller_activecontrollercount",
                "1 on the leader of the metadata quorum",
                isController ? 1 : 0));
        all.add(gauge(
                "barnabas_metadata_term", "Term of the metadata quorum, one more with each election", status.term()));
        all.add(gauge(
                "barnabas_metadata_applied_index",
                "Changes of the metadata that this node has applied",
                broker.quorum().appliedIndex()));
        all.add(gauge(
                "barnabas_feature_level",
                "Feature level that the cluster has agreed on",
                view.image().featureLevel()));
        all.add(gauge(
                "barnabas_feature_level_newest",
                "Highest feature level that this node's release can run at; above the cluster's an upgrade waits to be finished",
                FeatureLevels.NEWEST));
        long live = view.image().nodes().values().stream()
                .filter(node -> !node.fenced())
                .count();
        all.addAll(health.collect(isController));
        all.addAll(
                isController
                        ? BalanceMetrics.ofLeader(
                                SettingsInForce.of(broker).mode(),
                                balancer.lastReport(),
                                view.image().balance().history())
                        : BalanceMetrics.zeros());
        all.add(gauge(
                "kafka_controller_kafkacontroller_activebrokercount",
                "Nodes that are live, told by the leader of the metadata quorum",
                isController ? live : 0));
        all.add(gauge(
                "kafka_controller_kafkacontroller_fencedbrokercount",
                "Nodes that are away, told by the leader of the metadata quorum",
                isController
                        ? view.image().nodes().values().stream()
                                .filter(NodeInfo::fenced)
                                .count()
                        : 0));
        if (isController) {
            all.add(gauge("kafka_brokers", "Nodes that are live", live));
        }
    }

    private void directories(List<MetricSnapshot> all) {
        List<LogDirectoryStatus> directories = broker.partitions().directories();
        all.add(gauge(
                "kafka_log_logmanager_offlinelogdirectorycount",
                "Log directories that cannot be used",
                directories.stream()
                        .filter(directory -> directory.offline().isPresent())
                        .count()));
        Family usable = new Family("barnabas_log_directory_usable_bytes", "Free space of a volume", "directory");
        Family total = new Family("barnabas_log_directory_size_bytes", "Size of a volume", "directory");
        Family reserve = new Family(
                "barnabas_log_directory_reserve_bytes",
                "Free space of a volume below which producers are refused",
                "directory");
        Family stage = new Family(
                "barnabas_log_directory_space_stage",
                "Stage of a volume: 0 has room, 1 is nearly full, 2 is full and refuses producers, 3 has used half of its reserve",
                "directory");
        directories.forEach(directory -> {
            reserve.add(directory.limits().reserveBytes(), directory.path().toString());
            stage.add(directory.stage().ordinal(), directory.path().toString());
            usable.add(directory.usableBytes(), directory.path().toString());
            total.add(directory.totalBytes(), directory.path().toString());
        });
        all.add(usable.gauge());
        all.add(total.gauge());
        all.add(reserve.gauge());
        all.add(stage.gauge());
    }

    private void traffic(MetadataImage image, List<MetricSnapshot> all) {
        Map<String, TopicTraffic.Counts> topics = broker.traffic().topics();
        topics.keySet().removeIf(topic -> image.topic(topic).isEmpty());
        String prefix = "kafka_server_brokertopicmetrics_";
        add(all, topics, prefix + "bytesin", "Bytes written by clients", counts -> counts.bytesIn.sum());
        add(all, topics, prefix + "bytesout", "Bytes sent to readers", counts -> counts.bytesOut.sum());
        add(all, topics, prefix + "messagesin", "Records written by clients", counts -> counts.recordsIn.sum());
        add(all, topics, prefix + "totalproducerequests", "Batches sent by clients", counts -> counts.produces.sum());
        add(all, topics, prefix + "failedproducerequests", "Batches refused", counts -> counts.failedProduces.sum());
        add(all, topics, prefix + "totalfetchrequests", "Answers to readers", counts -> counts.fetches.sum());
        add(all, topics, prefix + "failedfetchrequests", "Refusals of readers", counts -> counts.failedFetches.sum());
    }

    private static void add(
            List<MetricSnapshot> all,
            Map<String, TopicTraffic.Counts> topics,
            String name,
            String help,
            ToLongFunction<TopicTraffic.Counts> value) {
        Family family = new Family(name, help, TOPIC);
        topics.forEach((topic, counts) -> family.add(value.applyAsLong(counts), topic));
        all.add(family.counter());
    }

    private void groups(List<MetricSnapshot> all) {
        List<GroupLagReader.Group> known;
        try {
            known = groups.now().get(GROUPS_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("the groups are missing from the metrics: {}", e.toString());
            return;
        }
        String group = "consumergroup";
        Family members = new Family("kafka_consumergroup_members", "Members of a group", group);
        Family sum = new Family("kafka_consumergroup_lag_sum", "Records to be read in a topic", group, TOPIC);
        Family positions =
                new Family("kafka_consumergroup_current_offset_sum", "Committed offsets in a topic", group, TOPIC);
        Family lag = new Family("kafka_consumergroup_lag", "Records to be read", group, TOPIC, PARTITION);
        Family current = new Family("kafka_consumergroup_current_offset", "Committed offset", group, TOPIC, PARTITION);
        for (GroupLagReader.Group one : known) {
            String name = one.summary().group();
            members.add(one.members(), name);
            sums(one, position -> position.lag().orElse(0L)).forEach((topic, value) -> sum.add(value, name, topic));
            sums(one, GroupLagReader.Position::committed).forEach((topic, value) -> positions.add(value, name, topic));
            if (byPartition) {
                one.positions().forEach((partition, position) -> {
                    String number = Integer.toString(partition.partition());
                    current.add(position.committed(), name, partition.topic(), number);
                    position.lag().ifPresent(records -> lag.add(records, name, partition.topic(), number));
                });
            }
        }
        all.add(members.gauge());
        all.add(sum.gauge());
        all.add(positions.gauge());
        all.add(lag.gauge());
        all.add(current.gauge());
    }

    private static Map<String, Long> sums(GroupLagReader.Group group, Function<GroupLagReader.Position, Long> value) {
        Map<String, Long> sums = new TreeMap<>();
        group.positions()
                .forEach((partition, position) -> sums.merge(partition.topic(), value.apply(position), Long::sum));
        return sums;
    }
}
