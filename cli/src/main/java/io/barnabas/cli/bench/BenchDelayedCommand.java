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
            "Start three nodes on this machine, schedule records for the next 30 days, and kill the leader of the schedule.",
            "Reports the leader's live heap before and after, the growth of its files, and the time from the kill to the next"
                    + " delivery. Needs a JDK with jcmd."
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

    @Option(names = "--records", defaultValue = "1000000", description = "Waiting records (default: ${DEFAULT-VALUE}).")
    private long records;

    @Option(
            names = "--record-size",
            defaultValue = "100",
            description = "Bytes of each value (default: ${DEFAULT-VALUE}).")
    private int recordSize;

    @Option(
            names = "--port",
            defaultValue = "23092",
            description = "The first node's port, or the next free one (default: ${DEFAULT-VALUE}).")
    private int port;

    @Override
    public void run() {
        if (records < 1 || recordSize < 1) {
            throw new ParameterException(spec.commandLine(), "--records and --record-size begin at 1");
        }
        report.tell(spec.commandLine().getOut(), DelayedRun.run(work.forRun(), port, records, recordSize));
    }
}
