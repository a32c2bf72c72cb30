package io.barnabas.net.broker.security.login;

import io.netty.util.concurrent.EventExecutor;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Ends a connection whose running requests have lost their login or a permission. It takes two checks in a row, so that the request
 * which has caused the revocation is still answered, and a client can renew its token. Belongs to the connection's event loop.
 */
public final class RevocationWatch {

    private static final long PERIOD_MS = 1_000;

    private final EventExecutor loop;
    private final BooleanSupplier isBusy;
    private final Validity requests;
    private final Consumer<String> end;
    private boolean isRunning;

    /**
     * @param isBusy whether requests are running. An idle connection needs no timer, since its next request is checked
     * @param end closes the connection for a reason
     */
    public RevocationWatch(EventExecutor loop, BooleanSupplier isBusy, Validity requests, Consumer<String> end) {
        this.loop = loop;
        this.isBusy = isBusy;
        this.requests = requests;
        this.end = end;
    }

    /** To be called for each request that is not answered at once. */
    public void start() {
        if (!isRunning) {
            isRunning = true;
            schedule(false);
        }
    }

    private void schedule(boolean isRevoked) {
        loop.schedule(() -> check(isRevoked), PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    private void check(boolean wasRevoked) {
        isRunning = isBusy.getAsBoolean();
        if (isRunning) {
            Optional<String> reason = requests.revocation();
            if (wasRevoked && reason.isPresent()) {
                end.accept(reason.get());
            } else {
                schedule(reason.isPresent());
            }
        }
    }
}
