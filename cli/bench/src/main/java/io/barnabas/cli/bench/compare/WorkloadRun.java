package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.EncodedBench;
import io.barnabas.cli.bench.load.RecoveryBench;
import io.barnabas.cli.bench.load.RestartBench;
import io.barnabas.cli.bench.load.Workloads;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.conditions.rules.Conditions;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.ProgressWait;
import java.util.Optional;

/**
 * The rounds of one workload on one cluster. They share the limit of the warm-up, and the records that they only read.
 * Otherwise, each round has topics and clients of its own.
 */
final class WorkloadRun {

    private final ComparedSystem system;
    private final KeptCluster kept;
    private final ComparedCluster cluster;
    private final ClusterClient client;
    private final Workload planned;
    private final DataDirectory data;
    private final DataDirectory.Size sizeBefore;
    private final Optional<BenchTopic> backlog;
    private double warmUpSeconds;

    /** Writes the records that all rounds read. The workload is of any kind but {@link Workload.Kind#START}, which is past. */
    WorkloadRun(ComparedSystem system, KeptCluster kept, Workload planned) {
        this.system = system;
        this.kept = kept;
        this.cluster = kept.nodes();
        this.client = cluster.client();
        this.planned = planned;
        this.data = new DataDirectory(kept.directory());
        this.sizeBefore = data.size();
        this.backlog = planned.kind() == Workload.Kind.SCAN || planned.kind() == Workload.Kind.RESTORE
                ? Optional.of(create(planned))
                : Optional.empty();
        backlog.ifPresent(topic -> workloads().fill(planned, topic));
        if (planned.kind() == Workload.Kind.RESTORE) {
            restore().backUp();
        }
    }

    /** Runs one round under the workload's conditions. After a failure, the cluster may still have them. */
    Measurement round() {
        Workload workload = planned.afterWarmUpOf(warmUpSeconds);
        Measurement measurement = kept.cleanly(() -> {
            kept.hosts().impose(workload.conditions());
            Measurement result = kept.hosts().watch(workload.conditions(), () -> measure(workload));
            kept.hosts().impose(Conditions.NONE);
            return result;
        });
        warmUpSeconds += WarmUp.secondsIn(measurement);
        return measurement.named(workload.name()).noting(system.notes(workload));
    }

    /** Deletes the records that the rounds have read. */
    void finish() {
        backlog.ifPresent(topic -> {
            topic.close();
            data.awaitDeletion(sizeBefore);
        });
    }

    private Measurement measure(Workload workload) {
        short replicas = kept.shape().replicationFactor();
        return switch (workload.kind()) {
            case START -> throw new IllegalArgumentException("the nodes run");
            case FAILOVER ->
                Workloads.failover(
                        client, workload, workload.text("fault").equals("freeze") ? cluster.freezing() : cluster);
            case PARTITIONS ->
                Workloads.partitions(client, cluster.nodes(), workload, replicas, Optional.empty(), false);
            case RESTART -> new RestartBench(client, cluster, workload.integer("partitions"), replicas).run();
            case CATCH_UP, JOIN -> recovery(workload);
            case SCAN -> workloads().scan(workload, backlog.orElseThrow());
            case RESTORE -> restore().run();
            default -> workloads().run(workload);
        };
    }

    private Workloads workloads() {
        return new Workloads(client, cluster.nodes(), this::topic);
    }

    private RestoreRun restore() {
        return new RestoreRun(
                kept, system.program(), planned, backlog.orElseThrow().name());
    }

    /** Creates a topic during a round. That is not measured, so it need not wait for slow disks. */
    private BenchTopic topic(Workload workload) {
        kept.hosts().impose(Conditions.NONE);
        BenchTopic topic = create(workload);
        kept.hosts().impose(workload.conditions());
        return topic;
    }

    private BenchTopic create(Workload workload) {
        return new BenchTopic(
                client,
                workload.integer("partitions"),
                kept.shape().replicationFactor(),
                workload.kind() == Workload.Kind.COMPACTED
                        ? EncodedBench.COMPACTED_TOPIC
                        : system.topicConfig(workload));
    }

    private Measurement recovery(Workload workload) {
        double link = workload.conditions().linkBytesPerSecond();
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
                    ? bench.join(workload.number("offsets-mb"), Workloads.shown(workload))
                    : bench.catchUp(workload.seconds("down"), Workloads.shown(workload));
        }
    }
}
