package io.barnabas.cli.records;

import java.io.PrintWriter;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets a member leave its group when its command is interrupted, so that the group need not wait for the session timeout.
 */
final class Interruption implements AutoCloseable {

    private static final long LEAVE_MS = 5_000;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final PrintWriter err;
    private final Thread leave = Thread.ofPlatform().unstarted(this::leave);
    private volatile boolean came;

    /** Watches for an interruption until this is closed. */
    Interruption(PrintWriter err) {
        this.err = err;
        Runtime.getRuntime().addShutdownHook(leave);
    }

    /** Whether the command was interrupted, and has to end. */
    boolean came() {
        return came;
    }

    private void leave() {
        came = true;
        try {
            if (!closed.await(LEAVE_MS, TimeUnit.MILLISECONDS)) {
                err.println("barnabas: exited without leaving the group; the group will rebalance after the"
                        + " session timeout");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Called when the member has left the group. */
    @Override
    public void close() {
        closed.countDown();
        if (!came) {
            Runtime.getRuntime().removeShutdownHook(leave);
        }
    }
}
