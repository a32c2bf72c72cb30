package io.barnabas.net.feature.share.partition;

import static java.util.Objects.requireNonNull;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.barnabas.log.MemoryShare;
import io.barnabas.net.feature.share.rules.KeyOrder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Divides a node's memory for ordered queues among their partitions. A quarter caches records between their scan and their
 * delivery, also those of {@link BatchCopies}. The rest holds keys and offsets, and a part of it is reserved in equal portions, so
 * that partitions with stuck keys cannot stop the others.
 *
 * <p>Half of the cache is for the records that are due, which means next to be delivered. Partitions read only as many of them as
 * it can keep. The other half has records that wait for their key, and delivered ones, which may be released.
 */
final class OrderMemory {

    private static final int MIN_READ_RECORDS = 8;
    static final int MAX_READ_RECORDS = 2_000;
    /** Records that wait for longer make room for larger reads. */
    private static final Duration CACHE_TIME = Duration.ofSeconds(30);

    /** A guess for a partition's first read. */
    private static final int FIRST_READ_BYTES = 256 << 10;

    private record Place(Account owner, long offset) {}

    /** The reasons for a read. A less urgent one leaves more room for the others. */
    enum Need {
        /** The partition may be asked for the records later. */
        AHEAD,
        /** A fetch would take the records, but has others. */
        IN_TURN,
        /** A fetch has no other records, so the read may evict those that no member has acquired. */
        NOW
    }

    private final MemoryShare share;
    private final long cacheBytes;
    private final long reservedBytes;
    private final Cache<Place, RecordCopy> due;
    private final Cache<Place, RecordCopy> spare;
    /** The bytes of the due records, and those that the running reads are likely to add. */
    private final AtomicLong dueBytes = new AtomicLong();

    private final AtomicBoolean hasClosedAccounts = new AtomicBoolean();
    /** The bytes in the cache, and those that the running reads may add. */
    private final AtomicLong promised = new AtomicLong();

    private final AtomicInteger accounts = new AtomicInteger();

    OrderMemory(MemoryShare share) {
        this.share = share;
        this.cacheBytes = share.size() / 4;
        this.reservedBytes = share.size() / 6;
        this.due = halfCache(dueBytes::addAndGet);
        this.spare = halfCache(_ -> {});
        share.take(cacheBytes);
    }

    private Cache<Place, RecordCopy> halfCache(LongConsumer onChange) {
        return CacheBuilder.newBuilder()
                .concurrencyLevel(1)
                .maximumWeight(cacheBytes / 2)
                .<Place, RecordCopy>weigher((_, copy) -> copy.heapBytes())
                .expireAfterAccess(CACHE_TIME)
                .<Place, RecordCopy>removalListener(removed -> {
                    int bytes = requireNonNull(removed.getValue()).heapBytes();
                    promised.addAndGet(-bytes);
                    onChange.accept(-bytes);
                })
                .build();
    }

    /** Drops the records that have expired, and those of closed partitions. */
    void sweep() {
        boolean hasClosed = hasClosedAccounts.getAndSet(false);
        for (Cache<Place, RecordCopy> cache : List.of(due, spare)) {
            cache.cleanUp();
            if (hasClosed) {
                cache.asMap().keySet().removeIf(place -> place.owner().isClosed);
            }
        }
    }

    Account open() {
        accounts.incrementAndGet();
        return new Account();
    }

    /** The memory of one partition, which guards it with its lock. */
    final class Account {
        private long held;
        private int readBytes;
        private long lastReadBytes = FIRST_READ_BYTES;
        private long expectedBytes;
        private volatile boolean isClosed;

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

        /** The due records that each partition could have at once, in bytes. */
        long equalPortion() {
            return cacheBytes / 2 / accounts.get();
        }

        /** Whether the cache can keep the result of a read, which is expected to be like the last one. */
        boolean admits(Need need) {
            // A large read limits itself to the room that is free.
            long used = dueBytes.get() + Math.min(lastReadBytes, cacheBytes / 16);
            return switch (need) {
                case AHEAD -> used <= cacheBytes / 8;
                case IN_TURN -> used <= cacheBytes * 3 / 8;
                case NOW -> true;
            };
        }

        /**
         * Returns the bytes that a read may copy: an equal portion of the cache, or half of what is free. The more it copies, the
         * less often a large batch is decompressed.
         */
        int beginRead() {
            expectedBytes = lastReadBytes;
            dueBytes.addAndGet(expectedBytes);
            readBytes = Math.clamp(Math.max(equalPortion(), (cacheBytes - promised.get()) / 2), 1, Integer.MAX_VALUE);
            promised.addAndGet(readBytes);
            return readBytes;
        }

        void endRead() {
            promised.addAndGet(-readBytes);
            readBytes = 0;
            dueBytes.addAndGet(-expectedBytes);
            expectedBytes = 0;
        }

        int largestCopy() {
            return (int) Math.min(cacheBytes / 8, 16 << 20);
        }

        /** Keeps the result of a read. */
        void cache(List<RecordCopy> copies, LongPredicate isDue) {
            lastReadBytes = copies.stream().mapToLong(RecordCopy::heapBytes).sum();
            // The first record is needed first, so it is the last to be evicted.
            copies.reversed().forEach(copy -> put(copy, isDue.test(copy.offset())));
        }

        /** Makes room for further reads. */
        void delivered(List<RecordCopy> copies) {
            copies.forEach(copy -> put(copy, false));
        }

        private void put(RecordCopy copy, boolean isDue) {
            evict(copy.offset());
            promised.addAndGet(copy.heapBytes());
            dueBytes.addAndGet(isDue ? copy.heapBytes() : 0);
            (isDue ? due : spare).put(new Place(this, copy.offset()), copy);
        }

        @Nullable
        RecordCopy cached(long offset) {
            Place place = new Place(this, offset);
            RecordCopy copy = due.getIfPresent(place);
            return copy == null ? spare.getIfPresent(place) : copy;
        }

        void evict(long offset) {
            Place place = new Place(this, offset);
            due.invalidate(place);
            spare.invalidate(place);
        }

        /** The next {@link #sweep} drops the partition's cached records. */
        void close() {
            hold(0);
            endRead();
            accounts.decrementAndGet();
            isClosed = true;
            hasClosedAccounts.set(true);
        }
    }
}
