package io.barnabas.net.broker.clock.rules;

import io.barnabas.net.broker.clock.rules.ClusterTime.State;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Derives the {@link ClusterTime} from the clocks of the nodes. While a majority of them agree, it is their median. Otherwise the
 * last agreed time continues, or that of another node if this one has none. Estimates advance with this node's monotonic clock,
 * whose times are called {@code elapsedMs}. Not for several threads at once.
 */
public final class NodeClocks {

    /** Smaller differences count as none, so that network delays do not disturb synchronized nodes. */
    public static final long TOLERANCE_MS = 250;

    /** The time for which a silent node still counts, so that its restart does not end a majority. */
    static final long MAX_AGE_MS = 600_000;

    /** A node's system clock at one moment, and the cluster's time if the node knows it. */
    public record Reading(long systemMs, OptionalLong knownMs) {}

    /** The range of the difference between a node's system clock and the monotonic clock. */
    private record Estimate(long minOffsetMs, long maxOffsetMs, Reading reading, long receivedMs) {

        long systemMs(long ownMs, long elapsedMs) {
            long ownOffsetMs = ownMs - elapsedMs;
            long distanceMs = Math.abs(ownOffsetMs - Math.clamp(ownOffsetMs, minOffsetMs, maxOffsetMs));
            return distanceMs <= TOLERANCE_MS ? ownMs : elapsedMs + minOffsetMs;
        }

        LongStream knownMs(long ownMs, long elapsedMs) {
            return reading.knownMs().stream().map(ms -> ms - reading.systemMs() + systemMs(ownMs, elapsedMs));
        }
    }

    private final Map<Integer, Estimate> others = new HashMap<>();
    private final SteadyClock agreed = new SteadyClock();
    private int majority = Integer.MAX_VALUE;
    private int minAgreeing = Integer.MAX_VALUE;

    /**
     * Sets the size of the cluster. One clock makes the time known only in a cluster of one node.
     *
     * @param active the number of live nodes, or of voters if that is larger
     * @param registered the number of all nodes
     */
    public void resize(int active, int registered) {
        majority = active / 2 + 1;
        minAgreeing = Math.max(majority, Math.min(registered, 2));
    }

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
        others.put(node, new Estimate(minOffsetMs, maxOffsetMs, reading, receivedMs));
    }

    /** Returns the time, given this node's system clock and a monotonic one that was read just after it. */
    public ClusterTime time(long ownMs, long elapsedMs) {
        if (agreed.isSet()) {
            others.values().removeIf(estimate -> elapsedMs - estimate.receivedMs() > MAX_AGE_MS);
        }
        long[] clocks = LongStream.concat(
                        LongStream.of(ownMs),
                        others.values().stream().mapToLong(other -> other.systemMs(ownMs, elapsedMs)))
                .sorted()
                .toArray();
        long lowerMs = clocks[(clocks.length - 1) / 2];
        long upperMs = clocks[clocks.length / 2];
        long agreeing = Arrays.stream(clocks)
                .filter(ms -> Math.abs(ms - upperMs) <= ClusterTime.MAX_DISAGREEMENT_MS)
                .count();
        if (agreeing >= Math.max(minAgreeing, clocks.length / 2 + 1)) {
            agreed.follow(upperMs, elapsedMs);
            long steadyMs = agreed.nowMs(elapsedMs);
            return new ClusterTime(
                    Math.min(steadyMs, lowerMs),
                    Math.max(steadyMs, upperMs),
                    Math.abs(steadyMs - upperMs) <= ClusterTime.MAX_DISAGREEMENT_MS ? State.KNOWN : State.JUMPED);
        }
        OptionalLong lastMs = agreed.isSet()
                ? OptionalLong.of(agreed.nowMs(elapsedMs))
                : others.values().stream()
                        .flatMapToLong(other -> other.knownMs(ownMs, elapsedMs))
                        .min();
        if (lastMs.isEmpty()) {
            State state =
                    clocks.length < majority ? State.UNCOMPARED : clocks.length == 1 ? State.ALONE : State.DISPUTED;
            return new ClusterTime(clocks[0], clocks[clocks.length - 1], state);
        }
        agreed.follow(lastMs.getAsLong(), elapsedMs);
        long nowMs = Math.abs(lastMs.getAsLong() - ownMs) <= TOLERANCE_MS ? ownMs : lastMs.getAsLong();
        // Both clocks of a suspended machine stand still, so only another node shows that its time is behind.
        long latestMs = others.values().stream()
                .flatMapToLong(other -> other.knownMs(ownMs, elapsedMs))
                .filter(ms -> ms - nowMs > ClusterTime.MAX_DISAGREEMENT_MS)
                .max()
                .orElse(nowMs);
        return new ClusterTime(nowMs, latestMs, State.KNOWN);
    }
}
