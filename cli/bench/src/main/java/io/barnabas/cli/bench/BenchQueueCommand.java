package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.Workload;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures a share group on a topic. */
@Command(
        name = "queue",
        description = {
            "Measure the throughput and latency of a share group, and how soon the records of a killed"
                    + " member are redelivered."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas bench queue --consumers 10"})
final class BenchQueueCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(
            names = "--consumers",
            defaultValue = "10",
            description = "The number of group members (default: ${DEFAULT-VALUE}).")
    private int consumers;

    @Option(
            names = "--records",
            defaultValue = "200000",
            description = "The number of records to consume (default: ${DEFAULT-VALUE}).")
    private int records;

    @Option(
            names = "--rate",
            defaultValue = "300",
            description = "The number of records per second while latency is measured (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Mixin
    private FixedRateOptions load;

    @Override
    public void run() {
        bench.require(consumers > 0 && records > 0, "--consumers and --records must be above 0");
        Map<String, Object> parameters = load.parameters(bench, 1, rate);
        parameters.putAll(
                Map.of("consumers", consumers, "records", records, "rate", rate, "warm-up-limit", load.warmUp()));
        bench.tell(Workload.Kind.QUEUE, parameters);
    }
}
