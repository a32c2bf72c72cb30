package io.barnabas.net.broker.clock;

import io.barnabas.log.TimeOfDay;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.broker.clock.rules.ClusterTime;
import io.barnabas.net.broker.clock.rules.NodeClocks;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsResponseData;

/**
 * This node's view of the {@link ClusterTime}. Nodes tell each other their clocks in a tagged field of ApiVersions. For any
 * thread; reading takes a lock only after the system clock has jumped.
 */
public final class ClusterClock implements TimeOfDay {

    private final NodeClocks nodes = new NodeClocks();
    private volatile Sample last = sample();

    /** The cluster's time and this node's two clocks at one moment. */
    private record Sample(ClusterTime time, long systemMs, long elapsedMs) {}

    /** Reads the monotonic clock. */
    public static long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private Sample sample() {
        long systemMs = System.currentTimeMillis();
        long elapsedMs = elapsedMs();
        return new Sample(nodes.time(systemMs, elapsedMs), systemMs, elapsedMs);
    }

    private synchronized ClusterTime update() {
        last = sample();
        return last.time();
    }

    public ClusterTime now() {
        Sample sample = last;
        long passedMs = System.currentTimeMillis() - sample.systemMs();
        boolean hasJumped = Math.abs(passedMs - (elapsedMs() - sample.elapsedMs())) > NodeClocks.TOLERANCE_MS;
        return hasJumped ? update() : sample.time().plus(passedMs);
    }

    @Override
    public long nowMs() {
        return now().latestMs();
    }

    @Override
    public long expiryMs() {
        ClusterTime time = now();
        return time.isKnown() ? time.earliestMs() : UNKNOWN;
    }

    /** Returns the time by which logins check tokens. While it is unknown, another node's clock must not lock clients out. */
    public long loginMs() {
        ClusterTime time = now();
        return time.isKnown() ? time.latestMs() : System.currentTimeMillis();
    }

    /** Returns by how much this node's system clock is ahead of the cluster's time. */
    public long errorMs() {
        Sample sample = last;
        return sample.systemMs() - sample.time().latestMs();
    }

    /** Sets the size of the cluster, as {@link NodeClocks#resize} does. */
    public synchronized void resize(int active, int registered) {
        nodes.resize(active, registered);
        update();
    }

    /** Adds this node's clock to a response. */
    public void addTo(ApiVersionsResponseData response) {
        long expiryMs = expiryMs();
        long systemMs = System.currentTimeMillis();
        // Earlier releases deliver scheduled records by the second number.
        long steadyMs = Math.min(systemMs, now().earliestMs());
        Tags.CLOCK.put(response, systemMs, steadyMs, expiryMs);
    }

    /**
     * Takes another node's response to a request that was sent at a time of {@link #elapsedMs}. A node of a release that tells no
     * time counts as agreeing with this one.
     */
    public synchronized void answered(int node, ApiVersionsResponseData response, long sentMs) {
        if (response.errorCode() != 0) {
            return;
        }
        long systemMs =
                Tags.CLOCK.numbers(response, 1).map(times -> times.get(0)).orElseGet(System::currentTimeMillis);
        long knownMs =
                Tags.CLOCK.numbers(response, 3).map(times -> times.get(2)).orElse(UNKNOWN);
        OptionalLong known = knownMs == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(knownMs);
        nodes.add(node, new NodeClocks.Reading(systemMs, known), sentMs, elapsedMs());
        update();
    }
}
