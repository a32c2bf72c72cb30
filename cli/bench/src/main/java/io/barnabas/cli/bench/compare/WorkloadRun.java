package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.EncodedBench;
import io.barnabas.cli.bench.load.RecoveryBench;
import io.barnabas.cli.bench.load.RestartBench;
import io.barnabas.cli.bench.load.WarmUpLoad;
import io.barnabas.cli.bench.load.Workloads;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.ProgressWait;
import java.util.Optional;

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
            case FAILOVER ->
                Workloads.failover(
                        client, workload, workload.text("fault").equals("freeze") ? cluster.freezing() : cluster);
            case PARTITIONS ->
                Workloads.partitions(client, cluster.nodes(), workload, REPLICAS, Optional.empty(), false);
            case RESTART -> new RestartBench(client, cluster, workload.integer("partitions"), REPLICAS).run();
            case CATCH_UP, JOIN -> recovery(workload);
            default -> new Workloads(client, cluster.nodes(), this::topic).run(workload);
        };
        return measurement.named(workload.name()).noting(system.notes(workload));
    }

    private BenchTopic topic(Workload workload) {
        return new BenchTopic(
                client,
                workload.integer("partitions"),
                REPLICAS,
                workload.kind() == Workload.Kind.COMPACTED
                        ? EncodedBench.COMPACTED_TOPIC
                        : system.topicConfig(workload));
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
                    ? bench.join(workload.number("offsets-mb"), Workloads.shown(workload))
                    : bench.catchUp(workload.seconds("down"), Workloads.shown(workload));
        }
    }
}
