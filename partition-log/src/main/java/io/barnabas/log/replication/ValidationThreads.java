package io.barnabas.log.replication;

import io.barnabas.log.ThreadPools;
import java.util.concurrent.Executor;

/**
 * The node's few threads for batches that take too long to check on a network thread. Batches that unpack to very much go to
 * a thread of their own, so that ordinary ones never wait behind them. Idle threads end.
 *
 * @param ordinary takes each batch first, and gives it up when it unpacks to more than an ordinary one
 * @param lengthy takes the batches that {@code ordinary} has given up
 */
record ValidationThreads(Executor ordinary, Executor lengthy) {

    /** Starts one thread for lengthy batches, and one on each other processor for the rest. */
    static ValidationThreads start() {
        int processors = Runtime.getRuntime().availableProcessors();
        return new ValidationThreads(
                ThreadPools.onDemand("log-intake", Math.max(1, processors - 1)),
                ThreadPools.onDemand("log-intake-lengthy", 1));
    }
}
