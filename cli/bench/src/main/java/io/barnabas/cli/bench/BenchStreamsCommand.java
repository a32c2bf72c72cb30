package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.rules.Workload;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the throughput of a Kafka Streams application. */
@Command(
        name = "streams",
        description = {"Measure the throughput of a Kafka Streams application that has a state store."},
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas bench streams --partitions 4 --guarantee at_least_once"})
final class BenchStreamsCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(
            names = "--records",
            defaultValue = "300000",
            description = "The number of records in the topic (default: ${DEFAULT-VALUE}).")
    private int records;

    @Option(
            names = "--record-size",
            defaultValue = "100",
            description = "The size of each record, in bytes (default: ${DEFAULT-VALUE}).")
    private int size;

    @Option(
            names = "--guarantee",
            defaultValue = "exactly_once_v2",
            description = "The processing guarantee: at_least_once or exactly_once_v2 (default: ${DEFAULT-VALUE}).")
    private String guarantee;

    @Option(
            names = "--threads",
            defaultValue = "2",
            description = "The number of stream threads (default: ${DEFAULT-VALUE}).")
    private int threads;

    @Override
    public void run() {
        bench.require(
                records > 0 && size >= 16 && threads > 0,
                "--records and --threads must be above 0, --record-size 16 or more");
        Workload workload = Workload.of(
                Workload.Kind.STREAMS,
                Map.of("records", records, "size", size, "guarantee", guarantee, "threads", threads));
        bench.tell(workloads -> workloads.streams(workload, BenchTopic::like));
    }
}
