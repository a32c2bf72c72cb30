package io.barnabas.net.clock;

import io.barnabas.net.client.TaggedFields;
import io.barnabas.net.clock.rules.ClusterTime;
import io.barnabas.net.clock.rules.NodeClocks;
import io.barnabas.net.clock.rules.SteadyClock;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsResponseData;

/**
 * This node's view of the {@link ClusterTime}. Nodes tell each other their clocks in a tagged field of ApiVersions, which a node
 * of an earlier release leaves out. For any thread.
 */
public final class ClusterClock {

    private static final int TAG = 10_090;

    private final SteadyClock steady = new SteadyClock();
    private final NodeClocks nodes = new NodeClocks();
    private volatile boolean isKnown;

    /** Reads the monotonic clock. */
    public static long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private NodeClocks.Reading read() {
        long systemMs = System.currentTimeMillis();
        return new NodeClocks.Reading(systemMs, steady.nowMs(systemMs, elapsedMs()));
    }

    /** Whether enough nodes have told their clocks for {@link #now} to be trusted. */
    public boolean isKnown() {
        return isKnown;
    }

    public synchronized ClusterTime now() {
        return nodes.time(read(), elapsedMs());
    }

    /** Returns the system clock of a node, right or wrong. */
    public synchronized long systemMsOf(int node) {
        return nodes.systemMsOf(node, System.currentTimeMillis(), elapsedMs());
    }

    /** Adds this node's clock to a response, which must have all its other fields already. */
    public synchronized void addTo(ApiVersionsResponseData response) {
        NodeClocks.Reading own = read();
        new TaggedFields(response.unknownTaggedFields()).add(TAG, own.systemMs(), own.steadyMs());
    }

    /** Takes another node's response to a request that was sent at a time of {@link #elapsedMs}. */
    public synchronized void answered(int node, ApiVersionsResponseData response, long sentMs) {
        new TaggedFields(response.unknownTaggedFields())
                .numbers(TAG, 2)
                .ifPresent(times ->
                        nodes.add(node, new NodeClocks.Reading(times.get(0), times.get(1)), sentMs, elapsedMs()));
    }

    /** Notes that a majority has just answered. Only then are silent nodes forgotten, so a node that is cut off keeps the time. */
    public synchronized void majorityAnswered() {
        nodes.expire(elapsedMs());
        isKnown = true;
    }

    /** Notes that the nodes are no longer asked. */
    public void suspend() {
        isKnown = false;
    }
}
