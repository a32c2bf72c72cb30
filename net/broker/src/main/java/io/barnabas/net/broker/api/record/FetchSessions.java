package io.barnabas.net.broker.api.record;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The fetch sessions of a node, at most {@code max.incremental.fetch.session.cache.slots}. A new session replaces the least
 * recently used one, but only if that one was idle for a while: with more clients than slots, clients would otherwise take
 * the slots from each other all the time, and no session would be of use. Only the creation of a session takes a lock.
 */
final class FetchSessions {

    /** Kafka's {@code min.incremental.fetch.session.eviction.ms}. */
    static final long IDLE_MS = 120_000;

    private final int slots;
    private final Map<Integer, Slot> byId = new ConcurrentHashMap<>();
    /** No session can be evicted before this time. A client that got no session asks again with every fetch. */
    private volatile long evictableMs = Long.MIN_VALUE;

    private static final class Slot {
        private final FetchSession session;
        private volatile long usedMs;

        Slot(FetchSession session, long usedMs) {
            this.session = session;
            this.usedMs = usedMs;
        }
    }

    FetchSessions(int slots) {
        this.slots = slots;
    }

    /**
     * Creates a session; returns none when every slot is in use.
     *
     * @param nowMs the present time of any clock that does not jump
     */
    Optional<FetchSession> create(boolean usesTopicIds, long nowMs) {
        if (slots == 0 || byId.size() >= slots && nowMs < evictableMs) {
            return Optional.empty();
        }
        synchronized (this) {
            if (byId.size() >= slots && !evict(nowMs)) {
                return Optional.empty();
            }
            int id;
            do {
                // Random ids, so that a client with a stale id does not meet another client's session.
                id = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
            } while (byId.containsKey(id));
            FetchSession session = new FetchSession(id, usesTopicIds);
            byId.put(id, new Slot(session, nowMs));
            return Optional.of(session);
        }
    }

    private boolean evict(long nowMs) {
        byId.values().stream()
                .min(Comparator.comparingLong(slot -> slot.usedMs))
                .ifPresent(eldest -> {
                    evictableMs = eldest.usedMs + IDLE_MS;
                    if (nowMs >= evictableMs) {
                        remove(eldest.session.id());
                    }
                });
        return byId.size() < slots;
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
            slot.session.close();
        }
    }

    int size() {
        return byId.size();
    }
}
