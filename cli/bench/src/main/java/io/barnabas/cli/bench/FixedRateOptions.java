package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.Payload;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options of a load with a fixed rate: its duration and the size of its records. */
final class FixedRateOptions {

    @Option(
            names = "--seconds",
            defaultValue = "20",
            description = "The duration of the measurement, in seconds (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            defaultValue = "5",
            description = "The duration of the warm-up, in seconds (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--record-size",
            defaultValue = "1000",
            description = "The size of each record, in bytes (default: ${DEFAULT-VALUE}).")
    private int recordSize;

    int warmUp() {
        return warmUp;
    }

    /** Returns the options as parameters of a workload, and refuses values that are not possible. */
    Map<String, Object> parameters(BenchRun bench, int producers, double rate) {
        bench.require(
                producers > 0 && rate > 0 && seconds > 0 && warmUp >= 0 && recordSize >= Payload.STAMP,
                "--rate, --seconds and --producers must be above 0, and --record-size at least " + Payload.STAMP);
        return new HashMap<>(Map.of("size", recordSize, "warm-up", warmUp, "seconds", seconds));
    }
}
