package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.QueueBench;
import io.barnabas.cli.bench.load.StampedLoad;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures a share group on a topic. */
@Command(
        name = "queue",
        description = {
            "Let the members of a share group empty a topic, time records to them at a rate, and kill one that holds"
                    + " records: tells how many they take, how long a record takes, and when another has what the dead one held."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas bench queue --consumers 10"})
final class BenchQueueCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(names = "--consumers", defaultValue = "10", description = "Members (default: ${DEFAULT-VALUE}).")
    private int consumers;

    @Option(names = "--records", defaultValue = "200000", description = "Records to take (default: ${DEFAULT-VALUE}).")
    private int records;

    @Option(names = "--rate", defaultValue = "300", description = "Timed records a second (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Mixin
    private FixedRateOptions load;

    @Override
    public void run() {
        bench.require(consumers > 0 && records > 0, "--consumers and --records must be above 0");
        StampedLoad.Settings asked = load.load(bench, 1, rate);
        QueueBench.Settings settings = new QueueBench.Settings(
                consumers, records, asked.recordSize(), rate, asked.warmUp().minimum(), asked.time());
        bench.tell((cluster, topic, nodes) -> new QueueBench(cluster, topic, nodes, settings).run());
    }
}
