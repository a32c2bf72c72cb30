package io.barnabas.metadata;

import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientInvocationId;
import org.apache.ratis.server.RetryCache;
import org.apache.ratis.thirdparty.com.google.common.cache.Cache;

/**
 * Numbers this node's proposals, and bounds the retry cache by those numbers. Ratis keeps the result of each entry for a time,
 * which is any number of them on a node that catches up. Here each node keeps the results of the last {@link #KEPT} proposals of
 * every other, and no node repeats a proposal whose result may be gone.
 */
final class RetryWindow {

    static final int KEPT = 8_192;

    /** Half of the window is left for the proposals that overtake a repeat on its way. */
    static final int REPEATABLE = KEPT / 2;

    /** The proposals of a node that may be under way at once, so that a burst does not push its own beginning out. */
    static final int CONCURRENT = REPEATABLE / 4;

    private final AtomicLong lastId = new AtomicLong();

    long nextId() {
        return lastId.incrementAndGet();
    }

    boolean mayRepeat(long callId) {
        return lastId.get() - UnawaitedEntries.unmark(callId) < REPEATABLE;
    }

    /** Returns an action for each applied entry, which drops the result that the entry pushes out of the window. */
    static Consumer<LogEntryProto> trimming(RetryCache retryCache) {
        Cache<?, ?> results = resultsOf(retryCache);
        return entry -> {
            ClientInvocationId call = ClientInvocationId.valueOf(entry.getStateMachineLogEntry());
            long old = UnawaitedEntries.unmark(call.getLongId()) - KEPT;
            results.invalidate(ClientInvocationId.valueOf(call.getClientId(), old));
            results.invalidate(ClientInvocationId.valueOf(call.getClientId(), UnawaitedEntries.mark(old)));
        };
    }

    static Cache<?, ?> resultsOf(RetryCache retryCache) {
        try {
            Field field = retryCache.getClass().getDeclaredField("cache");
            field.setAccessible(true);
            return (Cache<?, ?>) field.get(retryCache);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read RetryCacheImpl.cache of Ratis", e);
        }
    }
}
