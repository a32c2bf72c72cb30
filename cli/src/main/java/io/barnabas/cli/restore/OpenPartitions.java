package io.barnabas.cli.restore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.HeapBudget;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.net.common.compare.rules.RecordTally;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Reads many partitions at once: hundreds of small ones, whose time is that of their requests, or a few large ones, which read
 * ahead. A partition counts with its bytes up to one chunk, and with the keys that its tally may hold.
 */
record OpenPartitions(long heapBytes) {
    static final OpenPartitions IN_HEAP =
            new OpenPartitions(Runtime.getRuntime().maxMemory() / 4);

    private static final int HEAP_PER_KEY = 80;

    /** The work on one partition. */
    interface Reading {
        void run(RestorePlan.Partition partition) throws Exception;
    }

    /** @param ranges returns what is counted of a partition */
    void read(
            Collection<RestorePlan.Partition> partitions,
            Function<RestorePlan.Partition, RecordTally.Range> ranges,
            Reading reading) {
        HeapBudget open = new HeapBudget(heapBytes, ObjectStore.MAX_REQUESTS);
        Workers.run(
                ObjectStore.MAX_REQUESTS,
                partitions.stream()
                        .map(partition ->
                                Map.entry(partition, partition.backup().bytesFrom(0)))
                        // The largest begin first, so that none is left alone at the end.
                        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                        .<Callable<RestorePlan.Partition>>map(sized -> () -> {
                            RestorePlan.Partition partition = sized.getKey();
                            long keys = ranges.apply(partition).compacted()
                                    ? Math.min(partition.offsets(), RecordTally.MAX_KEYS)
                                    : 0;
                            try (var _ = open.reserve(
                                    Math.min(sized.getValue(), RemoteIndex.CHUNK_BYTES) + keys * HEAP_PER_KEY)) {
                                reading.run(partition);
                            }
                            return partition;
                        })
                        .toList());
    }
}
