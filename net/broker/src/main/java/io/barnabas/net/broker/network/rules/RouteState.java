package io.barnabas.net.broker.network.rules;

/**
 * Whether probes pass. Nodes notice a change at slightly different times, so decisions compare only {@link #GOOD} with {@link
 * #BAD}, and every change passes through {@link #DOUBTFUL} for longer than that difference. The order is part of the protocol.
 */
public enum RouteState {
    GOOD,
    DOUBTFUL,
    BAD;

    RouteState worse(RouteState other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
