package io.barnabas.log.replication;

import io.barnabas.log.ThreadPools;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectory;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/** One pool of threads for each log directory, so that a disk that hangs holds up only the work of its own replicas. */
final class DiskPools {

    private final LogDirectories directories;
    private final Map<Optional<LogDirectory>, ExecutorService> pools = new HashMap<>();
    private final ExecutorService unplaced;

    DiskPools(LogDirectories directories, String name, int threads) {
        this.directories = directories;
        this.unplaced = ThreadPools.onDemand(name, threads);
        pools.put(Optional.empty(), unplaced);
        directories.online().forEach(disk -> pools.put(Optional.of(disk), ThreadPools.onDemand(name, threads)));
    }

    /** Returns an executor that runs each task in the pool of the directory that has the replica at that time. */
    Executor of(UUID partition) {
        return task -> pools.getOrDefault(directories.of(partition), unplaced).execute(task);
    }

    Collection<ExecutorService> all() {
        return pools.values();
    }
}
