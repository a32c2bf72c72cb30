package io.barnabas.log.replication;

import io.barnabas.log.MachineSize;
import io.barnabas.log.ThreadPools;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The threads for clients' reads that may wait for a disk. Each log directory has its own threads and its own bounded queue, so
 * that a disk that hangs delays no reads of other disks. Idle threads end.
 */
final class ReadThreads {

    static final int MAX_WAITING = 1_024;

    private final Map<Path, ThreadPoolExecutor> pools = new ConcurrentHashMap<>();

    /**
     * Queues a read of a log directory.
     *
     * @throws java.util.concurrent.RejectedExecutionException when the directory's queue is full
     */
    void execute(Path directory, Runnable read) {
        pools.computeIfAbsent(
                        directory, _ -> ThreadPools.onDemand("log-read", MachineSize.HERE.readThreads(), MAX_WAITING))
                .execute(read);
    }

    /** Whether a read of a log directory would be rejected now. */
    boolean isFull(Path directory) {
        ThreadPoolExecutor pool = pools.get(directory);
        return pool != null && pool.getQueue().remainingCapacity() == 0;
    }
}
