package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.Workload;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the throughput of reading a topic. */
@Command(
        name = "consume",
        description = "Measure how fast consumers can read a topic from beginning to end.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas bench consume --topic orders",
            "  barnabas bench consume --fill 1000000 --partitions 6 --consumers 2"
        })
final class BenchConsumeCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(
            names = "--fill",
            paramLabel = "RECORDS",
            defaultValue = "0",
            description = "The number of records to send first (default: ${DEFAULT-VALUE}).")
    private long fill;

    @Option(
            names = "--record-size",
            defaultValue = "1000",
            description = "The size of each record, in bytes (default: ${DEFAULT-VALUE}).")
    private int recordSize;

    @Option(
            names = "--consumers",
            defaultValue = "1",
            description = "The number of consumers, which share the partitions (default: ${DEFAULT-VALUE}).")
    private int consumers;

    @Option(
            names = "--warm-up",
            paramLabel = "SCANS",
            defaultValue = "1",
            description = "The number of full reads before the measurement (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--scans",
            defaultValue = "3",
            description = "The number of measured full reads (default: ${DEFAULT-VALUE}).")
    private int scans;

    @Override
    public void run() {
        bench.require(consumers > 0 && scans > 0 && warmUp >= 0, "--consumers and --scans must be at least 1");
        bench.tell(
                Workload.Kind.SCAN,
                Map.of(
                        "records",
                        fill,
                        "size",
                        recordSize,
                        "consumers",
                        consumers,
                        "warm-up",
                        warmUp,
                        "warm-up-limit",
                        0,
                        "scans",
                        scans));
    }
}
