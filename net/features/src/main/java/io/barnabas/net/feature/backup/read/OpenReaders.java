package io.barnabas.net.feature.backup.read;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.HeapBudget;
import io.barnabas.log.tier.rules.RemoteIndex;
import java.util.concurrent.Callable;

/**
 * Limits the partitions of a backup that are read at once: hundreds of small ones, whose time is that of their requests, or a few
 * large ones, which read ahead. For any thread.
 */
public final class OpenReaders {
    /** The number of threads that keep a store busy, if each waits for one request. */
    public static final int MOST = ObjectStore.MAX_REQUESTS;

    private final HeapBudget open;

    public OpenReaders(long heapBytes) {
        this.open = new HeapBudget(heapBytes, MOST);
    }

    /**
     * Waits for room, and reads a partition. Its records count up to the size of a chunk.
     *
     * @param otherBytes the heap that the reading holds beside the records
     */
    public <T> T run(long recordBytes, long otherBytes, Callable<T> reading) throws Exception {
        try (var _ = open.reserve(Math.min(recordBytes, RemoteIndex.CHUNK_BYTES) + otherBytes)) {
            return reading.call();
        }
    }
}
