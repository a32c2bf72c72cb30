package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/**
 * Measures how fast a Kafka Streams application processes a topic: for each record it writes the newest one of its key and a
 * changelog.
 */
public final class StreamsBench {

    private static final int KEYS = 1_000;
    private static final String STORE = "newest";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final double SECOND = 1e9;

    private final ClusterClient cluster;
    private final BenchTopic source;
    private final BenchTopic results;
    private final BenchNodes nodes;
    private final Settings settings;

    /**
     * The settings of the application.
     *
     * @param guarantee {@code at_least_once} or {@code exactly_once_v2}
     * @param threads the number of its threads
     */
    public record Settings(int records, int recordSize, String guarantee, int threads) {}

    public StreamsBench(
            ClusterClient cluster, BenchTopic source, BenchTopic results, BenchNodes nodes, Settings settings) {
        this.cluster = cluster;
        this.source = source;
        this.results = results;
        this.nodes = nodes;
        this.settings = settings;
    }

    public Measurement run() {
        fill();
        NodeUsage before = nodes.usage();
        double perSecond;
        try (Consumer<byte[], byte[]> reader =
                cluster.consumer(Map.of(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed"))) {
            List<TopicPartition> partitions = reader.partitionsFor(results.name()).stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
            reader.assign(partitions);
            reader.seekToBeginning(partitions);
            KafkaStreams application = application();
            try {
                application.start();
                perSecond = read(reader);
            } finally {
                // A group with members cannot be deleted, and by default they stay until their session ends.
                application.close(CloseOptions.timeout(TIMEOUT)
                        .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
                application.cleanUp();
                forget();
            }
        }
        List<Figure> figures = new ArrayList<>();
        figures.add(Figure.high("processed", "records/s", perSecond));
        if (nodes.areKnown()) {
            figures.addAll(nodes.usage().since(before));
        }
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("guarantee", settings.guarantee());
        shown.put("threads", Integer.toString(settings.threads()));
        source.show(shown);
        shown.put("records", Integer.toString(settings.records()));
        shown.put("record size", settings.recordSize() + " B");
        return new Measurement("streams", shown, figures, List.of(), List.of());
    }

    private void fill() {
        try (BenchSender sender = new BenchSender(cluster, Map.of("acks", "all", "linger.ms", 5))) {
            sender.send(
                    new Schedule(System.nanoTime(), -1),
                    number -> number < settings.records(),
                    (number, due) -> new ProducerRecord<>(
                            source.name(),
                            Payload.stamped(Payload.STAMP, number % KEYS, 0),
                            Payload.stamped(settings.recordSize(), number, due)),
                    new Acknowledgements(System.nanoTime()));
        }
    }

    /** Deletes the application's own topic and its committed offsets. */
    private void forget() {
        try (Admin admin = cluster.admin()) {
            cluster.get(admin.deleteTopics(List.of(results.name() + "-" + STORE + "-changelog"))
                    .all());
            cluster.get(admin.deleteConsumerGroups(List.of(results.name())).all());
        }
    }

    private KafkaStreams application() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<byte[], byte[]>stream(source.name())
                .groupByKey()
                .reduce((older, newer) -> newer, Materialized.as(Stores.inMemoryKeyValueStore(STORE)))
                .toStream()
                .to(results.name());
        Properties config = new Properties();
        config.putAll(cluster.settings());
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, results.name());
        config.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, settings.guarantee());
        config.put(StreamsConfig.NUM_STREAM_THREADS_CONFIG, settings.threads());
        config.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, replicationFactor());
        config.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.ByteArraySerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.ByteArraySerde.class);
        return new KafkaStreams(builder.build(), config);
    }

    /** With more replicas than nodes the application could not create its topics, and the benchmark would wait for it in vain. */
    private int replicationFactor() {
        try (Admin admin = cluster.admin()) {
            return Math.min(3, cluster.get(admin.describeCluster().nodes()).size());
        }
    }

    /** Returns the results a second, from the first to the last. */
    private double read(Consumer<byte[], byte[]> reader) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        long first = 0;
        int before = 0;
        int seen = 0;
        while (seen < settings.records()) {
            int came = reader.poll(POLL).count();
            seen += came;
            if (first == 0 && came > 0) {
                first = System.nanoTime();
                before = seen;
            }
            if (System.nanoTime() > end) {
                throw new CommandFailedException("the application wrote " + seen + " of " + settings.records()
                        + " results within " + TIMEOUT.toSeconds() + " s");
            }
        }
        return (seen - before) / ((System.nanoTime() - first) / SECOND);
    }
}
