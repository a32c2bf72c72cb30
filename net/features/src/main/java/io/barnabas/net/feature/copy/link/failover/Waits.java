package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.net.admin.AdminException;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocking waits, which fail with a {@link AdminException} that lets the command try again. */
final class Waits {

    private Waits() {}

    /** @param what completes "waiting for" */
    static <T> T get(Future<T> future, Duration timeout, String what) {
        try {
            return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw AdminException.unavailable("failed while waiting for " + what + ": " + Causes.message(e));
        } catch (TimeoutException e) {
            throw AdminException.unavailable("timed out while waiting for " + what);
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

    private static AdminException stopping() {
        Thread.currentThread().interrupt();
        return AdminException.unavailable("the node is stopping");
    }
}
