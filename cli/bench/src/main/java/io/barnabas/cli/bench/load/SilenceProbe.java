package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Silence;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;

/** Requests acknowledgements all the time, and tracks the longest time without one. */
final class SilenceProbe implements AutoCloseable, BenchSender.Listener {

    /** Sends requests on one thread, and knows the node that answers them. */
    interface Load extends AutoCloseable {

        /**
         * Sends one request after the other as long as {@code proceed} holds, and returns when all are acknowledged or have
         * failed.
         */
        void send(BooleanSupplier proceed, BenchSender.Listener listener);

        /** Returns the node that the acknowledgements depend on. */
        int node(ClusterClient cluster, Admin admin);

        @Override
        void close();
    }

    private final Load load;
    private final Thread thread;
    private final Silence silence = new Silence(System.nanoTime());
    private volatile boolean stopping;
    private long acknowledged;
    private long failed;
    private long lastDue;

    /**
     * The outcome of all requests.
     *
     * @param acknowledged the number of acknowledged requests
     * @param failed the number of requests that were not acknowledged
     */
    record Counts(long acknowledged, long failed) {}

    SilenceProbe(Load load) {
        this.load = load;
        this.thread = Thread.ofPlatform().daemon().name("bench-probe").start(() -> load.send(() -> !stopping, this));
    }

    @Override
    public synchronized void acknowledged(long dueNanos, long nowNanos, int size) {
        acknowledged++;
        lastDue = Math.max(lastDue, dueNanos);
        silence.acknowledged(nowNanos);
        notifyAll();
    }

    @Override
    public synchronized void failed(Exception failure) {
        failed++;
    }

    synchronized long acknowledged() {
        return acknowledged;
    }

    synchronized void forget() {
        silence.forget();
    }

    synchronized long longestNanos() {
        return silence.longest(System.nanoTime());
    }

    /** Waits until a record that is sent from now on is acknowledged. */
    synchronized void awaitNew(Duration timeout) {
        long now = System.nanoTime();
        long end = now + timeout.toNanos();
        try {
            while (lastDue <= now) {
                long left = end - System.nanoTime();
                if (left <= 0) {
                    throw new CommandFailedException(
                            "nothing was acknowledged for " + timeout.toSeconds() + " s after a kill");
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    /** Stops sending, and waits until every record has been acknowledged or has failed. */
    Counts finish() {
        stopping = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
        synchronized (this) {
            return new Counts(acknowledged, failed);
        }
    }

    @Override
    public void close() {
        stopping = true;
        load.close();
    }
}
