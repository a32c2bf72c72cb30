package io.barnabas.cli.shared;

import io.barnabas.tasks.Waits;
import java.time.Duration;

/** Pauses a command between two checks of a condition that it waits for. */
public final class Pause {

    public static final Waits<CommandFailedException> WAITS =
            Waits.failingWith(e -> new CommandFailedException("interrupted", e));

    private Pause() {}

    public static void ofMillis(long ms) {
        of(Duration.ofMillis(ms));
    }

    /** @throws CommandFailedException when the thread is interrupted */
    public static void of(Duration time) {
        WAITS.pause(time);
    }
}
