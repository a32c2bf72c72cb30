package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.LimitBench;
import io.barnabas.cli.shared.CommandFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures what this machine allows. */
@Command(
        name = "limit",
        description = {
            "Measure the limits of this machine without a cluster.",
            "The command measures how fast the disk syncs, and how fast a producer can send to a broker"
                    + " that stores nothing. Use the results as a baseline for other benchmarks."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas bench limit --dir /var/lib/barnabas"})
final class BenchLimitCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            defaultValue = ".",
            description = "A directory on the disk to measure (default: the current directory).")
    private Path directory;

    @Option(
            names = "--seconds",
            defaultValue = "5",
            description = "The duration of each disk measurement and of the warm-up, in seconds (default:"
                    + " ${DEFAULT-VALUE}).")
    private int seconds;

    @Mixin
    private BenchReport report;

    private long records = 2_000_000;

    /** For tests, which need no exact figures. */
    void sendOnly(long records) {
        this.records = records;
    }

    @Override
    public void run() {
        if (!Files.isDirectory(directory)) {
            throw new CommandFailedException("there is no directory " + directory);
        }
        report.tell(
                spec.commandLine().getOut(),
                new LimitBench(directory.toAbsolutePath().normalize(), Duration.ofSeconds(seconds)).run(records));
    }
}
