package io.barnabas.cli.records;

import io.barnabas.cli.shared.StandardOutput;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Model.CommandSpec;

/** Tells a person at a terminal, once, what a command that prints nothing waits for. */
public final class Silence {

    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final CommandSpec command;
    private final String reason;
    private final long startNanos = System.nanoTime();
    private boolean isBroken;

    public Silence(CommandSpec command, String reason) {
        this.command = command;
        this.reason = reason;
        this.isBroken = !StandardOutput.isWatched(command.commandLine().getOut());
    }

    /** @param printed the number of records printed so far */
    public void check(long printed) {
        if (!isBroken && (printed > 0 || System.nanoTime() - startNanos > LONGEST_NANOS)) {
            isBroken = true;
            if (printed == 0) {
                command.commandLine().getErr().println(reason);
            }
        }
    }
}
