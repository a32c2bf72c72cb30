package io.barnabas.log.producer;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/**
 * Limits the number of producer entries that all logs of a node keep in the heap. Above the limit, each log is asked to shrink
 * to an equal share of half of it. For any thread.
 */
public final class ProducerMemory {

    /** An entry takes 210 bytes with one batch, and 420 with five. */
    private static final int ENTRY_BYTES = 400;

    /** The most entries that a log collects while it reads its files, before they count against the limit. */
    private static final int MOST_REPLAYED = 20_000;

    private final long limit;
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong addedSinceEviction = new AtomicLong();

    /** @param limit the number of entries */
    public ProducerMemory(long limit) {
        this.limit = limit;
    }

    /** Returns the number of entries that fit into a part of the heap. */
    public static long entriesIn(long bytes) {
        return bytes / ENTRY_BYTES;
    }

    /** The number of entries in the heap. */
    public long entries() {
        return total.get();
    }

    /** Whether a log that is being read has to evict its entries before it reads on. */
    public boolean isReplayFull(int entries) {
        return entries >= Math.min(MOST_REPLAYED, limit);
    }

    /** Whether more entries fit below the limit. */
    public boolean hasRoomFor(int entries) {
        return total.get() + entries <= limit;
    }

    /** @param shrink asks the log to keep no more than a number of entries; must not block */
    public Account open(IntConsumer shrink) {
        return new Account(shrink);
    }

    private void grown(int entries) {
        // Open transactions cannot be evicted, so the total alone could ask all logs after every batch.
        if (addedSinceEviction.addAndGet(entries) > limit / 8
                && total.get() > limit
                && addedSinceEviction.getAndSet(0) > limit / 8) {
            int share = (int) (limit / 2 / Math.max(1, accounts.size()));
            for (Account account : accounts) {
                // A small excess is not worth a file.
                if (account.held > share + share / 2) {
                    account.shrink.accept(share);
                }
            }
        }
    }

    /** The part of one log. For one thread at a time. */
    public final class Account {
        private final IntConsumer shrink;
        private volatile int held;

        private Account(IntConsumer shrink) {
            this.shrink = shrink;
        }

        /** Whether the log has no entries. For any thread. */
        public boolean isEmpty() {
            return held == 0;
        }

        /** Notes the number of entries that the log has now; 0 when it is closed. */
        public void holds(int entries) {
            int before = held;
            if (entries == before) {
                return;
            }
            held = entries;
            total.addAndGet(entries - before);
            if (entries == 0) {
                accounts.remove(this);
            } else if (before == 0) {
                accounts.add(this);
            }
            if (entries > before) {
                grown(entries - before);
            }
        }
    }
}
