package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.WarmUp;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that {@code produce} and {@code end-to-end} share. */
final class ProducerOptions {

    @Option(
            names = "--keyed",
            description = "Send records with keys, so that each request contains small batches for many partitions.")
    private boolean keyed;

    @Option(
            names = "--batch-size",
            defaultValue = "16384",
            description = "The producer's batch.size, in bytes (default: ${DEFAULT-VALUE}).")
    private int batchSize;

    @Option(
            names = "--warm-up-limit",
            paramLabel = "SECONDS",
            description = "Extend the warm-up beyond --warm-up, up to this limit, until JIT compilation takes"
                    + " less than " + WarmUp.WARM_PERCENT + "%% of the CPU time of --pids.")
    private int warmUpLimit;

    Map<String, Object> parameters(BenchRun bench, int warmUp) {
        bench.require(
                warmUpLimit == 0 || (warmUpLimit > 0 && warmUp > 0 && bench.knowsNodes()),
                "--warm-up-limit must be above 0, and needs --pids and a --warm-up above 0");
        return new HashMap<>(Map.of("keyed", keyed, "batch", batchSize, "warm-up-limit", warmUpLimit));
    }
}
