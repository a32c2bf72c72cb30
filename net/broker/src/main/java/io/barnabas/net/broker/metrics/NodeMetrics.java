package io.barnabas.net.broker.metrics;

import static io.barnabas.net.broker.metrics.Family.gauge;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.ClusterView;
import io.barnabas.net.broker.NodeEndpoints;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.connection.RequestLatencies;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.health.LocalDisks;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.tls.Certificates;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Collects a node's metrics when they are requested. They cover the partitions that the node leads and the groups that it
 * coordinates, so that the sum over all nodes is the cluster.
 */
public final class NodeMetrics {

    private final Broker broker;
    private final List<MetricSource> sources;
    private final GroupLagReader groups;
    private final LagAges ages = new LagAges();
    private final HealthMetrics health;
    private final LatencyMetrics latencies;
    private final boolean byPartition;

    private final Map<String, IntSupplier> connections;
    private final Certificates certificates;

    /**
     * @param sources the metrics of the features
     * @param requests the latencies of the clients' requests
     * @param connections the number of connected clients, by listener
     * @param certificates the certificates of the node
     * @param byPartition whether each partition has series of its own
     */
    public NodeMetrics(
            Broker broker,
            HealthCheck health,
            List<MetricSource> sources,
            RequestLatencies requests,
            Map<String, IntSupplier> connections,
            Certificates certificates,
            boolean byPartition) {
        this.certificates = certificates;
        this.connections = connections;
        this.broker = broker;
        this.sources = sources;
        this.groups = new GroupLagReader(broker, broker.groups());
        this.health = new HealthMetrics(health);
        this.latencies = new LatencyMetrics(requests, broker.partitions().metrics());
        this.byPartition = byPartition;
    }

    /** The metrics of one scrape: those of the groups, and all others. */
    public record Scrape(GroupMetrics groups, List<MetricSnapshot> others) {}

    public Scrape collect() throws InterruptedException {
        List<MetricSnapshot> all = new ArrayList<>();
        List<CompletableFuture<List<MetricSnapshot>>> ofFeatures =
                sources.stream().map(MetricSource::collect).toList();
        ClusterView view = new ClusterView(broker);
        partitions(view, all);
        quorum(view, all);
        directories(all);
        all.addAll(ProcessIoMetrics.collect());
        all.add(info(view.image()));
        all.addAll(NetworkMetrics.of(broker.network(), broker.partitions().metrics()));
        ofFeatures.forEach(metrics -> all.addAll(metrics.join()));
        Family clients = new Family(Metric.CONNECTIONS);
        connections.forEach((listener, count) -> clients.add(count.getAsInt(), listener));
        all.add(clients.snapshot());
        Family ends = new Family(Metric.CERTIFICATE_END);
        certificates.all().stream()
                .collect(Collectors.toMap(
                        one -> one.getSubjectX500Principal().getName(),
                        one -> one.getNotAfter().toInstant().getEpochSecond(),
                        Math::min,
                        TreeMap::new))
                .forEach((name, end) -> ends.add(end, name));
        all.add(ends.snapshot());
        traffic(view.image(), all);
        all.addAll(latencies.collect(System.nanoTime()));
        GroupLagReader.Lags lags = groups.read();
        long nowMs = ClusterClock.elapsedMs();
        ages.add(lags, nowMs);
        GroupMetrics ofGroups = new GroupMetrics(lags, position -> ages.seconds(position, nowMs), byPartition);
        all.add(incomplete(ofGroups, all));
        return new Scrape(ofGroups, all);
    }

    private MetricSnapshot info(MetadataImage image) {
        Family info = new Family(Metric.BROKER_INFO);
        image.node(broker.nodeId())
                .flatMap(node -> NodeEndpoints.of(node, NodeEndpoints.NO_LISTENER))
                .ifPresent(own -> info.add(
                        1, Integer.toString(broker.nodeId()), new HostPort(own.host(), own.port()).toString()));
        return info.snapshot();
    }

    private static MetricSnapshot incomplete(GroupMetrics groups, List<MetricSnapshot> others) {
        Family incomplete = new Family(Metric.INCOMPLETE);
        groups.incomplete().forEach(metric -> incomplete.add(1, metric.familyName()));
        others.stream()
                .filter(metric -> metric.getDataPoints().size() >= Family.MAX_SERIES)
                .forEach(metric -> incomplete.add(1, metric.getMetadata().getName()));
        return incomplete.snapshot();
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
                                partition.minInsyncReplicas(
                                        minInSync.computeIfAbsent(topic.configs(), this::minInSync)))));
            }
        }
        all.add(gauge(Metric.LEADER_COUNT, led.size()));
        all.add(gauge(Metric.PARTITION_COUNT, broker.partitions().replicas().size()));
        all.add(gauge(
                Metric.UNDER_REPLICATED_COUNT,
                led.stream().filter(Led::isUnderReplicated).count()));
        all.add(gauge(
                Metric.UNDER_MIN_ISR_COUNT,
                led.stream()
                        .filter(one -> one.inSync().size() < one.minInSync())
                        .count()));
        long failed = broker.partitions().replicas().stream()
                .filter(replica -> replica.status().failure().isPresent())
                .count();
        all.add(gauge(Metric.FAILED_REPLICAS, failed));
        all.add(gauge(Metric.OFFLINE_REPLICAS, failed + unopenedReplicas(view.image())));
        all.add(gauge(Metric.OUT_OF_SPACE_REPLICAS, new LocalDisks(broker.partitions()).outOfSpaceReplicas()));
        Family partitions = new Family(Metric.TOPIC_PARTITIONS);
        led.stream()
                .filter(one -> one.partition().partition() == 0)
                .forEach(one -> partitions.add(
                        one.topic().partitions().size(), one.topic().name()));
        all.add(partitions.snapshot());
        if (byPartition) {
            eachPartition(led, all);
        }
    }

    /** Counts the replicas that a directory has kept from opening, because it was offline when the node started. */
    private long unopenedReplicas(MetadataImage image) {
        if (broker.partitions().directories().stream()
                .allMatch(directory -> directory.offline().isEmpty())) {
            return 0;
        }
        return image.partitionIds(partition -> partition.replicas().contains(broker.nodeId())).stream()
                .filter(id -> broker.partitions().replica(id).isEmpty())
                .count();
    }

    private void eachPartition(List<Led> led, List<MetricSnapshot> all) {
        add(
                all,
                led.stream().filter(one -> one.replica().knowsHighWatermark()).toList(),
                Metric.HIGH_WATERMARK,
                one -> one.replica().offsets().highWatermark());
        add(
                all,
                led.stream().filter(Led::knowsStart).toList(),
                Metric.LOG_START_OFFSET,
                one -> one.replica().offsets().logStartOffset());
        add(all, led, Metric.REPLICAS, one -> one.partition().wanted().size());
        add(all, led, Metric.REPLICAS_COUNT, one -> one.partition().wanted().size());
        add(all, led, Metric.IN_SYNC_REPLICAS, one -> one.inSync().size());
        add(all, led, Metric.LEADER, one -> broker.nodeId());
        add(
                all,
                led,
                Metric.LEADER_IS_PREFERRED,
                one -> one.partition().wanted().getFirst() == broker.nodeId() ? 1 : 0);
        add(all, led, Metric.UNDER_REPLICATED, one -> one.isUnderReplicated() ? 1 : 0);
        add(all, led, Metric.UNDER_MIN_ISR, one -> one.inSync().size() < one.minInSync() ? 1 : 0);
        add(all, led, Metric.AT_MIN_ISR, one -> one.inSync().size() == one.minInSync() ? 1 : 0);
        add(all, led, Metric.LOG_SIZE, one -> one.replica().status().segmentBytes());
    }

    private static void add(List<MetricSnapshot> all, List<Led> led, Metric metric, ToLongFunction<Led> value) {
        Family family = new Family(metric);
        led.forEach(one -> family.add(
                value.applyAsLong(one),
                one.topic().name(),
                Integer.toString(one.partition().partition())));
        all.add(family.snapshot());
    }

    private int minInSync(Map<String, String> topicConfigs) {
        return TopicConfigs.resolve(topicConfigs, broker.nodeSettings().inForce())
                .minInsyncReplicas();
    }

    /** Adds the metrics of the metadata quorum. Some are reported only by its leader, which is Kafka's controller. */
    private void quorum(ClusterView view, List<MetricSnapshot> all) {
        QuorumStatus status = broker.quorum().status();
        boolean isController = status.leader() == broker.nodeId();
        all.add(gauge(Metric.ACTIVE_CONTROLLER, isController ? 1 : 0));
        all.addAll(QuorumMetrics.of(broker.nodeId(), status));
        all.add(gauge(Metric.METADATA_TERM, status.term()));
        all.add(gauge(Metric.METADATA_APPLIED_INDEX, broker.quorum().appliedIndex()));
        all.add(gauge(Metric.FEATURE_LEVEL, view.image().featureLevel()));
        all.add(gauge(Metric.FEATURE_LEVEL_NEWEST, FeatureLevels.NEWEST));
        Family errors = new Family(Metric.INTERNAL_ERRORS);
        errors.add((double) broker.tasks().internalErrors().count());
        all.add(errors.snapshot());
        long live = view.image().nodes().values().stream()
                .filter(node -> !node.fenced())
                .count();
        all.addAll(health.collect(isController));
        all.add(gauge(Metric.ACTIVE_BROKERS, isController ? live : 0));
        all.add(gauge(
                Metric.FENCED_BROKERS,
                isController
                        ? view.image().nodes().values().stream()
                                .filter(NodeInfo::fenced)
                                .count()
                        : 0));
        if (isController) {
            all.add(gauge(Metric.BROKERS, live));
        }
    }

    private void directories(List<MetricSnapshot> all) {
        List<LogDirectoryStatus> directories = broker.partitions().directories();
        all.add(gauge(
                Metric.OFFLINE_DIRECTORIES,
                directories.stream()
                        .filter(directory -> directory.offline().isPresent())
                        .count()));
        Family usable = new Family(Metric.DIRECTORY_USABLE);
        Family total = new Family(Metric.DIRECTORY_SIZE);
        Family reserve = new Family(Metric.DIRECTORY_RESERVE);
        Family stage = new Family(Metric.DIRECTORY_SPACE_STAGE);
        directories.forEach(directory -> {
            reserve.add(directory.limits().reserveBytes(), directory.path().toString());
            stage.add(directory.stage().ordinal(), directory.path().toString());
            usable.add(directory.usableBytes(), directory.path().toString());
            total.add(directory.totalBytes(), directory.path().toString());
        });
        all.add(usable.snapshot());
        all.add(total.snapshot());
        all.add(reserve.snapshot());
        all.add(stage.snapshot());
    }

    private void traffic(MetadataImage image, List<MetricSnapshot> all) {
        broker.traffic().forgetDeleted(image);
        Map<String, TopicTraffic.Counts> topics = broker.traffic().topics();
        add(all, topics, Metric.BYTES_IN, counts -> counts.bytesIn.sum());
        add(all, topics, Metric.BYTES_OUT, counts -> counts.bytesOut.sum());
        add(all, topics, Metric.MESSAGES_IN, counts -> counts.recordsIn.sum());
        add(all, topics, Metric.PRODUCE_REQUESTS, counts -> counts.produces.sum());
        add(all, topics, Metric.FAILED_PRODUCE_REQUESTS, counts -> counts.failedProduces.sum());
        add(all, topics, Metric.FETCH_REQUESTS, counts -> counts.fetches.sum());
        add(all, topics, Metric.FAILED_FETCH_REQUESTS, counts -> counts.failedFetches.sum());
    }

    private static void add(
            List<MetricSnapshot> all,
            Map<String, TopicTraffic.Counts> topics,
            Metric metric,
            ToLongFunction<TopicTraffic.Counts> value) {
        Family family = new Family(metric);
        topics.forEach((topic, counts) -> family.add(value.applyAsLong(counts), topic));
        all.add(family.snapshot());
    }
}
