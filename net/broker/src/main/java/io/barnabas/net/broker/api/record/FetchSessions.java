package io.barnabas.net.broker.api.record;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The fetch sessions of a node, at most {@code max.incremental.fetch.session.cache.slots}, within a share of the heap.
 * A new session replaces the least recently used ones, but only if they were idle for a while: with more clients than room,
 * clients would otherwise take it from each other all the time, and no session would be of use. Only the creation of a session
 * takes a lock.
 */
final class FetchSessions {

    /** Kafka's {@code min.incremental.fetch.session.eviction.ms}. */
    static final long IDLE_MS = 120_000;

    /** The heap for a partition of a session, with its registration at the replica. */
    static final int PARTITION_BYTES = 400;

    private final int slots;
    private final long maxPartitions;
    private final AtomicLong partitions = new AtomicLong();
    private final Map<Integer, Slot> byId = new ConcurrentHashMap<>();
    /** No session can be evicted before this time. A client that got no session asks again with every fetch. */
    private volatile long evictableMs = Long.MIN_VALUE;

    private static final class Slot {
        private final FetchSession session;
        private volatile long usedMs;
        private volatile int partitions;

        Slot(FetchSession session, int partitions, long usedMs) {
            this.partitions = partitions;
            this.session = session;
            this.usedMs = usedMs;
        }
    }

    FetchSessions(int slots, long heapBytes) {
        this.slots = slots;
        this.maxPartitions = heapBytes / PARTITION_BYTES;
    }

    /**
     * Creates a session for a number of partitions; returns none when there is no room.
     *
     * @param nowMs the present time of any clock that does not jump
     */
    Optional<FetchSession> create(boolean usesTopicIds, int count, long nowMs) {
        if (slots == 0 || count > maxPartitions || !hasRoom(count) && nowMs < evictableMs) {
            return Optional.empty();
        }
        synchronized (this) {
            while (!hasRoom(count)) {
                if (!evict(nowMs)) {
                    return Optional.empty();
                }
            }
            int id;
            do {
                // Random ids, so that a client with a stale id does not meet another client's session.
                id = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
            } while (byId.containsKey(id));
            FetchSession session = new FetchSession(id, usesTopicIds);
            partitions.addAndGet(count);
            byId.put(id, new Slot(session, count, nowMs));
            return Optional.of(session);
        }
    }

    private boolean hasRoom(int count) {
        return byId.size() < slots && partitions.get() + count <= maxPartitions;
    }

    /** Removes the least recently used session if it is idle, and returns whether it did. */
    private boolean evict(long nowMs) {
        Slot eldest = byId.values().stream()
                .min(Comparator.comparingLong(slot -> slot.usedMs))
                .orElse(null);
        if (eldest == null) {
            return false;
        }
        evictableMs = eldest.usedMs + IDLE_MS;
        if (nowMs < evictableMs) {
            return false;
        }
        remove(eldest.session.id());
        return true;
    }

    /** Counts the partitions of a session after a request. Returns false, and ends it, if it has outgrown the room. */
    boolean resize(FetchSession session) {
        int count = session.size();
        Slot kept = byId.computeIfPresent(session.id(), (_, slot) -> {
            int added = count - slot.partitions;
            if (added > 0 && partitions.get() + added > maxPartitions) {
                partitions.addAndGet(-slot.partitions);
                return null;
            }
            partitions.addAndGet(added);
            slot.partitions = count;
            return slot;
        });
        if (kept == null) {
            session.close();
        }
        return kept != null;
    }

    /** Returns the session of that id, and marks it as used now. */
    Optional<FetchSession> find(int id, long nowMs) {
        Slot slot = byId.get(id);
        if (slot == null) {
            return Optional.empty();
        }
        slot.usedMs = nowMs;
        return Optional.of(slot.session);
    }

    /** Ends a session, if there is one of that id. */
    void remove(int id) {
        Slot slot = byId.remove(id);
        if (slot != null) {
            partitions.addAndGet(-slot.partitions);
            slot.session.close();
        }
    }

    int size() {
        return byId.size();
    }
}
