package io.barnabas.chaos.run.standby;

import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition, which may fail with {@link IllegalStateException} for a while. */
final class Await {

    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final Duration POLL = Duration.ofMillis(100);

    private Await() {}

    /**
     * Returns when the condition holds.
     *
     * @param what the condition, as a clause that follows "waited until"
     * @throws IllegalStateException after the timeout
     */
    static void until(Supplier<String> what, BooleanSupplier condition) throws InterruptedException {
        try {
            Waits.INTERRUPTIBLE.retry(Waits.Backoff.on(IllegalStateException.class, TIMEOUT, POLL), () -> {
                if (!condition.getAsBoolean()) {
                    throw new IllegalStateException("that is not so yet");
                }
                return true;
            });
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "timed out after " + TIMEOUT.toSeconds() + " s waiting until " + what.get() + ": " + e.getMessage(),
                    e);
        }
    }
}
