package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.Workload;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the latency of records from producer to consumer. */
@Command(
        name = "end-to-end",
        description = {
            "Measure the latency from producer to consumer, at a fixed rate and with acks=all.",
            "Latency is measured from the time at which a record was due to be sent, so a stall counts for"
                    + " every record that it delays."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas bench end-to-end --rate 1000 --seconds 30 --html latency.html",
            "  barnabas bench end-to-end --keyed --partitions 100 --rate 2000 --record-size 100"
        })
final class BenchEndToEndCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(
            names = "--rate",
            defaultValue = "300",
            description = "The number of records per second (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Mixin
    private FixedRateOptions load;

    @Mixin
    private ProducerOptions producer;

    @Option(
            names = "--linger",
            defaultValue = "0",
            description = "The producer's linger.ms, in milliseconds (default: ${DEFAULT-VALUE}).")
    private int linger;

    @Override
    public void run() {
        Map<String, Object> parameters = load.parameters(bench, 1, rate);
        parameters.putAll(producer.parameters(bench, load.warmUp()));
        parameters.putAll(Map.of("rate", rate, "linger", linger));
        bench.tell(Workload.Kind.END_TO_END, parameters);
    }
}
