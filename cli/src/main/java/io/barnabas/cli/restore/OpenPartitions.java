package io.barnabas.cli.restore;

import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.feature.backup.read.OpenReaders;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** Reads as many partitions at once as {@link OpenReaders} admits. Each also counts with the keys that its tally may hold. */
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
        OpenReaders open = new OpenReaders(heapBytes);
        Workers.run(
                OpenReaders.MOST,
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
                            return open.run(sized.getValue(), keys * HEAP_PER_KEY, () -> {
                                reading.run(partition);
                                return partition;
                            });
                        })
                        .toList());
    }
}
