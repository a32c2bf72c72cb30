package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.Workload;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the rate and latency of transactions. */
@Command(
        name = "transactions",
        description = {
            "Measure the throughput and commit latency of transactions that each write one record to every"
                    + " partition of a topic."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas bench transactions --producers 10 --partitions 10"})
final class BenchTransactionsCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(
            names = "--producers",
            defaultValue = "10",
            description = "The number of producers (default: ${DEFAULT-VALUE}).")
    private int producers;

    @Option(
            names = "--rate",
            defaultValue = "-1",
            description =
                    "The total number of transactions per second, or -1 for no limit (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Mixin
    private FixedRateOptions load;

    @Override
    public void run() {
        Map<String, Object> parameters = load.parameters(bench, producers, 1);
        parameters.putAll(Map.of("producers", producers, "rate", rate, "warm-up-limit", load.warmUp()));
        bench.tell(Workload.Kind.TRANSACTIONS, parameters);
    }
}
