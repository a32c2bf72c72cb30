package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.MoveBench;
import io.barnabas.cli.shared.Durations;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what moves of partitions cost a producer. */
@Command(
        name = "move",
        description = {
            "Measure produce latency before, during and after partition moves, at a fixed rate and with acks=all.",
            "The --change command runs in a shell and must return immediately."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Example:",
            "  barnabas bench move --partitions 12 --fill 1000000 --change 'barnabas start --join 127.0.0.1:9092 &'"
        })
final class BenchMoveCommand implements Runnable {

    @Mixin
    private BenchRun bench;

    @Option(
            names = "--change",
            paramLabel = "COMMAND",
            required = true,
            description = "A shell command that causes partitions to move, for example by adding a node.")
    private String change;

    @Option(
            names = "--rate",
            defaultValue = "1000",
            description = "The number of records per second (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Option(
            names = "--record-size",
            defaultValue = "1000",
            description = "The size of each record, in bytes (default: ${DEFAULT-VALUE}).")
    private int recordSize;

    @Option(
            names = "--fill",
            paramLabel = "N",
            defaultValue = "0",
            description = "The number of records to send first, so that the moves have data to copy (default:"
                    + " ${DEFAULT-VALUE}).")
    private long fill;

    @Option(
            names = "--calm",
            paramLabel = "TIME",
            defaultValue = "20s",
            converter = Durations.Converter.class,
            description = "The duration of the warm-up, and of the measurements before the change and after the"
                    + " last move (default: ${DEFAULT-VALUE}).")
    private Duration calm;

    @Override
    public void run() {
        bench.require(
                rate > 0 && recordSize > 0 && fill >= 0,
                "--rate and --record-size must be greater than 0, and --fill cannot be negative");
        MoveBench.Settings settings = new MoveBench.Settings(rate, recordSize, calm, Duration.ofMinutes(5));
        bench.tell(
                fill,
                recordSize,
                (cluster, topic, _) -> new MoveBench(
                                cluster, topic, settings, () -> new NodeCommand("--change", change).run(-1))
                        .run()
                        .showing("filled with", fill + " records"));
    }
}
