package io.barnabas.cli.bench;

import io.barnabas.cli.bench.compare.DelayedRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures the cost of records that wait for delayed delivery. */
@Command(
        name = "delayed",
        description = {
            "Measure delayed delivery on three local nodes by scheduling records for the next 30 days and"
                    + " killing the schedule's leader.",
            "The command reports the leader's live heap before and after, the growth of its files, and the"
                    + " time from the kill to the next delivery. It needs a JDK with jcmd."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas bench delayed",
            "  barnabas bench delayed --records 100000 --json delayed.json"
        })
final class BenchDelayedCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Mixin
    private BenchReport report;

    @Mixin
    private WorkDirectory work;

    @Option(
            names = "--records",
            defaultValue = "1000000",
            description = "The number of delayed records (default: ${DEFAULT-VALUE}).")
    private long records;

    @Option(
            names = "--record-size",
            defaultValue = "100",
            description = "The size of each value, in bytes (default: ${DEFAULT-VALUE}).")
    private int recordSize;

    @Option(
            names = "--port",
            defaultValue = "23092",
            description = "The port of the first node; if it is in use, the next free port is used (default:"
                    + " ${DEFAULT-VALUE}).")
    private int port;

    @Override
    public void run() {
        if (records < 1 || recordSize < 1) {
            throw new ParameterException(spec.commandLine(), "--records and --record-size must be at least 1");
        }
        report.tell(spec.commandLine().getOut(), DelayedRun.run(work.forRun(), port, records, recordSize));
    }
}
