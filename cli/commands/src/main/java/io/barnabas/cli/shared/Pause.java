package io.barnabas.cli.shared;

import java.time.Duration;

/** Pauses a command between two checks of a condition that it waits for. */
public final class Pause {

    private Pause() {}

    public static void ofMillis(long ms) {
        of(Duration.ofMillis(ms));
    }

    /** @throws CommandFailedException when the thread is interrupted */
    public static void of(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }
}
