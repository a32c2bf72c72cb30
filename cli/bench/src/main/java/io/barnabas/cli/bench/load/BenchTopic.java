package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.DeletedTopicMessages;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * A topic for one measurement. All its leaders serve when it is returned. It is deleted when closed, unless it existed before
 * or the user named it.
 */
public final class BenchTopic implements AutoCloseable {

    /** Stands for the default replication factor of the cluster. */
    public static final short DEFAULT_REPLICATION = -1;

    /** The timeout of requests for the topic; thousands of partitions take their time. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final ClusterClient cluster;
    private final String name;
    private final int partitions;
    private final short replicationFactor;
    private final boolean kept;

    public BenchTopic(ClusterClient cluster, int partitions, short replicationFactor) {
        this(cluster, partitions, replicationFactor, Map.of());
    }

    public BenchTopic(ClusterClient cluster, int partitions, short replicationFactor, Map<String, String> config) {
        this(cluster, newName(), partitions, replicationFactor, false);
        create(config);
        Leaders.await(cluster, all());
    }

    /** Creates a topic without waiting for its leaders, for a caller that waits for those of several topics at once. */
    static BenchTopic requested(ClusterClient cluster, int partitions, short replicationFactor, boolean kept) {
        BenchTopic topic = new BenchTopic(cluster, newName(), partitions, replicationFactor, kept);
        topic.create(Map.of());
        return topic;
    }

    private static String newName() {
        return "bench-" + UUID.randomUUID();
    }

    /** Creates another topic with as many partitions. */
    public static BenchTopic like(BenchTopic other) {
        return new BenchTopic(other.cluster, other.partitions, DEFAULT_REPLICATION);
    }

    private BenchTopic(ClusterClient cluster, String name, int partitions, short replicationFactor, boolean kept) {
        this.cluster = cluster;
        this.name = name;
        this.partitions = partitions;
        this.replicationFactor = replicationFactor;
        this.kept = kept;
    }

    /** Returns the topic of that name as it is, or creates it; it is not deleted when closed. */
    public static BenchTopic named(ClusterClient cluster, String name, int partitions, short replicationFactor) {
        try (Admin admin = cluster.admin()) {
            if (cluster.get(admin.listTopics().names()).contains(name)) {
                List<TopicPartitionInfo> present = cluster.topic(admin, name).partitions();
                short replicas = (short) present.getFirst().replicas().size();
                return new BenchTopic(cluster, name, present.size(), replicas, true);
            }
        }
        BenchTopic topic = new BenchTopic(cluster, name, partitions, replicationFactor, true);
        topic.create(Map.of());
        Leaders.await(cluster, topic.all());
        return topic;
    }

    private void create(Map<String, String> config) {
        try (Admin admin = cluster.adminWithTimeout(TIMEOUT)) {
            cluster.get(
                    admin.createTopics(List.of(new NewTopic(name, partitions, replicationFactor).configs(config)))
                            .all(),
                    TIMEOUT);
        }
    }

    public String name() {
        return name;
    }

    int partitions() {
        return partitions;
    }

    /** Adds the topic's settings to those that a report shows. */
    void show(Map<String, String> shown) {
        shown.put("partitions", Integer.toString(partitions));
        shown.put(
                "replication factor",
                replicationFactor == DEFAULT_REPLICATION ? "the cluster's default" : Short.toString(replicationFactor));
    }

    List<TopicPartition> all() {
        return IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
    }

    /** Returns the same offset for every partition, to commit. */
    Map<TopicPartition, OffsetAndMetadata> offsets(long offset) {
        return all().stream().collect(Collectors.toMap(partition -> partition, _ -> new OffsetAndMetadata(offset)));
    }

    @Override
    public void close() {
        if (kept) {
            return;
        }
        try (Admin admin = cluster.adminWithTimeout(TIMEOUT)) {
            erase(cluster, admin, name);
        }
    }

    /** Deletes a topic of a benchmark. Barnabas would keep its files for a day, so they are erased if the user may do that. */
    public static void erase(ClusterClient cluster, Admin admin, String topic) {
        UUID id = TopicIds.toJava(cluster.topic(admin, topic).topicId());
        cluster.get(admin.deleteTopics(List.of(topic)).all(), TIMEOUT);
        // The floor has no topic ids, and keeps nothing.
        if (id.equals(new UUID(0, 0))) {
            return;
        }
        try {
            new AdminApiClient(cluster, admin)
                    .ask(AdminApis.TOPIC_ERASE, new DeletedTopicMessages.Order(topic, List.of(id), false));
        } catch (CommandFailedException e) {
            if (!(e.getCause() instanceof AdminException refusal && (refusal.isUnsupported() || refusal.isDenied()))
                    && !e.isCausedBy(UnsupportedVersionException.class)) {
                throw e;
            }
        }
    }
}
