package io.barnabas.net.broker.network.rules;

/**
 * Derives the state of one port of another node from the answers to probes. Time is counted in ticks of this node, so a pause of
 * this node is not held against the other one. For one thread at a time.
 */
public final class PortSilence {

    public static final long TICK_MS = 250;
    public static final int TICKS_PER_PROBE = 2;

    /** The difference between the two covers the time in which a third node notices the same, and reports it. */
    static final int DOUBTFUL_TICKS = 5;

    static final int BAD_TICKS = 9;

    /** A port is good only after this time, in which the other nodes connect to it too. */
    static final int RECOVERY_TICKS = 12;

    private boolean hasAnswered;
    private int silentTicks;
    private int recoveredTicks;

    public void answered() {
        hasAnswered = true;
        silentTicks = 0;
    }

    /** Whether the port has ever answered. A starting node accepts the connection before it answers probes. */
    public boolean hasAnswered() {
        return hasAnswered;
    }

    public void tick(boolean isConnected) {
        silentTicks = isConnected && !hasAnswered ? 0 : Math.min(silentTicks + 1, BAD_TICKS);
        recoveredTicks = hasAnswered && silentTicks < BAD_TICKS ? Math.min(recoveredTicks + 1, RECOVERY_TICKS) : 0;
    }

    public RouteState state() {
        if (silentTicks >= BAD_TICKS) {
            return RouteState.BAD;
        }
        return silentTicks >= DOUBTFUL_TICKS || recoveredTicks < RECOVERY_TICKS ? RouteState.DOUBTFUL : RouteState.GOOD;
    }
}
