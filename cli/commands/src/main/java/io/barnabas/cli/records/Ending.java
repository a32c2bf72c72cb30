package io.barnabas.cli.records;

import io.barnabas.cli.shared.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that end a member of a group which prints records. */
final class Ending {

    @Option(
            names = {"-n", "-c", "--num", "--max"},
            paramLabel = "N",
            description = "Exit after N records.")
    private long max = Long.MAX_VALUE;

    @Option(
            names = "--idle-end",
            paramLabel = "TIME",
            converter = Durations.Converter.class,
            description = "Exit when no record has arrived for this time, such as 5s.")
    private @Nullable Duration idleEnd;

    private @Nullable Long idleSinceNanos;

    /** Rejects the numbers that mean "no limit" in rpk and kcat. Neither has {@code --max}, where 0 means no records. */
    void check(CommandLine command) {
        boolean isMax = command.getParseResult().originalArgs().stream().anyMatch(word -> word.startsWith("--max"));
        if (max < (isMax ? 0 : 1)) {
            throw new ParameterException(
                    command, "the number of records must be positive; for no limit, leave the option out");
        }
    }

    long max() {
        return max;
    }

    void resetIdleTime() {
        idleSinceNanos = null;
    }

    /** The idle time counts from the first call, so that connecting and looking up the topic are not part of it. */
    boolean isReached(long printed) {
        long nowNanos = System.nanoTime();
        if (idleSinceNanos == null) {
            idleSinceNanos = nowNanos;
        }

        return printed >= max || idleEnd != null && nowNanos - idleSinceNanos >= idleEnd.toNanos();
    }
}
