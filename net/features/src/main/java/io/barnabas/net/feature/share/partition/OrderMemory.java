package io.barnabas.net.feature.share.partition;

import static java.util.Objects.requireNonNull;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.barnabas.log.MemoryShare;
import io.barnabas.net.feature.share.rules.KeyOrder;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Divides a node's memory for ordered queues among their partitions. A quarter caches records between their scan and their
 * delivery. The rest holds keys and offsets, and a part of it is reserved in equal portions, so that partitions with stuck
 * keys cannot stop the others.
 */
final class OrderMemory {

    private static final int MIN_READ_RECORDS = 8;
    static final int MAX_READ_RECORDS = 2_000;
    /** Records that wait for longer make room for larger reads. */
    private static final Duration CACHE_TIME = Duration.ofSeconds(30);

    private record Place(Account owner, long offset) {}

    private final MemoryShare share;
    private final long cacheBytes;
    private final long reservedBytes;
    private final Cache<Place, RecordCopy> cache;
    /** The bytes in the cache, and those that the running reads may add. */
    private final AtomicLong promised = new AtomicLong();

    private final AtomicInteger accounts = new AtomicInteger();

    OrderMemory(MemoryShare share) {
        this.share = share;
        this.cacheBytes = share.size() / 4;
        this.reservedBytes = share.size() / 6;
        this.cache = CacheBuilder.newBuilder()
                .concurrencyLevel(1)
                .maximumWeight(cacheBytes)
                .<Place, RecordCopy>weigher((_, copy) -> copy.heapBytes())
                .expireAfterAccess(CACHE_TIME)
                .<Place, RecordCopy>removalListener(removed ->
                        promised.addAndGet(-requireNonNull(removed.getValue()).heapBytes()))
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
        private int readBytes;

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
            long spare = (free - share.size() / 4) / 16;
            long wanted = Math.max(Math.max(portion, spare) / KeyOrder.HEAD_BYTES, waiting);
            return Math.clamp(Math.min(wanted, free / KeyOrder.HEAD_BYTES), 0, MAX_READ_RECORDS);
        }

        /**
         * Returns the bytes that a read may copy: an equal portion of the cache, or half of what is free. The more it copies, the
         * less often a large batch is decompressed.
         */
        int beginRead() {
            cache.cleanUp();
            readBytes = Math.clamp(
                    Math.max(cacheBytes / accounts.get(), cacheBytes - promised.get()) / 2, 1, Integer.MAX_VALUE);
            promised.addAndGet(readBytes);
            return readBytes;
        }

        void endRead() {
            promised.addAndGet(-readBytes);
            readBytes = 0;
        }

        int largestCopy() {
            return (int) Math.min(cacheBytes / 8, 16 << 20);
        }

        void cache(RecordCopy copy) {
            promised.addAndGet(copy.heapBytes());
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
            endRead();
            if (accounts.decrementAndGet() == 0) {
                cache.invalidateAll();
            }
        }
    }
}
