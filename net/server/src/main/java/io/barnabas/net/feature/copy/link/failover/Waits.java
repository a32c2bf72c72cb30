package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.net.Causes;
import io.barnabas.net.feature.copy.link.message.LinkException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocking waits, which fail with a {@link LinkException} that lets the command try again. */
final class Waits {

    private Waits() {}

    /** @param what completes "waiting for" */
    static <T> T get(Future<T> future, Duration timeout, String what) {
        try {
            return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw LinkException.unavailable("failed while waiting for " + what + ": " + Causes.message(e));
        } catch (TimeoutException e) {
            throw LinkException.unavailable("timed out while waiting for " + what);
        } catch (InterruptedException e) {
            throw stopping();
        }
    }

    static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            throw stopping();
        }
    }

    private static LinkException stopping() {
        Thread.currentThread().interrupt();
        return LinkException.unavailable("the node is stopping");
    }
}
