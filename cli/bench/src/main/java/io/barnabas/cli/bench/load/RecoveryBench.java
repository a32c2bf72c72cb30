package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.ProgressWait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Measures how long a node needs to catch up over a limited link, while records and offset commits take shares of that link. */
public final class RecoveryBench {

    private static final int RESTARTED = 3;
    private static final int JOINING = 4;
    private static final int RECORD_BYTES = 1_000;

    /** Offsets get their size from their metadata, which may have 4,096 characters. */
    private static final int METADATA_BYTES = 4_000;

    private static final int GROUPS = 4;
    private static final int FILLERS = 8;
    private static final Duration POLL = Duration.ofMillis(250);
    private static final int ANSWER_MS = 3_000;
    private static final double MEGA = 1e6;
    private static final double NANOS = 1e9;

    /** With small batches, Kafka's one request at a time would limit the load. */
    private static final ProducerSettings PRODUCER = ProducerSettings.batching(128 << 10, 0);

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final Nodes nodes;
    private final Settings settings;

    /** The nodes of a cluster, with ids from 1. */
    public interface Nodes {

        BenchNodes nodes();

        /** Stops a node as for a rolling restart, and waits for its end. */
        void stop(int node);

        /** Starts a node, which may be new, and waits until it serves. */
        void start(int node, ProgressWait timeout);

        /** Returns the bytes that a node has received from the others. */
        long receivedBytes(int node);
    }

    /**
     * The settings of a measurement. All rates are in bytes per second.
     *
     * @param linkRate the most that a node can receive from the others
     * @param timeout the longest wait for each stage of the recovery
     */
    public record Settings(
            double linkRate, double recordRate, double commitRate, WarmUp warmUp, ProgressWait timeout) {}

    public RecoveryBench(ClusterClient cluster, BenchTopic topic, Nodes nodes, Settings settings) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
    }

    /** Stops a node for a time, and measures from its start until it is in all ISRs again. */
    public Measurement catchUp(Duration down, Map<String, String> shown) {
        try (Admin admin = cluster.admin()) {
            return underLoad(
                    shown,
                    RESTARTED,
                    () -> {
                        settings.timeout().require("all replicas to be in sync", () -> areInSync(admin));
                        nodes.stop(RESTARTED);
                        Pause.of(down);
                        if (areInSync(admin)) {
                            throw new CommandFailedException(
                                    "node " + RESTARTED + " has not left the ISRs while it was down");
                        }
                    },
                    begun -> {
                        nodes.start(RESTARTED, settings.timeout());
                        double serving = secondsSince(begun);
                        settings.timeout().require("node " + RESTARTED + " to be in all ISRs", () -> areInSync(admin));
                        return List.of(
                                Figure.low("from the start until in all ISRs", "s", secondsSince(begun)),
                                Figure.low("from the start until serving", "s", serving));
                    });
        }
    }

    /** Stores offsets, and measures from the start of a new node until it serves. Of the load, only commits reach that node. */
    public Measurement join(double megabytes, Map<String, String> shown) {
        storeOffsets(megabytes);
        double transfer = megabytes * MEGA / (settings.linkRate() - settings.commitRate());
        return underLoad(shown, JOINING, () -> {}, begun -> {
            nodes.start(JOINING, settings.timeout());
            double serving = secondsSince(begun);
            return List.of(
                    Figure.low("from the start until serving", "s", serving),
                    Figure.low("the transfer alone", "s", transfer),
                    Figure.low("serving against the transfer alone", "times", serving / transfer));
        });
    }

    /** Runs a preparation and then a recovery, which gets its {@link System#nanoTime}, and adds what the clients saw in the latter. */
    private Measurement underLoad(
            Map<String, String> shown, int node, Runnable preparation, Function<Long, List<Figure>> recovery) {
        List<RunningLoad.Worker> groups = IntStream.range(0, GROUPS)
                .<RunningLoad.Worker>mapToObj(group -> tally -> commit(group, tally))
                .toList();
        try (RunningLoad records = new RunningLoad(nodes.nodes(), List.of(this::produce));
                RunningLoad commits = new RunningLoad(nodes.nodes(), groups)) {
            var _ = commits.warmUp(WarmUp.NONE);
            WarmUp.Outcome warmUp = records.warmUp(settings.warmUp());
            preparation.run();
            var _ = records.drain();
            var _ = commits.drain();
            long receivedBefore = nodes.receivedBytes(node);
            long begun = System.nanoTime();
            List<Figure> figures = new ArrayList<>(recovery.apply(begun));
            Latencies acknowledged = records.drain();
            Latencies committed = commits.drain();
            double megaseconds = secondsSince(begun) * MEGA;
            figures.addAll(acknowledged.figures("meanwhile: acknowledgement"));
            figures.add(Figure.low("meanwhile: commit p99", "ms", committed.millis(99)));
            figures.add(Figure.high(
                    "meanwhile: records acknowledged", "MB/s", acknowledged.count() * RECORD_BYTES / megaseconds));
            figures.add(Figure.high(
                    "meanwhile: offsets committed", "MB/s", committed.count() * commitBytes() / megaseconds));
            figures.add(
                    Figure.plain("received by the node", "MB", (nodes.receivedBytes(node) - receivedBefore) / MEGA));
            return warmUp.addTo(new Measurement("recovery", shown, figures, List.of(), List.of()));
        }
    }

    private static double secondsSince(long begun) {
        return (System.nanoTime() - begun) / NANOS;
    }

    private void produce(RunningLoad.Tally tally) {
        try (BenchSender sender = new BenchSender(cluster, PRODUCER.config())) {
            sender.send(
                    new Schedule(System.nanoTime(), settings.recordRate() / RECORD_BYTES),
                    _ -> tally.isRunning(),
                    (number, _) -> new ProducerRecord<>(
                            topic.name(), Payload.key(true, number), Payload.value(RECORD_BYTES, number)),
                    tally);
        }
    }

    private void commit(int group, RunningLoad.Tally tally) {
        SplittableRandom random = new SplittableRandom(group);
        try (Consumer<byte[], byte[]> consumer =
                cluster.consumer(Map.of(ConsumerConfig.GROUP_ID_CONFIG, "bench-" + UUID.randomUUID()))) {
            // The first commit waits for Kafka to create its topic of offsets.
            commit(consumer, random);
            Schedule schedule =
                    new Schedule(System.nanoTime(), settings.commitRate() / commitBytes()).share(group, GROUPS);
            for (long number = 0; tally.isRunning(); number++) {
                long due = BenchSender.await(schedule.timeOf(number));
                commit(consumer, random);
                tally.add(1, System.nanoTime() - due);
            }
        }
    }

    private void commit(Consumer<byte[], byte[]> consumer, SplittableRandom random) {
        Duration timeout = settings.timeout().limit();
        try {
            consumer.commitSync(offsets(random), timeout);
        } catch (org.apache.kafka.common.errors.TimeoutException e) {
            // Its message has the metadata of all offsets.
            throw new CommandFailedException("a commit got no response within " + timeout.toSeconds() + " s");
        }
    }

    private void storeOffsets(double megabytes) {
        long groups = (long) Math.ceil(megabytes * MEGA / commitBytes());
        Duration timeout = settings.timeout().limit();
        try (Admin admin = cluster.adminWithTimeout(timeout)) {
            var _ = Parallel.run(IntStream.range(0, FILLERS)
                    .<Callable<Boolean>>mapToObj(filler -> () -> {
                        SplittableRandom random = new SplittableRandom(GROUPS + filler);
                        for (long group = filler; group < groups; group += FILLERS) {
                            cluster.get(
                                    admin.alterConsumerGroupOffsets(topic.name() + "-" + group, offsets(random))
                                            .all(),
                                    timeout);
                        }
                        return true;
                    })
                    .toList());
        }
    }

    private long commitBytes() {
        return (long) topic.partitions() * METADATA_BYTES;
    }

    /** The metadata is random, so that a store can hardly compress it. */
    private Map<TopicPartition, OffsetAndMetadata> offsets(SplittableRandom random) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        char[] text = new char[METADATA_BYTES];
        for (TopicPartition partition : topic.all()) {
            for (int i = 0; i < text.length; i++) {
                text[i] = (char) random.nextInt('!', '~' + 1);
            }
            offsets.put(partition, new OffsetAndMetadata(0, new String(text)));
        }
        return offsets;
    }

    /** Pauses first, so that the questions take little of the nodes' time. Kafka's topic of offsets counts too. */
    private static boolean areInSync(Admin admin) {
        Pause.of(POLL);
        try {
            Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get(ANSWER_MS, TimeUnit.MILLISECONDS);
            return admin.describeTopics(names).allTopicNames().get(ANSWER_MS, TimeUnit.MILLISECONDS).values().stream()
                    .flatMap(described -> described.partitions().stream())
                    .allMatch(partition ->
                            partition.isr().size() == partition.replicas().size());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }
}
