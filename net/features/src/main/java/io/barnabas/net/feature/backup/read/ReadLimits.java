package io.barnabas.net.feature.backup.read;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.HeapBudget;
import io.barnabas.log.tier.StoreCalls;
import java.io.IOException;
import java.util.List;

/**
 * The memory that all readers of a backup share. A thread that needs several budgets takes them in this order.
 *
 * @param searches for the indexes with which partitions are searched for a time
 * @param listings for the comparisons of manifests with their directories
 * @param downloads for what is being downloaded, and for the records that readers work on
 */
record ReadLimits(HeapBudget searches, HeapBudget listings, HeapBudget downloads) {
    static ReadLimits ofHeap() {
        return of(Runtime.getRuntime().maxMemory() / 4);
    }

    static ReadLimits of(long bytes) {
        return new ReadLimits(
                new HeapBudget(Math.ceilDiv(bytes, 2), ObjectStore.MAX_REQUESTS),
                new HeapBudget(Math.ceilDiv(bytes, 2), ObjectStore.MAX_REQUESTS),
                new HeapBudget(bytes, ObjectStore.MAX_REQUESTS));
    }

    /** Estimates the heap for downloading and decoding an index of some stored size. */
    static long heapOfIndex(long bytes) {
        return 8 * bytes;
    }

    /** Makes a call for each argument, many at a time. A call that needs much memory must reserve it. */
    static <K, T> List<T> forAll(List<K> arguments, StoreCalls.Call<K, T> call) throws IOException {
        return new StoreCalls<>(ObjectStore.MAX_REQUESTS / 4, call).map(arguments);
    }
}
