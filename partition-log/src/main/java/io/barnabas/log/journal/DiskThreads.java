package io.barnabas.log.journal;

import io.barnabas.log.MachineSize;
import io.barnabas.log.ThreadPools;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The threads of one log directory. A disk that hangs holds only its own.
 *
 * @param rounds the one thread that writes small batches and the journal
 * @param syncs the threads of logs that sync their own segments; syncs of different files wait for the disk side by side
 * @param checkpoints the threads that sync segments for checkpoints
 */
public record DiskThreads(Executor rounds, Executor syncs, Executor checkpoints) {

    /** Creates threads that start when there is work and end when there is none, so that they need not be closed. */
    public static DiskThreads named(String disk) {
        return new DiskThreads(
                ThreadPools.onDemand("log-journal-" + disk, 1),
                ThreadPools.onDemand("log-disk-" + disk, MachineSize.HERE.syncThreads()),
                ThreadPools.onDemand("log-checkpoint-" + disk, MachineSize.HERE.checkpointThreads()));
    }

    /** Whether a log waits for one of the {@link #syncs} threads. */
    boolean isSyncWanted() {
        return !(syncs instanceof ThreadPoolExecutor pool) || !pool.getQueue().isEmpty();
    }
}
