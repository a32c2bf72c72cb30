package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Measures a share group: how fast its members empty a topic, how long a record takes to one of them, and how long after a
 * member's death another has the records that it held.
 */
public final class QueueBench {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final double SECOND = 1e9;
    private static final double MILLISECOND = 1e6;
    private static final int HELD = 50;

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final Settings settings;

    /**
     * The settings of a measurement.
     *
     * @param consumers the number of members
     * @param records the number of records to empty
     * @param rate timed records a second, for {@code time}, after a {@code warmUp}
     */
    public record Settings(int consumers, int records, int recordSize, double rate, Duration warmUp, Duration time) {}

    public QueueBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, Settings settings) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
    }

    public Measurement run() {
        String group = "bench-" + UUID.randomUUID();
        readFromTheBeginning(group);
        new ProduceBench(
                        cluster, topic, nodes, ProduceBench.Settings.flatOut(settings.records(), settings.recordSize()))
                .run();
        List<Figure> figures = new ArrayList<>();
        Latencies latencies;
        NodeUsage before = nodes.usage();
        try (QueueCrew crew = new QueueCrew(cluster, group, topic, settings.consumers())) {
            await("the queue to be empty", () -> crew.received() >= settings.records());
            figures.add(Figure.high("taken", "records/s", settings.records() / (crew.nanosBetween() / SECOND)));
            latencies = time(crew);
            figures.addAll(latencies.figures("end to end"));
        }
        if (nodes.areKnown()) {
            figures.addAll(nodes.usage().since(before));
        }
        figures.add(Figure.low("after a consumer's death", "ms", handOver(group) / MILLISECOND));
        return new Measurement("queue", shown(), figures, List.of(latencies.curve("end to end")), List.of());
    }

    private void readFromTheBeginning(String group) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        AlterConfigOp earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        try (Admin admin = cluster.admin()) {
            cluster.get(admin.incrementalAlterConfigs(Map.of(resource, List.of(earliest)))
                    .all());
        }
    }

    private Latencies time(QueueCrew crew) {
        int warmUp = (int) (settings.rate() * settings.warmUp().toMillis() / 1_000);
        int all = warmUp + (int) (settings.rate() * settings.time().toMillis() / 1_000);
        Latencies latencies = crew.time(warmUp);
        long known = crew.received();
        Acknowledgements sent = new Acknowledgements(System.nanoTime());
        try (BenchSender sender = new BenchSender(cluster, Map.of("acks", "all", "linger.ms", 0))) {
            sender.send(
                    new Schedule(System.nanoTime(), settings.rate()),
                    number -> number < all,
                    (number, due) ->
                            new ProducerRecord<>(topic.name(), Payload.stamped(settings.recordSize(), number, due)),
                    sent);
        }
        await("the timed records", () -> crew.received() >= known + all);
        return latencies;
    }

    /** Kills a member that holds records while another waits, and returns how long it takes until that one has them. */
    private long handOver(String group) {
        try (QueueHolder holder = QueueHolder.start(cluster, group, topic.name())) {
            try (BenchSender sender = new BenchSender(cluster, Map.of("acks", "all", "linger.ms", 200))) {
                holder.awaitReady();
                sender.send(
                        new Schedule(0, -1),
                        number -> number < HELD,
                        (number, due) ->
                                new ProducerRecord<>(topic.name(), Payload.stamped(settings.recordSize(), number, due)),
                        new Acknowledgements(System.nanoTime()));
            }
            holder.awaitHolding();
            try (QueueCrew crew = new QueueCrew(cluster, group, topic, 1)) {
                crew.awaitMembers();
                long begun = System.nanoTime();
                holder.kill();
                await("the dead consumer's records", () -> crew.received() >= HELD);
                return System.nanoTime() - begun;
            }
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new CommandFailedException(what + " did not arrive within " + TIMEOUT.toSeconds() + " s");
            }
            Pause.ofMillis(1);
        }
    }

    private Map<String, String> shown() {
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("consumers", Integer.toString(settings.consumers()));
        shown.put("partitions", Integer.toString(topic.partitions()));
        shown.put("records", Integer.toString(settings.records()));
        shown.put("record size", settings.recordSize() + " B");
        shown.put("rate of timed records", settings.rate() + " records/s");
        return shown;
    }
}
