package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.StampedLoad;
import io.barnabas.cli.bench.load.TransactionsBench;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the rate and latency of transactions. */
@Command(
        name = "transactions",
        description = {
            "Let producers commit one transaction after the other, each with a record for every partition of the topic,"
                    + " and tell how many they commit and how long a commit takes."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas bench transactions --producers 10 --partitions 10"})
final class BenchTransactionsCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(names = "--producers", defaultValue = "10", description = "Producers (default: ${DEFAULT-VALUE}).")
    private int producers;

    @Option(
            names = "--rate",
            defaultValue = "-1",
            description = "Transactions a second in all; -1 for as many as possible (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Mixin
    private FixedRateOptions load;

    @Override
    public void run() {
        StampedLoad.Settings asked = load.load(bench, producers, 1);
        TransactionsBench.Settings settings = new TransactionsBench.Settings(
                producers, rate, asked.recordSize(), asked.warmUp().minimum(), asked.time());
        bench.tell((cluster, topic, nodes) -> new TransactionsBench(cluster, topic, nodes, settings).run());
    }
}
