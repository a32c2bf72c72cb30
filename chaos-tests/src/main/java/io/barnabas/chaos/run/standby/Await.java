package io.barnabas.chaos.run.standby;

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
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            String failure = "";
            try {
                if (condition.getAsBoolean()) {
                    return;
                }
            } catch (IllegalStateException e) {
                failure = ": " + e.getMessage();
            }
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException(
                        "timed out after " + TIMEOUT.toSeconds() + " s waiting until " + what.get() + failure);
            }
            Thread.sleep(POLL);
        }
    }
}
