package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.ProduceBench;
import io.barnabas.cli.bench.load.Workloads;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.shared.ClusterClient;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The common options of all measurements of a topic, and their report. */
final class BenchRun {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private BenchTopicOptions topic;

    @Mixin
    private BenchNodes nodes;

    @Mixin
    private BenchReport report;

    /** A measurement on a topic. */
    @FunctionalInterface
    interface Bench {
        Measurement run(ClusterClient cluster, BenchTopic topic, BenchNodes nodes);
    }

    /** @throws ParameterException with this message unless the condition holds */
    void require(boolean holds, String message) {
        if (!holds) {
            throw new ParameterException(command.commandLine(), message);
        }
    }

    boolean knowsNodes() {
        return nodes.areKnown();
    }

    /** Sends {@code fill} records of that size into the topic before the measurement. */
    void tell(long fill, int recordSize, Bench bench) {
        try (BenchTopic used = topic.open(cluster)) {
            if (fill > 0) {
                new ProduceBench(cluster, used, nodes, ProduceBench.Settings.flatOut(fill, recordSize)).run();
            }
            report.tell(command.commandLine().getOut(), bench.run(cluster, used, nodes));
        }
    }

    /** @param parameters the command's options, by the names that {@link Workload.Kind} gives them */
    void tell(Workload.Kind kind, Map<String, ?> parameters) {
        tell(workloads -> workloads.run(Workload.of(kind, parameters)));
    }

    void tell(Function<Workloads, Measurement> measurement) {
        report.tell(
                command.commandLine().getOut(),
                measurement.apply(new Workloads(cluster, nodes, _ -> topic.open(cluster))));
    }
}
