package io.barnabas.net.broker.connection;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets responses leave in the order of their requests, although they may be ready in another order.
 *
 * @param <R> a response; null for a request that has none
 */
final class ResponseOrderer<R> {

    private final Deque<Slot<R>> pending = new ArrayDeque<>();

    /** The place of one request in the order. */
    static final class Slot<R> {
        private @Nullable R response;
        private boolean ready;

        private Slot() {}
    }

    /** Adds a request that has arrived. */
    Slot<R> arrived() {
        Slot<R> slot = new Slot<>();
        pending.addLast(slot);
        return slot;
    }

    /** Sets a request's response; returns the responses that may leave now, in order. */
    List<R> ready(Slot<R> slot, @Nullable R response) {
        if (slot.ready) {
            throw new IllegalStateException("a request is answered once");
        }
        slot.response = response;
        slot.ready = true;
        List<R> leaving = new ArrayList<>();
        while (!pending.isEmpty() && pending.getFirst().ready) {
            R next = pending.removeFirst().response;
            if (next != null) {
                leaving.add(next);
            }
        }
        return leaving;
    }

    /** Drops all requests; returns the responses that were ready and waited for earlier ones. */
    List<R> drop() {
        List<R> unsent = pending.stream()
                .map(slot -> slot.response)
                .filter(Objects::nonNull)
                .toList();
        pending.clear();
        return unsent;
    }

    /** Returns the number of requests that are not answered yet, or whose response waits for an earlier one. */
    int pending() {
        return pending.size();
    }
}
