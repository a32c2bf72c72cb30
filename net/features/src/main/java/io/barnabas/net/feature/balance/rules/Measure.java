package io.barnabas.net.feature.balance.rules;

/** A quantity that is spread over the nodes. A move for one of them never makes an earlier one more uneven. */
enum Measure {
    REPLICAS,
    BYTES,
    LEADERS,
    /** The bytes per second that a node receives and sends, replication included. */
    TRAFFIC;

    static final int COUNT = values().length;

    /** Whether the quantity is a number of things, which changes only when they move. The others change all the time. */
    boolean isCount() {
        return this == REPLICAS || this == LEADERS;
    }
}
