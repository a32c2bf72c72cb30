package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.FailoverBench;
import io.barnabas.cli.bench.load.Workloads;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Durations;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Measures how long a partition acknowledges nothing when its leader is killed. */
@Command(
        name = "failover",
        description = {
            "Measure how long writes stall when a partition leader or transaction coordinator is killed.",
            "After each kill, the benchmark waits until all replicas are in sync again. The --kill and"
                    + " --restart commands run in a shell with the node's id in $NODE. The --restart command must"
                    + " return."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas bench failover --kills 10 --kill 'kill -9 $(cat my-cluster/node-$NODE/node.pid)' \\",
            "      --restart 'barnabas quorum bootstrap --local 3 --dir my-cluster'",
            "  barnabas bench failover --request-timeout 500ms --kill 'kill -STOP $(cat my-cluster/node-$NODE/node.pid)' \\",
            "      --restart 'kill -CONT $(cat my-cluster/node-$NODE/node.pid)'"
        })
final class BenchFailoverCommand extends ClientCommand implements Runnable {

    @Mixin
    private BenchReport report;

    @Option(
            names = "--kill",
            paramLabel = "COMMAND",
            required = true,
            description = "A shell command that kills node $NODE.")
    private String kill;

    @Option(
            names = "--restart",
            paramLabel = "COMMAND",
            required = true,
            description = "A shell command that starts node $NODE again.")
    private String restart;

    @Option(
            names = "--victim",
            defaultValue = "leader",
            description = "The node to kill: leader (of a partition that receives records) or coordinator (of a"
                    + " producer that commits transactions) (default: ${DEFAULT-VALUE}).")
    private FailoverBench.Victim victim;

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "5",
            description = "The number of kills (default: ${DEFAULT-VALUE}).")
    private int kills;

    @Option(
            names = "--interval",
            paramLabel = "MS",
            defaultValue = "5",
            description = "The time between two records, in milliseconds (default: ${DEFAULT-VALUE}).")
    private int intervalMs;

    @Option(
            names = "--calm",
            paramLabel = "TIME",
            defaultValue = "2s",
            converter = Durations.Converter.class,
            description = "How long to run in sync before each kill, and to keep measuring after it (default:"
                    + " ${DEFAULT-VALUE}).")
    private Duration calm;

    @Option(
            names = "--request-timeout",
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = Durations.Converter.class,
            description = "The producer's request.timeout.ms. The producer waits this long for an unresponsive"
                    + " node, so lower it to measure the cluster's own failover time (default: ${DEFAULT-VALUE}).")
    private Duration requestTimeout;

    @Override
    public void run() {
        if (kills < 1 || intervalMs < 1) {
            throw new ParameterException(spec.commandLine(), "--kills and --interval must be at least 1");
        }
        FailoverBench.NodeFaults faults = new FailoverBench.NodeFaults() {
            @Override
            public void kill(int node) {
                new NodeCommand("--kill", kill).run(node);
            }

            @Override
            public void restart(int node) {
                new NodeCommand("--restart", restart).run(node);
            }
        };
        Workload workload = Workload.of(
                Workload.Kind.FAILOVER,
                Map.of(
                        "victim",
                        victim.name(),
                        "kills",
                        kills,
                        "interval",
                        intervalMs,
                        "calm",
                        calm,
                        "timeout",
                        requestTimeout.toMillis()));
        report.tell(spec.commandLine().getOut(), Workloads.failover(cluster, workload, faults));
    }
}
