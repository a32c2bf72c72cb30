package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.ConsumeBench;
import io.barnabas.cli.bench.load.EncodedBench;
import io.barnabas.cli.bench.load.EndToEndBench;
import io.barnabas.cli.bench.load.FailoverBench;
import io.barnabas.cli.bench.load.GroupsBench;
import io.barnabas.cli.bench.load.LoadResult;
import io.barnabas.cli.bench.load.MixedBench;
import io.barnabas.cli.bench.load.PartitionsBench;
import io.barnabas.cli.bench.load.ProduceBench;
import io.barnabas.cli.bench.load.ProducerSettings;
import io.barnabas.cli.bench.load.QueueBench;
import io.barnabas.cli.bench.load.RecoveryBench;
import io.barnabas.cli.bench.load.RestartBench;
import io.barnabas.cli.bench.load.StampedLoad;
import io.barnabas.cli.bench.load.StreamsBench;
import io.barnabas.cli.bench.load.TransactionsBench;
import io.barnabas.cli.bench.load.WarmUpLoad;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.ProgressWait;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs workloads on a cluster, each with topics and clients of its own. */
final class WorkloadRun {

    private static final short REPLICAS = 3;

    private final ComparedSystem system;
    private final ComparedCluster cluster;
    private final ClusterClient client;

    WorkloadRun(ComparedSystem system, ComparedCluster cluster) {
        this.system = system;
        this.cluster = cluster;
        this.client = cluster.client();
    }

    Measurement warmUp(WarmUp warmUp) {
        return WarmUpLoad.run(client, cluster.nodes(), REPLICAS, warmUp);
    }

    /** Runs a workload of any kind but {@link Workload.Kind#START}, which is past. */
    Measurement run(Workload workload) {
        Measurement measurement = switch (workload.kind()) {
            case START -> throw new IllegalArgumentException("the nodes run");
            case PRODUCE -> produce(workload);
            case END_TO_END -> endToEnd(workload);
            case SCAN -> scan(workload);
            case FAILOVER -> failover(workload);
            case PARTITIONS -> partitions(workload);
            case RESTART -> new RestartBench(client, cluster, workload.integer("partitions"), REPLICAS).run();
            case CATCH_UP, JOIN -> recovery(workload);
            case TRANSACTIONS -> transactions(workload);
            case ENCODED -> encoded(workload);
            case COMPACTED -> compacted(workload);
            case COMMITS -> commits(workload);
            case COMMITTING_CONSUMERS -> committingConsumers(workload);
            case MIXED -> mixed(workload);
            case QUEUE -> queue(workload);
            case STREAMS -> streams(workload);
        };
        return measurement.named(workload.name()).noting(system.notes(workload));
    }

    private BenchTopic topic(Workload workload) {
        return new BenchTopic(client, workload.integer("partitions"), REPLICAS, system.topicConfig(workload));
    }

    /** Returns the producers of a workload of the kind {@link Workload.Kind#PRODUCE}. */
    static ProduceBench.Settings producers(Workload workload) {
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

    private Measurement produce(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            return new ProduceBench(client, topic, cluster.nodes(), producers(workload)).run();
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
            return new EndToEndBench(client, topic, cluster.nodes(), load).run();
        }
    }

    private static StampedLoad.Settings load(Workload workload, int producers, double rate) {
        return new StampedLoad.Settings(
                producers, rate, workload.integer("size"), workload.warmUp(), workload.seconds("seconds"));
    }

    private Measurement scan(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            fill(workload, topic);
            return new ConsumeBench(
                            client,
                            topic,
                            cluster.nodes(),
                            workload.integer("consumers"),
                            workload.integer("warm-up"),
                            workload.integer("scans"))
                    .run();
        }
    }

    private void fill(Workload workload, BenchTopic topic) {
        new ProduceBench(
                        client,
                        topic,
                        cluster.nodes(),
                        ProduceBench.Settings.flatOut((long) workload.number("records"), workload.integer("size")))
                .run();
    }

    private Measurement failover(Workload workload) {
        return new FailoverBench(
                        client,
                        workload.text("fault").equals("freeze") ? cluster.freezing() : cluster,
                        new FailoverBench.Settings(
                                FailoverBench.Victim.valueOf(
                                        workload.text("victim").toUpperCase(Locale.ROOT)),
                                workload.integer("kills"),
                                Duration.ofMillis(workload.integer("interval")),
                                workload.seconds("calm"),
                                Duration.ofMillis(workload.integer("timeout"))))
                .run();
    }

    private Measurement recovery(Workload workload) {
        double link = cluster.conditions().linkBytesPerSecond();
        try (BenchTopic topic = topic(workload)) {
            RecoveryBench bench = new RecoveryBench(
                    client,
                    topic,
                    cluster,
                    new RecoveryBench.Settings(
                            link,
                            link * workload.number("record-percent") / 100,
                            link * workload.number("commit-percent") / 100,
                            workload.warmUp(),
                            new ProgressWait(workload.seconds("timeout"), _ -> {})));
            return workload.kind() == Workload.Kind.JOIN
                    ? bench.join(workload.number("offsets-mb"), shown(workload))
                    : bench.catchUp(workload.seconds("down"), shown(workload));
        }
    }

    private Measurement partitions(Workload workload) {
        return new PartitionsBench(
                        client,
                        cluster.nodes(),
                        new PartitionsBench.Settings(
                                workload.integer("partitions"),
                                workload.integer("topics"),
                                REPLICAS,
                                workload.seconds("rest"),
                                Optional.empty(),
                                false))
                .run();
    }

    private Measurement transactions(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            return new TransactionsBench(
                            client,
                            topic,
                            cluster.nodes(),
                            new TransactionsBench.Settings(
                                    workload.integer("producers"),
                                    workload.number("rate"),
                                    workload.integer("size"),
                                    workload.is("offsets"),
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
        try (BenchTopic topic =
                new BenchTopic(client, workload.integer("partitions"), REPLICAS, EncodedBench.COMPACTED_TOPIC)) {
            return encodedBench(workload, topic).compacted(shown(workload));
        }
    }

    private EncodedBench encodedBench(Workload workload, BenchTopic topic) {
        return new EncodedBench(
                client,
                topic,
                cluster.nodes(),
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
            GroupsBench groups = new GroupsBench(client, topic, cluster.nodes(), workload.integer("groups"));
            LoadResult result = workload.text("client").equals("plain")
                    ? groups.plainCommits(workload.warmUp(), workload.seconds("seconds"))
                    : groups.commits(workload.warmUp(), workload.seconds("seconds"));
            return result.measurement(workload.name(), shown(workload), LoadResult.Names.COMMITS, -1);
        }
    }

    private Measurement committingConsumers(Workload workload) {
        int groups = workload.integer("groups");
        double rate = workload.number("rate");
        try (BenchTopic topic = topic(workload)) {
            return new GroupsBench(client, topic, cluster.nodes(), groups)
                    .commitsAfterPolls(rate, workload.integer("size"), workload.warmUp(), workload.seconds("seconds"))
                    .measurement(workload.name(), shown(workload), LoadResult.Names.CONSUMED, groups * rate);
        }
    }

    private static Map<String, String> shown(Workload workload) {
        return new TreeMap<>(workload.parameters());
    }

    private Measurement queue(Workload workload) {
        try (BenchTopic topic = topic(workload)) {
            return new QueueBench(
                            client,
                            topic,
                            cluster.nodes(),
                            new QueueBench.Settings(
                                    workload.integer("consumers"),
                                    workload.integer("per-poll"),
                                    workload.integer("records"),
                                    load(workload, 1, workload.number("rate")),
                                    workload.is("hand-over")))
                    .run();
        }
    }

    private Measurement streams(Workload workload) {
        try (BenchTopic topic = topic(workload);
                BenchTopic results = topic(workload)) {
            return new StreamsBench(
                            client,
                            topic,
                            results,
                            cluster.nodes(),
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
                            cluster.nodes(),
                            load(workload, workload.integer("producers"), workload.number("rate")))
                    .run();
        }
    }
}
