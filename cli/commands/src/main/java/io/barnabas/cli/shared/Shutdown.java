package io.barnabas.cli.shared;

import java.util.concurrent.TimeUnit;

/** Tells whether this process has been asked to end, as by Ctrl-C: later failures are a result of that. */
public final class Shutdown {

    private static final long POLL_MS = 50;
    private static final long BOTH_HEAR_MS = 1_000;

    private Shutdown() {}

    public static boolean isUnderWay() {
        Thread probe = new Thread(() -> {}, "probe");
        try {
            Runtime.getRuntime().addShutdownHook(probe);
            Runtime.getRuntime().removeShutdownHook(probe);
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    /**
     * Waits briefly for a shutdown, and returns whether it has begun. It is for callers that saw a node end which was
     * started here: Ctrl-C reaches the node at the same time as this process, and the node may be quicker.
     */
    public static boolean comes() {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BOTH_HEAR_MS);
        while (!isUnderWay()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}
