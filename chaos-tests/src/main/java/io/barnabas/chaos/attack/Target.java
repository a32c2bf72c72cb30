package io.barnabas.chaos.attack;

import io.barnabas.chaos.cluster.ChaosCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The cluster as an attacker sees it, with the topics that attacks have created. For one thread. */
public final class Target {

    /** The number of listeners of a node: for clients, for the metadata quorum, and for partition replication. */
    private static final int LISTENERS = 3;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ChaosCluster cluster;
    private final Admin admin;
    private final Duration pressure;
    private final Set<String> topics = new TreeSet<>();

    /** @param pressure the duration of an attack that does not end by itself */
    public Target(ChaosCluster cluster, Admin admin, Duration pressure) {
        this.cluster = cluster;
        this.admin = admin;
        this.pressure = pressure;
    }

    Duration pressure() {
        return pressure;
    }

    Set<Integer> nodes() {
        return cluster.members();
    }

    /** Returns the address of a node's client listener. */
    InetSocketAddress kafka(int node) {
        return cluster.listener(node, 0);
    }

    /** Returns the addresses of a node's Raft listeners: first for the metadata, then for partitions. */
    List<InetSocketAddress> raft(int node) {
        return IntStream.range(1, LISTENERS)
                .mapToObj(which -> cluster.listener(node, which))
                .toList();
    }

    String bootstrap() {
        return cluster.bootstrap();
    }

    /** Returns the cluster id, which every client can read. */
    String clusterId() throws IOException, InterruptedException {
        return get(admin.describeCluster().clusterId());
    }

    /** Blocks a node's writes and syncs for the given time. */
    void stallDisk(int node, Duration time) {
        cluster.node(node).stallDisk();
        try {
            Pause.of(time);
        } finally {
            cluster.node(node).letDiskGoOn();
        }
    }

    /**
     * Creates a topic with replicas on all nodes, and waits until each partition has a leader.
     *
     * @return the leader of each partition; the first node is the preferred one
     */
    List<Integer> makeTopic(String name, int partitions, Map<String, String> configs)
            throws IOException, InterruptedException {
        return makeTopic(name, partitions, List.copyOf(nodes()), configs);
    }

    /** Creates a topic with replicas on the given nodes. */
    List<Integer> makeTopic(String name, int partitions, List<Integer> replicas, Map<String, String> configs)
            throws IOException, InterruptedException {
        Map<Integer, List<Integer>> places = new HashMap<>();
        IntStream.range(0, partitions).forEach(partition -> places.put(partition, replicas));
        topics.add(name);
        get(admin.createTopics(List.of(new NewTopic(name, places).configs(configs)))
                .all());
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        List<Integer> leaders = leaders(name);
        while (leaders.size() < partitions) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("only " + leaders.size() + " partitions of " + name + " have a leader");
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
            leaders = leaders(name);
        }
        return leaders;
    }

    /** Returns the leaders of the partitions that have one. */
    private List<Integer> leaders(String name) throws InterruptedException {
        try {
            TopicDescription topic = get(Objects.requireNonNull(
                    admin.describeTopics(List.of(name)).topicNameValues().get(name)));
            return topic.partitions().stream()
                    .map(TopicPartitionInfo::leader)
                    .filter(leader -> leader != null && !leader.isEmpty())
                    .map(Node::id)
                    .toList();
        } catch (IOException e) {
            // The node that was asked does not know the topic yet.
            return List.of();
        }
    }

    /** Returns a partition's latest offset as consumers see it. */
    long endOf(String topic, int partition) throws IOException, InterruptedException {
        TopicPartition id = new TopicPartition(topic, partition);
        return get(admin.listOffsets(Map.of(id, OffsetSpec.latest())).partitionResult(id))
                .offset();
    }

    void setConfig(String topic, Map<String, String> configs) throws IOException, InterruptedException {
        get(admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        configs.entrySet().stream()
                                .map(config -> new AlterConfigOp(
                                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                                .toList()))
                .all());
    }

    /**
     * Deletes the topics that attacks have created.
     *
     * @return whether all were deleted
     */
    public boolean deleteTopics() throws InterruptedException {
        for (String topic : List.copyOf(topics)) {
            try {
                get(admin.deleteTopics(List.of(topic)).all());
                topics.remove(topic);
            } catch (IOException e) {
                if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                    topics.remove(topic);
                }
            }
        }
        return topics.isEmpty();
    }

    private static <T> T get(KafkaFuture<T> answer) throws IOException, InterruptedException {
        try {
            return answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException("the cluster rejected the request: " + e.getCause(), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("the cluster did not respond within " + TIMEOUT.toSeconds() + " s", e);
        }
    }
}
