package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.Workload;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures latencies while another consumer reads a backlog. */
@Command(
        name = "mixed",
        description = {
            "Measure the latency of producers at a fixed rate while a consumer repeatedly reads the"
                    + " topic's backlog at full speed."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas bench mixed --partitions 6 --producers 3 --rate 1000 --fill 500000"})
final class BenchMixedCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(
            names = "--fill",
            paramLabel = "RECORDS",
            defaultValue = "500000",
            description = "The number of records to send first, as the backlog (default: ${DEFAULT-VALUE}).")
    private long fill;

    @Option(
            names = "--producers",
            defaultValue = "3",
            description = "The number of producers (default: ${DEFAULT-VALUE}).")
    private int producers;

    @Option(
            names = "--rate",
            defaultValue = "1000",
            description = "The total number of records per second from all producers (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Mixin
    private FixedRateOptions load;

    @Override
    public void run() {
        Map<String, Object> parameters = load.parameters(bench, producers, rate);
        parameters.putAll(Map.of("records", fill, "producers", producers, "rate", rate));
        bench.tell(Workload.Kind.MIXED, parameters);
    }
}
