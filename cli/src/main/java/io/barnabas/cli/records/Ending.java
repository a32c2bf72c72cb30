package io.barnabas.cli.records;

import io.barnabas.cli.shared.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that end a member of a group which prints records. */
final class Ending {

    @Option(
            names = {"-n", "-c", "--max"},
            paramLabel = "N",
            description = "Exit after N records.")
    private long max = Long.MAX_VALUE;

    @Option(
            names = "--idle-end",
            paramLabel = "TIME",
            converter = Durations.Converter.class,
            description = "Exit when no record has arrived for this time, such as 5s.")
    private @Nullable Duration idleEnd;

    long max() {
        return max;
    }

    /** @param lastNanos when the last record arrived */
    boolean isReached(long printed, long lastNanos) {
        return printed >= max || idleEnd != null && System.nanoTime() - lastNanos >= idleEnd.toNanos();
    }
}
