package io.barnabas.net.node;

import io.barnabas.net.node.data.ClusterId;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.seeds.OwnPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A cluster of nodes in this process, on free ports of the loopback address, each with a directory of its own. */
final class TestCluster implements AutoCloseable {

    /** Stands for the number of each node in the value of a setting. */
    static final String ID = "{id}";

    /** Stands for a free port in the value of a setting, another one each time. */
    static final String PORT = "{port}";

    private final String clusterId = ClusterId.random();
    private final Map<Integer, NodeConfig> configs = new TreeMap<>();
    private final Map<Integer, Node> running = new HashMap<>();

    TestCluster(Path directory, int count) throws Exception {
        this(directory, count, Map.of());
    }

    /** With settings of all nodes besides the usual ones, or instead of them. */
    TestCluster(Path directory, int count, Map<String, String> more) throws Exception {
        this(directory, count, count, more);
    }

    /** The first {@code voterCount} nodes vote in the metadata quorum, the others follow. */
    TestCluster(Path directory, int count, int voterCount, Map<String, String> more) throws Exception {
        List<Integer> ports = OwnPorts.take(3 * count);
        List<String> voters = new ArrayList<>();
        for (int id = 1; id <= voterCount; id++) {
            voters.add(id + "@127.0.0.1:" + ports.get(3 * id - 2));
        }
        for (int id = 1; id <= count; id++) {
            Map<String, String> settings = new HashMap<>(Map.of(
                    "node.id",
                    Integer.toString(id),
                    "log.dirs",
                    "data",
                    "listeners",
                    "PLAINTEXT://127.0.0.1:" + ports.get(3 * id - 3),
                    "quorum.voters",
                    String.join(",", voters),
                    "partition.raft.listener",
                    "127.0.0.1:" + ports.get(3 * id - 1),
                    "broker.heartbeat.interval.ms",
                    "200",
                    "broker.session.timeout.ms",
                    "3000",
                    "group.initial.rebalance.delay.ms",
                    "300",
                    "default.replication.factor",
                    Integer.toString(count)));
            if (id > voterCount) {
                settings.put("raft.listener", "127.0.0.1:" + ports.get(3 * id - 2));
            }
            String own = Integer.toString(id);
            more.forEach((key, value) -> settings.put(
                    key,
                    value.contains(PORT)
                            ? value.replace(PORT, OwnPorts.take(1).getFirst().toString())
                            : value.replace(ID, own)));
            NodeConfig config = NodeConfig.of(directory.resolve("node-" + id), settings);
            DataDirectories.format(config, clusterId);
            configs.put(id, config);
        }
    }

    String clusterId() {
        return clusterId;
    }

    Node node(int id) {
        return running.get(id);
    }

    NodeConfig config(int id) {
        return configs.get(id);
    }

    /** Changes settings of a node, from its next start on. */
    void change(int id, Map<String, String> changed) throws InvalidNodeConfigException {
        NodeConfig config = configs.get(id);
        Map<String, String> settings = new HashMap<>(config.broker().explicit());
        settings.putAll(changed);
        configs.put(id, NodeConfig.of(config.metadataDir().getParent(), settings));
    }

    /** Starts every node that is not running, all at once, as a majority is needed for the first to serve. */
    void startAll() {
        startTogether(configs.keySet());
    }

    private void startTogether(Collection<Integer> ids) {
        Map<Integer, CompletableFuture<Node>> starting = new HashMap<>();
        for (int id : ids) {
            if (!running.containsKey(id)) {
                starting.put(id, CompletableFuture.supplyAsync(() -> startNow(id), Thread::startVirtualThread));
            }
        }
        starting.forEach((id, node) -> running.put(id, node.join()));
    }

    void start(int id) {
        running.put(id, startNow(id));
    }

    /** Starts several at once, as {@link #startAll} does. */
    void start(int... ids) {
        startTogether(Arrays.stream(ids).boxed().toList());
    }

    private Node startNow(int id) {
        try {
            return Node.start(configs.get(id));
        } catch (NodeStartException e) {
            throw new CompletionException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    void stop(int id) {
        running.remove(id).close();
    }

    void stopAll() {
        CompletableFuture.allOf(List.copyOf(running.keySet()).stream()
                        .map(running::remove)
                        .map(node -> CompletableFuture.runAsync(node::close, Thread::startVirtualThread))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    /** Writes records with the values {@code v<from>} to {@code v<to - 1>}, one after the other, each acknowledged. */
    void produce(TopicPartition partition, int from, int to) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap(), "acks", "all"),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = from; i < to; i++) {
                producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), "k", "v" + i))
                        .get();
            }
        }
    }

    /** Every value of a partition, in order. */
    List<String> readAll(TopicPartition partition) {
        List<String> values = new ArrayList<>();
        // A consumer that closes waits for its last fetch.
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap(), "fetch.max.wait.ms", "50"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    String bootstrap() {
        return configs.values().stream()
                .map(config -> config.listeners().getFirst().address().toString())
                .collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        stopAll();
    }
}
