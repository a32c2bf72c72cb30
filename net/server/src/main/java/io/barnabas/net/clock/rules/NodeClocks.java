package io.barnabas.net.clock.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Estimates the clocks of the other nodes and takes the median, so that a minority of wrong clocks has no effect. Estimates
 * advance with this node's monotonic clock, whose times are called {@code elapsedMs}. Not for several threads at once.
 */
public final class NodeClocks {

    /** The time for which a silent node still counts, so that its restart does not end a majority. */
    static final long MAX_AGE_MS = 600_000;

    /** A node's system clock and its {@link SteadyClock} at one moment. */
    public record Reading(long systemMs, long steadyMs) {}

    /** The range of the difference between a node's system clock and the monotonic clock, and the lag of its steady clock. */
    private record Estimate(long minOffsetMs, long maxOffsetMs, long lagMs, long receivedMs) {

        /** A clock that may be close to this node's counts as equal, so network delays do not disturb synchronized nodes. */
        Reading at(long ownMs, long elapsedMs) {
            long ownOffsetMs = ownMs - elapsedMs;
            long distanceMs = Math.abs(ownOffsetMs - Math.clamp(ownOffsetMs, minOffsetMs, maxOffsetMs));
            long systemMs = distanceMs <= SteadyClock.TOLERANCE_MS ? ownMs : elapsedMs + minOffsetMs;
            return new Reading(systemMs, systemMs - lagMs);
        }
    }

    private final Map<Integer, Estimate> others = new HashMap<>();

    /** Takes a reading that another node has made between two times of the monotonic clock. */
    public void add(int node, Reading reading, long sentMs, long receivedMs) {
        long minOffsetMs = reading.systemMs() - receivedMs;
        // Both clocks are rounded down to milliseconds.
        long maxOffsetMs = reading.systemMs() - sentMs + 1;
        Estimate last = others.get(node);
        if (last != null && last.minOffsetMs() <= maxOffsetMs) {
            // A slow answer must not set the time back, which would reorder records with equal delays.
            minOffsetMs = Math.max(minOffsetMs, last.minOffsetMs());
        }
        others.put(node, new Estimate(minOffsetMs, maxOffsetMs, reading.systemMs() - reading.steadyMs(), receivedMs));
    }

    /** Forgets the nodes that have been silent for long. */
    public void expire(long elapsedMs) {
        others.values().removeIf(estimate -> elapsedMs - estimate.receivedMs() > MAX_AGE_MS);
    }

    /** Returns the system clock of a node; that of this node if it is unknown. */
    public long systemMsOf(int node, long ownMs, long elapsedMs) {
        Estimate estimate = others.get(node);
        return estimate == null ? ownMs : estimate.at(ownMs, elapsedMs).systemMs();
    }

    public ClusterTime time(Reading own, long elapsedMs) {
        List<Reading> all = Stream.concat(
                        Stream.of(own), others.values().stream().map(other -> other.at(own.systemMs(), elapsedMs)))
                .toList();
        long[] steady = all.stream().mapToLong(Reading::steadyMs).sorted().toArray();
        long[] system = all.stream().mapToLong(Reading::systemMs).sorted().toArray();
        int lower = (all.size() - 1) / 2;
        int upper = all.size() / 2;
        return new ClusterTime(steady[lower], system[upper], system[upper] - system[lower]);
    }
}
