package io.barnabas.net.broker.metrics;

import io.barnabas.log.metrics.LatencyHistogram.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Finds the latencies of about the last minute in a histogram that only grows, by subtracting the snapshot of an earlier
 * scrape. If scrapes are further apart, the window reaches back to the previous one.
 */
final class RecentLatencies {

    private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);

    /** The least time between two snapshots that are kept, which bounds their number. */
    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(10);

    private record Scrape(long timeNs, Snapshot all) {}

    /** The scrapes within the window, oldest first. */
    private final List<Scrape> scrapes = new ArrayList<>();

    private Snapshot beforeWindow = Snapshot.EMPTY;

    /** Returns the recent part of {@code all}, a snapshot that was taken at {@code nowNs}. */
    Snapshot of(Snapshot all, long nowNs) {
        while (!scrapes.isEmpty() && nowNs - scrapes.getFirst().timeNs() >= WINDOW_NS) {
            beforeWindow = scrapes.removeFirst().all();
        }
        if (scrapes.isEmpty() || nowNs - scrapes.getLast().timeNs() >= STEP_NS) {
            scrapes.add(new Scrape(nowNs, all));
        }
        return all.since(beforeWindow);
    }
}
