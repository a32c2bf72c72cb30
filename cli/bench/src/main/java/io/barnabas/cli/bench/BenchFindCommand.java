package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.FindBench;
import io.barnabas.cli.shared.ClientCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Measures searches by key. */
@Command(
        name = "find",
        description = {
            "Fill a topic that has key filters, and compare the time of searches for rare keys with a full scan.",
            "The command also measures the latency of a producer, alone and during full scans. It works"
                    + " only with Barnabas."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas bench find --gigabytes 10"})
final class BenchFindCommand extends ClientCommand implements Runnable {

    private static final int MIN_RECORD_BYTES = 16;
    private static final int MAX_RECORD_BYTES = 100_000;

    @Mixin
    private BenchReport report;

    @Option(
            names = "--gigabytes",
            defaultValue = "1",
            description = "The size of the topic, in gigabytes (default: ${DEFAULT-VALUE}).")
    private double gigabytes;

    @Option(
            names = "--partitions",
            defaultValue = "4",
            description = "The number of partitions (default: ${DEFAULT-VALUE}).")
    private int partitions;

    @Option(
            names = "--record-size",
            paramLabel = "BYTES",
            defaultValue = "1000",
            description = "The size of each value, in bytes (default: ${DEFAULT-VALUE}).")
    private int recordSize;

    @Override
    public void run() {
        if (gigabytes < 0.01 || partitions < 1 || recordSize < MIN_RECORD_BYTES || recordSize > MAX_RECORD_BYTES) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--gigabytes must be at least 0.01, --partitions at least 1, and --record-size between "
                            + MIN_RECORD_BYTES + " and " + MAX_RECORD_BYTES);
        }
        FindBench bench = new FindBench(cluster, (long) (gigabytes * 1e9 / recordSize), recordSize, partitions);
        report.tell(spec.commandLine().getOut(), bench.run());
    }
}
