package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.Workloads;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Measures the cost of many partitions. */
@Command(
        name = "partitions",
        description = {
            "Measure how long it takes to create many partitions and write one record to each.",
            "With --pids and --rest, the command also measures the resource usage of the idle nodes during"
                    + " the second half of the idle time."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas bench partitions --partitions 1000 --rest 60s --pids $(cat my-cluster/*/node.pid | paste -sd,)",
            "  barnabas bench partitions --partitions 100000 --topics 10 --keep \\",
            "      --kill 'kill -9 $(cat my-cluster/node-$NODE/node.pid)'"
        })
final class BenchPartitionsCommand extends ClientCommand implements Runnable {

    @Mixin
    private BenchNodes nodes;

    @Mixin
    private BenchReport report;

    @Option(
            names = "--partitions",
            defaultValue = "1000",
            description = "The number of partitions (default: ${DEFAULT-VALUE}).")
    private int partitions;

    @Option(
            names = "--replication-factor",
            defaultValue = "3",
            description = "The replication factor, or -1 for the cluster's default (default: ${DEFAULT-VALUE}).")
    private short replicationFactor;

    @Option(
            names = "--rest",
            paramLabel = "TIME",
            defaultValue = "0s",
            converter = Durations.Converter.class,
            description = "How long to leave the nodes idle afterwards (default: ${DEFAULT-VALUE}).")
    private Duration rest;

    @Option(
            names = "--topics",
            defaultValue = "1",
            description = "The number of topics that share the partitions (default: ${DEFAULT-VALUE}).")
    private int topics;

    @Option(
            names = "--kill",
            paramLabel = "COMMAND",
            description = "A shell command that kills node $NODE. It runs at the end, to measure how soon all"
                    + " partitions are available again. The node is not restarted.")
    private Optional<String> kill = Optional.empty();

    @Option(names = "--keep", description = "Do not delete the topics afterwards.")
    private boolean keep;

    @Override
    public void run() {
        if (partitions < 1) {
            throw new ParameterException(spec.commandLine(), "--partitions must be at least 1, not " + partitions);
        }
        if (topics < 1 || topics > partitions) {
            throw new ParameterException(
                    spec.commandLine(), "--topics must be between 1 and " + partitions + ", not " + topics);
        }
        if (!rest.isZero() && !nodes.areKnown()) {
            throw new ParameterException(
                    spec.commandLine(), "--rest measures the nodes' processes; specify them with --pids");
        }
        Workload workload =
                Workload.of(Workload.Kind.PARTITIONS, Map.of("partitions", partitions, "topics", topics, "rest", rest));
        report.tell(
                spec.commandLine().getOut(),
                Workloads.partitions(
                        cluster,
                        nodes,
                        workload,
                        replicationFactor,
                        kill.map(line -> new NodeCommand("--kill", line)::run),
                        keep));
    }
}
