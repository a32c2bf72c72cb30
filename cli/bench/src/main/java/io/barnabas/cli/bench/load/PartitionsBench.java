package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures how long it takes to create many partitions and to write one record to each, what they cost when idle, and how
 * soon they serve again after a node is killed.
 */
public final class PartitionsBench {

    private static final int RECORD_SIZE = 100;
    /** Holds one record. With the default size the producer's buffer would hold batches for only 2,048 partitions. */
    private static final int BATCH_SIZE = 256;

    private static final int DELIVERY_MS = (int) TimeUnit.MINUTES.toMillis(10);
    private static final double NANOS = 1e9;

    private final ClusterClient cluster;
    private final BenchNodes nodes;
    private final Settings settings;

    /**
     * The settings of a measurement.
     *
     * @param partitions the number of partitions of all topics together
     * @param rest how long to leave the nodes idle afterwards; the second half of it is measured
     * @param kill kills the node with that id, at the end
     * @param keep whether the topics stay
     */
    public record Settings(
            int partitions,
            int topics,
            short replicationFactor,
            Duration rest,
            Optional<IntConsumer> kill,
            boolean keep) {}

    public PartitionsBench(ClusterClient cluster, BenchNodes nodes, Settings settings) {
        // The node that is killed may be the only one that the user has named.
        this.cluster = settings.kill().isPresent() ? cluster.atSeveralNodes() : cluster;
        this.nodes = nodes;
        this.settings = settings;
    }

    public Measurement run() {
        NodeUsage before = nodes.usage();
        long begun = System.nanoTime();
        List<BenchTopic> topics = new ArrayList<>();
        try {
            for (int i = 0; i < settings.topics(); i++) {
                int partitions = (settings.partitions() + i) / settings.topics();
                topics.add(BenchTopic.requested(cluster, partitions, settings.replicationFactor(), settings.keep()));
            }
            return measure(
                    topics.stream().flatMap(topic -> topic.all().stream()).toList(), begun, before);
        } finally {
            topics.forEach(BenchTopic::close);
        }
    }

    private Measurement measure(List<TopicPartition> partitions, long begun, NodeUsage before) {
        Leaders.await(cluster, partitions);
        long created = System.nanoTime();
        Acknowledgements sent = writeEach(cluster, partitions, created);
        long written = System.nanoTime();
        List<Figure> figures = new ArrayList<>();
        // Only the total can be compared: a system may leave a part of the creation to the first write.
        figures.add(Figure.low("created and written", "s", (written - begun) / NANOS));
        figures.add(Figure.plain("created", "s", (created - begun) / NANOS));
        figures.add(Figure.plain("written", "s", (written - created) / NANOS));
        sent.latencies().figures("acknowledgement").forEach(latency -> figures.add(latency.unrated()));
        if (nodes.areKnown()) {
            figures.addAll(nodes.usage().since(before));
            figures.addAll(rest());
        }
        settings.kill().ifPresent(kill -> figures.addAll(afterKill(kill, partitions)));
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("partitions", Integer.toString(partitions.size()));
        shown.put("topics", Integer.toString(settings.topics()));
        shown.put("replication factor", Short.toString(settings.replicationFactor()));
        shown.put("rest", settings.rest().toSeconds() + " s");
        return new Measurement(
                "partitions", shown, figures, List.of(sent.latencies().curve("acknowledgement")), List.of());
    }

    /** Kills a node that leads some of the partitions. */
    private List<Figure> afterKill(IntConsumer kill, List<TopicPartition> partitions) {
        int node;
        try (Consumer<byte[], byte[]> consumer = cluster.consumer()) {
            node = consumer.partitionsFor(partitions.getFirst().topic()).stream()
                    .map(PartitionInfo::leader)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow(() -> new CommandFailedException("found no leader to kill"))
                    .id();
        }
        long begun = System.nanoTime();
        kill.accept(node);
        Leaders.await(cluster, partitions);
        long serving = System.nanoTime();
        writeEach(cluster, partitions, serving);
        return List.of(
                Figure.low("after a kill: all partitions serve", "s", (serving - begun) / NANOS),
                Figure.low("after a kill: all partitions written", "s", (System.nanoTime() - begun) / NANOS));
    }

    /** Writes a record to each partition, and waits until all are acknowledged, however long that takes. */
    static Acknowledgements writeEach(ClusterClient cluster, List<TopicPartition> partitions, long begun) {
        // One producer for each topic: a producer looks at all its partitions whenever it sends a request.
        return Acknowledgements.all(
                begun,
                partitions.stream().collect(Collectors.groupingBy(TopicPartition::topic)).values().stream()
                        .map(ofTopic -> writeTopic(cluster, ofTopic, begun))
                        .toList());
    }

    private static Acknowledgements writeTopic(ClusterClient cluster, List<TopicPartition> partitions, long begun) {
        Map<String, Object> config = new HashMap<>(Leaders.backoff(partitions.size()));
        config.put(ProducerConfig.ACKS_CONFIG, "all");
        config.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_SIZE);
        // The timeouts are long, since the time until all partitions have leaders is measured.
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, DELIVERY_MS);
        config.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_MS);
        Acknowledgements sent = new Acknowledgements(begun);
        try (BenchSender sender = new BenchSender(cluster, config)) {
            sender.send(
                    new Schedule(begun, 0),
                    number -> number < partitions.size(),
                    (number, due) -> {
                        TopicPartition to = partitions.get((int) number);
                        return new ProducerRecord<>(
                                to.topic(), to.partition(), null, Payload.value(RECORD_SIZE, number));
                    },
                    sent);
        }
        return sent;
    }

    /** Measures idle nodes. The first half of the time is for work that is still under way; the second is measured. */
    private List<Figure> rest() {
        Duration rest = settings.rest();
        if (rest.isZero()) {
            return List.of();
        }
        Pause.of(rest.dividedBy(2));
        NodeUsage before = nodes.usage();
        long begun = System.nanoTime();
        Pause.of(rest.dividedBy(2));
        NodeUsage after = nodes.usage();
        double elapsed = (System.nanoTime() - begun) / NANOS;
        return List.of(
                Figure.low("at rest: CPU of the nodes", "cores", (after.cpuSeconds() - before.cpuSeconds()) / elapsed),
                Figure.low("at rest: memory of the nodes", "MB", after.residentMb()),
                Figure.low("at rest: memory of the nodes without files", "MB", after.anonymousMb()),
                Figure.low("at rest: threads of the nodes", "", after.threads()));
    }
}
