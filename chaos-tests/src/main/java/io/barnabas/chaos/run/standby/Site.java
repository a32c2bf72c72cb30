package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.standby.Logs;
import io.barnabas.chaos.rules.standby.RecordId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** One of the two clusters, as a Kafka client sees it. A request that fails throws {@link IllegalStateException}. */
final class Site implements AutoCloseable {

    private static final String LOST = "lost.";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    private final String name;
    private final ChaosCluster cluster;
    private final Admin admin;

    Site(String name, ChaosCluster cluster) {
        this.name = name;
        this.cluster = cluster;
        this.admin = Admin.create(clientSettings());
    }

    String name() {
        return name;
    }

    ChaosCluster cluster() {
        return cluster;
    }

    /** Returns the addresses of the nodes that are running, so that a new client does not wait for a dead one. */
    String runningAddresses() {
        return cluster.members().stream()
                .filter(id -> cluster.node(id).isRunning())
                .map(id -> cluster.listener(id, 0))
                .map(address -> address.getHostString() + ":" + address.getPort())
                .collect(Collectors.joining(","));
    }

    /** Returns the settings that all clients share, as a map that the caller may extend. */
    Map<String, Object> clientSettings() {
        return new HashMap<>(Map.of(
                CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrap(),
                CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, "200",
                CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, "200",
                CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, "false",
                CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, ""));
    }

    /** Returns a {@code read_committed} consumer, which the caller closes. */
    KafkaConsumer<String, String> consumer(Map<String, String> more) {
        Map<String, Object> settings = clientSettings();
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, "false");
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, "100");
        settings.putAll(more);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    void createTopics() {
        get(admin.createTopics(Stream.of(StandbyTopics.values())
                        .map(StandbyTopics::definition)
                        .toList())
                .all());
    }

    Set<String> topics() {
        return get(admin.listTopics().names());
    }

    /** Returns the last stable offsets. */
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetSpec> latest =
                partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest()));
        return get(admin.listOffsets(latest, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                        .all())
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    Map<TopicPartition, Long> offsets(String group) {
        return get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()).entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    /** Reads the partitions from their beginning up to these offsets. */
    Logs read(Map<TopicPartition, Long> ends) {
        Map<TopicPartition, List<Logs.Entry>> entries = new HashMap<>();
        Set<TopicPartition> unfinished = new HashSet<>(ends.keySet());
        long deadline = System.nanoTime() + Await.TIMEOUT.toNanos();
        KafkaConsumer<String, String> consumer = consumer(Map.of(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, "100000"));
        try {
            consumer.assign(unfinished);
            while (!unfinished.isEmpty()) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException(name + " does not serve " + unfinished + " up to " + ends);
                }
                for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                    TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                    if (record.offset() < ends.getOrDefault(partition, 0L)) {
                        entries.computeIfAbsent(partition, _ -> new ArrayList<>())
                                .add(entry(record));
                    }
                }
                unfinished.removeIf(partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L));
            }
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        return new Logs(entries, Set.of(StandbyTopics.PRICES.topic()));
    }

    private static Logs.Entry entry(ConsumerRecord<String, String> record) {
        return new Logs.Entry(
                record.offset(),
                RecordId.parse(Objects.toString(record.value())),
                Objects.toString(record.key()),
                record.timestamp());
    }

    /** Reads all topics {@code lost.TOPIC}, and returns their records under the name {@code TOPIC}. */
    Logs readLost() {
        List<String> names =
                topics().stream().filter(topic -> topic.startsWith(LOST)).toList();
        if (names.isEmpty()) {
            return Logs.EMPTY;
        }
        List<TopicPartition> partitions = get(admin.describeTopics(names).allTopicNames()).values().stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(one -> new TopicPartition(topic.name(), one.partition())))
                .toList();
        Map<TopicPartition, List<Logs.Entry>> renamed = new HashMap<>();
        read(ends(partitions))
                .partitions()
                .forEach((partition, entries) -> renamed.put(
                        new TopicPartition(partition.topic().substring(LOST.length()), partition.partition()),
                        entries));
        return new Logs(renamed, Set.of());
    }

    private <T> T get(KafkaFuture<T> response) {
        try {
            return response.get(REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("a request to " + name + " failed: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("a request to " + name + " was interrupted", e);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
