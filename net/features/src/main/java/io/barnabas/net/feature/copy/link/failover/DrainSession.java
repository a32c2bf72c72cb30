package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.DrainOrder;
import io.barnabas.net.admin.message.link.DrainProgress;
import io.barnabas.net.admin.message.link.FailoverReport;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a running drain with its command, which polls. The drain is told to stop through {@link #check}, and never by an
 * interrupt, which would close the log files that it reads.
 */
final class DrainSession {

    /** The silence after which the command counts as gone. */
    private static final Duration LEASE = Duration.ofSeconds(10);

    private static final Duration NOTICE_PAUSE = Duration.ofSeconds(5);
    private static final long POLL_MS = 300;

    private final DrainOrder order;
    private final BooleanSupplier isLeader;
    private final long startNs = System.nanoTime();
    private final Set<String> lines = new LinkedHashSet<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile long polledNs = startNs;
    private long nextNoticeNs = startNs;
    private String awaited = "the drain to start";
    private DrainProgress.@Nullable Measure work;
    private @Nullable FailoverReport report;
    private @Nullable String failure;

    /** @param isLeader whether this node still leads the metadata quorum */
    DrainSession(DrainOrder order, BooleanSupplier isLeader) {
        this.isLeader = isLeader;
        this.order = order;
    }

    DrainOrder order() {
        return order;
    }

    /** Renews the command's lease, and returns the progress after a moment, or as soon as the drain ends. */
    DrainProgress poll() {
        polledNs = System.nanoTime();
        ended.copy().completeOnTimeout(null, POLL_MS, TimeUnit.MILLISECONDS).join();
        synchronized (this) {
            return new DrainProgress(List.copyOf(lines), work, report, failure);
        }
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    /** @throws AdminException when the drain has to be given up */
    void check() {
        if (!isLeader.getAsBoolean()) {
            throw AdminException.refused("this node no longer leads the metadata quorum");
        }
        if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) > order.timeoutMs()) {
            throw AdminException.refused("--timeout expired while waiting for " + awaited);
        }
        if (System.nanoTime() - polledNs > LEASE.toNanos()) {
            throw AdminException.refused("the command stopped polling for progress");
        }
    }

    void pause(Duration time) {
        check();
        AdminException.WAITS.pause(time);
    }

    /** Waits for the next poll, so that a command that was stopped with Ctrl-C causes no further change. */
    void awaitCommand() {
        long sinceNs = System.nanoTime();
        while (polledNs - sinceNs < 0) {
            pause(Duration.ofMillis(10));
        }
        check();
    }

    /** Notes the present step, for the message of a timeout. */
    void step(String what) {
        awaited = what;
    }

    /** Notes the present step, and tells the command that it takes time. A cause that keeps changing is told only now and then. */
    void waitingFor(String what) {
        step(what);
        if (System.nanoTime() - nextNoticeNs >= 0 && say("waiting for " + what)) {
            nextNoticeNs = System.nanoTime() + NOTICE_PAUSE.toNanos();
        }
    }

    /** Adds a line, unless it was said before; returns whether it is new. */
    synchronized boolean say(String line) {
        return lines.add(line);
    }

    synchronized void show(DrainProgress.@Nullable Measure now) {
        work = now;
    }

    synchronized void succeed(FailoverReport result) {
        report = result;
        ended.complete(null);
    }

    synchronized void fail(String reason) {
        failure = reason;
        ended.complete(null);
    }
}
