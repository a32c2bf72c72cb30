package io.barnabas.cli.bench;

import io.barnabas.cli.conditions.rules.Conditions;
import picocli.CommandLine.Option;

/** The options for the conditions of the workloads that name none of their own. */
final class ConditionOptions {

    @Option(
            names = "--round-trip-ms",
            paramLabel = "MS",
            description = "Add this time to each round trip between two nodes. Needs root on Linux.")
    private int roundTripMs;

    @Option(
            names = "--link-mbit",
            paramLabel = "MBIT",
            description =
                    "Limit what each node receives from the other nodes to this many Mbit/s. Needs root on Linux.")
    private int linkMbit;

    @Option(
            names = "--fsync-ms",
            paramLabel = "MS",
            description = "Add this time to each fsync of the nodes. Needs root on Linux, and a C compiler.")
    private int fsyncMs;

    @Option(
            names = "--bucket-ms",
            paramLabel = "MS",
            description =
                    "Add this time to each file that the workload restore opens in its bucket. Needs root on Linux, and"
                            + " a C compiler.")
    private int bucketMs;

    /** Returns the conditions, or throws an {@link IllegalArgumentException} that names the value that is out of range. */
    Conditions conditions() {
        return new Conditions(roundTripMs, linkMbit, fsyncMs, bucketMs);
    }
}
