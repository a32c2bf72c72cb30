package io.barnabas.net.feature.share.partition;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.barnabas.log.MemoryShare;
import io.barnabas.net.feature.share.rules.KeyOrder;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Divides a node's memory for ordered queues among their partitions. A quarter caches records between their scan and their
 * delivery. The rest holds keys and offsets, and a part of it is reserved in equal portions, so that partitions with stuck
 * keys cannot stop the others.
 */
final class OrderMemory {

    private static final int MIN_READ_RECORDS = 8;
    private static final int MAX_READ_RECORDS = 2_000;
    private static final int MAX_READ_BYTES = 1 << 20;

    private record Place(Account owner, long offset) {}

    private final MemoryShare share;
    private final long cacheBytes;
    private final long reservedBytes;
    private final Cache<Place, RecordCopy> cache;
    private final AtomicInteger accounts = new AtomicInteger();

    OrderMemory(MemoryShare share) {
        this.share = share;
        this.cacheBytes = share.size() / 4;
        this.reservedBytes = share.size() / 6;
        this.cache = CacheBuilder.newBuilder()
                .concurrencyLevel(1)
                .maximumWeight(cacheBytes)
                .<Place, RecordCopy>weigher((_, copy) -> copy.heapBytes())
                .build();
        share.take(cacheBytes);
    }

    Account open() {
        accounts.incrementAndGet();
        return new Account();
    }

    /** The memory of one partition, which guards it with its lock. */
    final class Account {
        private long held;

        /** Sets the bytes that the partition holds. */
        void hold(long bytes) {
            share.take(bytes);
            share.give(held);
            held = bytes;
        }

        /**
         * Returns how many more records a partition may scan now; 0 if there is no memory.
         *
         * @param usedBytes the heap of its {@link KeyOrder}
         * @param waiting its waiting records; the more there are, the further it has to look
         */
        int scannable(long usedBytes, int waiting) {
            long portion = Math.max(reservedBytes / accounts.get(), (long) MIN_READ_RECORDS * KeyOrder.HEAD_BYTES);
            long free = Math.max(portion - usedBytes, share.size() - reservedBytes - share.taken());
            long wanted = Math.max(portion / KeyOrder.HEAD_BYTES, waiting);
            return Math.clamp(Math.min(wanted, free / KeyOrder.HEAD_BYTES), 0, MAX_READ_RECORDS);
        }

        /** The bytes that one read may copy, so that the reads of all partitions fit into the cache. */
        int readBytes() {
            return Math.clamp(cacheBytes / (2L * accounts.get()), 1, MAX_READ_BYTES);
        }

        /** The most records that a read with those bytes can copy. */
        int readRecords() {
            return Math.clamp(readBytes() / RecordCopy.OVERHEAD_BYTES, 1, MAX_READ_RECORDS);
        }

        int largestCopy() {
            return (int) Math.min(cacheBytes / 8, 16 << 20);
        }

        void cache(RecordCopy copy) {
            cache.put(new Place(this, copy.offset()), copy);
        }

        @Nullable
        RecordCopy cached(long offset) {
            return cache.getIfPresent(new Place(this, offset));
        }

        void evict(long offset) {
            cache.invalidate(new Place(this, offset));
        }

        /** The partition's cached records are displaced by others in time. */
        void close() {
            hold(0);
            if (accounts.decrementAndGet() == 0) {
                cache.invalidateAll();
            }
        }
    }
}
