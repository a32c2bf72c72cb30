package io.barnabas.log.journal;

import io.barnabas.log.MachineSize;
import io.barnabas.log.ThreadPools;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;

/**
 * The threads of one log directory. A disk that hangs holds only its own.
 *
 * @param rounds the one thread that writes small batches and the journal
 * @param syncs the threads of logs that sync their own segments; syncs of different files wait for the disk side by side
 * @param checkpoints the threads that sync segments for checkpoints; {@link CheckpointQueue} limits their number
 * @param clock times the rounds
 */
public record DiskThreads(Executor rounds, Executor syncs, Executor checkpoints, Clock clock) {

    /** The time as the thread of the rounds sees it. */
    public interface Clock {

        Clock SYSTEM = new Clock() {
            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void pause(long nanos) {
                LockSupport.parkNanos(nanos);
            }
        };

        long nanos();

        /** Lets time pass; may return early. */
        void pause(long nanos);
    }

    /** Creates threads that start when there is work and end when there is none, so that they need not be closed. */
    public static DiskThreads named(String disk) {
        return new DiskThreads(
                ThreadPools.onDemand("log-journal-" + disk, 1),
                ThreadPools.onDemand("log-disk-" + disk, MachineSize.HERE.syncThreads()),
                ThreadPools.elastic("log-checkpoint-" + disk),
                Clock.SYSTEM);
    }

    /** Whether a log waits for one of the {@link #syncs} threads. */
    boolean isSyncWanted() {
        return !(syncs instanceof ThreadPoolExecutor pool) || !pool.getQueue().isEmpty();
    }
}
