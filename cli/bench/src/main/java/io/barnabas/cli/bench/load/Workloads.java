package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/**
 * Turns the parameters of a {@link Workload} into its measurement.
 *
 * @param topics opens the topic of a workload
 */
public record Workloads(ClusterClient client, BenchNodes nodes, Function<Workload, BenchTopic> topics) {

    /** Runs a workload that needs nothing but a topic. */
    public Measurement run(Workload workload) {
        return switch (workload.kind()) {
            case PRODUCE -> produce(workload, new byte[0]);
            case END_TO_END -> endToEnd(workload);
            case BURST -> burst(workload);
            case SCAN -> scan(workload);
            case TRANSACTIONS -> transactions(workload);
            case ENCODED -> encoded(workload);
            case COMPACTED -> compacted(workload);
            case COMMITS -> commits(workload);
            case COMMITTING_CONSUMERS -> committingConsumers(workload);
            case MIXED -> mixed(workload);
            case QUEUE -> queue(workload);
            case STREAMS -> streams(workload, _ -> topic(workload));
            case START, FAILOVER, PARTITIONS, RESTART, CATCH_UP, JOIN, RESTORE ->
                throw new IllegalArgumentException(workload.kind() + " needs more than a topic");
        };
    }

    private BenchTopic topic(Workload workload) {
        return topics.apply(workload);
    }

    /** Returns the producers of a workload of the kind {@link Workload.Kind#PRODUCE}. */
    public static ProduceBench.Settings producers(Workload workload) {
        return new ProduceBench.Settings(
                (long) workload.number("records"),
                workload.seconds("seconds"),
                workload.integer("size"),
                workload.is("keyed"),
                workload.number("rate"),
                workload.integer("producers"),
                workload.warmUp(),
                new ProducerSettings(
                        workload.text("acks"),
                        workload.integer("batch"),
                        workload.integer("linger"),
                        workload.text("codec")));
    }

    /** @param prefix begins each value */
    public Measurement produce(Workload workload, byte[] prefix) {
        try (BenchTopic topic = topic(workload)) {
            return new ProduceBench(client, topic, nodes, producers(workload), prefix).run();
        }
    }

    private Measurement endToEnd(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            StampedLoad.Settings load = new StampedLoad.Settings(
                    1,
                    workload.number("rate"),
                    workload.integer("size"),
                    workload.is("keyed"),
                    workload.warmUp(),
                    workload.seconds("seconds"),
                    ProducerSettings.batching(workload.integer("batch"), workload.integer("linger")));
            return new EndToEndBench(client, topic, nodes, load).run();
        }
    }

    private static StampedLoad.Settings load(Workload workload, int producers, double rate) {
        return new StampedLoad.Settings(
                producers, rate, workload.integer("size"), workload.warmUp(), workload.seconds("seconds"));
    }

    private Measurement burst(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            return new BurstBench(client, topic, nodes, workload.integer("batches"), workload.integer("size"))
                    .run(workload.warmUp(), workload.seconds("seconds"))
                    .measurement(workload.name(), shown(workload), LoadResult.Names.BURSTS, -1);
        }
    }

    private Measurement scan(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            fill(workload, topic);
            return scan(workload, topic);
        }
    }

    /** Reads a topic that {@link #fill} has filled. */
    public Measurement scan(Workload workload, BenchTopic topic) {
        return new ConsumeBench(
                        client,
                        topic,
                        nodes,
                        workload.integer("consumers"),
                        workload.integer("warm-up"),
                        workload.seconds("warm-up-limit"),
                        workload.integer("scans"))
                .run()
                .showing("filled with", filling(workload));
    }

    /** Writes the {@code records} of a workload, as fast as possible. */
    public void fill(Workload workload, BenchTopic topic) {
        if (workload.number("records") <= 0) {
            return;
        }
        ProducerSettings usual = ProducerSettings.DEFAULTS;
        ProduceBench.Settings settings = new ProduceBench.Settings(
                (long) workload.number("records"),
                Duration.ZERO,
                workload.integer("size"),
                workload.kind() == Workload.Kind.RESTORE,
                -1,
                1,
                WarmUp.NONE,
                workload.kind() == Workload.Kind.SCAN
                        ? ProducerSettings.batching(workload.integer("batch"), usual.lingerMs())
                        : usual);
        new ProduceBench(client, topic, new BenchNodes(List.of()), settings).run();
    }

    private static String filling(Workload workload) {
        return (long) workload.number("records") + " records of " + workload.integer("size") + " B";
    }

    public static Measurement failover(ClusterClient client, Workload workload, FailoverBench.NodeFaults faults) {
        return new FailoverBench(
                        client,
                        faults,
                        new FailoverBench.Settings(
                                FailoverBench.Victim.valueOf(
                                        workload.text("victim").toUpperCase(Locale.ROOT)),
                                workload.integer("kills"),
                                Duration.ofMillis(workload.integer("interval")),
                                workload.seconds("calm"),
                                Duration.ofMillis(workload.integer("timeout"))))
                .run();
    }

    /** @param kill kills a node, to time the elections */
    public static Measurement partitions(
            ClusterClient client,
            BenchNodes nodes,
            Workload workload,
            short replicas,
            Optional<IntConsumer> kill,
            boolean keepsTopics) {
        return new PartitionsBench(
                        client,
                        nodes,
                        new PartitionsBench.Settings(
                                workload.integer("partitions"),
                                workload.integer("topics"),
                                replicas,
                                workload.seconds("rest"),
                                kill,
                                keepsTopics))
                .run();
    }

    private Measurement transactions(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            return new TransactionsBench(
                            client,
                            topic,
                            nodes,
                            new TransactionsBench.Settings(
                                    workload.integer("producers"),
                                    workload.number("rate"),
                                    workload.integer("size"),
                                    workload.is("offsets"),
                                    workload.text("timed").equals("whole"),
                                    workload.is("in-turn"),
                                    workload.warmUp(),
                                    workload.seconds("seconds")))
                    .run();
        }
    }

    private Measurement encoded(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            return encodedBench(workload, topic).run(shown(workload));
        }
    }

    private Measurement compacted(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            return encodedBench(workload, topic).compacted(shown(workload));
        }
    }

    private EncodedBench encodedBench(Workload workload, BenchTopic topic) {
        return new EncodedBench(
                client,
                topic,
                nodes,
                new EncodedBench.Settings(
                        workload.integer("producers"),
                        workload.integer("per-batch"),
                        workload.integer("keys"),
                        workload.integer("size"),
                        workload.number("rate"),
                        workload.warmUp(),
                        workload.seconds("seconds")));
    }

    private Measurement commits(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            GroupsBench groups = new GroupsBench(client, topic, nodes, workload.integer("groups"));
            LoadResult result = workload.text("client").equals("plain")
                    ? groups.plainCommits(workload.warmUp(), workload.seconds("seconds"))
                    : groups.commits(
                            new Pace(workload.is("in-turn"), Duration.ofMillis(workload.integer("pause"))),
                            workload.warmUp(),
                            workload.seconds("seconds"));
            return result.measurement(workload.name(), shown(workload), LoadResult.Names.COMMITS, -1);
        }
    }

    private Measurement committingConsumers(Workload workload) {
        int groups = workload.integer("groups");
        double rate = workload.number("rate");
        try (BenchTopic topic = topic(workload)) {
            return new GroupsBench(client, topic, nodes, groups)
                    .commitsAfterPolls(rate, workload.integer("size"), workload.warmUp(), workload.seconds("seconds"))
                    .measurement(workload.name(), shown(workload), LoadResult.Names.CONSUMED, groups * rate);
        }
    }

    public static Map<String, String> shown(Workload workload) {
        return new TreeMap<>(workload.parameters());
    }

    private Measurement queue(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            return new QueueBench(
                            client,
                            topic,
                            nodes,
                            new QueueBench.Settings(
                                    workload.integer("consumers"),
                                    workload.integer("per-poll"),
                                    workload.integer("records"),
                                    load(workload, 1, workload.number("rate")),
                                    workload.is("hand-over")))
                    .run();
        }
    }

    /** @param forResults creates the second topic, given the first */
    public Measurement streams(Workload workload, UnaryOperator<BenchTopic> forResults) {
        try (BenchTopic topic = topic(workload);
                BenchTopic results = forResults.apply(topic)) {
            return new StreamsBench(
                            client,
                            topic,
                            results,
                            nodes,
                            new StreamsBench.Settings(
                                    workload.integer("records"),
                                    workload.integer("size"),
                                    workload.text("guarantee"),
                                    workload.integer("threads")))
                    .run();
        }
    }

    private Measurement mixed(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            fill(workload, topic);
            return new MixedBench(
                            client,
                            topic,
                            nodes,
                            load(workload, workload.integer("producers"), workload.number("rate")))
                    .run()
                    .showing("filled with", filling(workload));
        }
    }
}
