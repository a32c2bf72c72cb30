package org.apache.ratis.server.impl;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;

/**
 * The time limits of one Raft group on one node. Stands in for Ratis' class of this name, whose limits never change.
 * Here the times after which a follower misses its leader, and a leader its followers, can be lengthened while the
 * group runs (docs/contribute/library-internals.md#replaced-classes).
 *
 * <p>This class must come first on the class path, like the others in the same jar.
 */
@NullMarked
public final class DivisionPropertiesImpl implements DivisionProperties {

    private final TimeDuration shortest;
    private final TimeDuration longest;
    private final TimeDuration sleepTime;
    private final TimeDuration slownessTimeout;
    private volatile Limits limits;

    private record Limits(int factor, TimeDuration min, TimeDuration max) {}

    DivisionPropertiesImpl(RaftProperties properties) {
        this.shortest = RaftServerConfigKeys.Rpc.timeoutMin(properties);
        this.longest = RaftServerConfigKeys.Rpc.timeoutMax(properties);
        if (longest.compareTo(shortest) < 0) {
            throw new IllegalArgumentException(
                    "the longest timeout, " + longest + ", is below the shortest, " + shortest);
        }
        this.sleepTime = RaftServerConfigKeys.Rpc.sleepTime(properties);
        this.slownessTimeout = RaftServerConfigKeys.Rpc.slownessTimeout(properties);
        this.limits = new Limits(1, shortest, longest);
    }

    /**
     * Multiplies the configured limits by a factor.
     *
     * @return whether the limits have changed
     */
    public boolean stretch(int factor) {
        if (limits.factor() == factor) {
            return false;
        }
        limits = new Limits(factor, shortest.multiply(factor), longest.multiply(factor));
        return true;
    }

    @Override
    public TimeDuration minRpcTimeout() {
        return limits.min();
    }

    @Override
    public TimeDuration maxRpcTimeout() {
        return limits.max();
    }

    @Override
    public TimeDuration rpcSleepTime() {
        return sleepTime;
    }

    @Override
    public TimeDuration rpcSlownessTimeout() {
        return slownessTimeout;
    }
}
