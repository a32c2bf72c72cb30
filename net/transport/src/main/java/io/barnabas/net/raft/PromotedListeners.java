package io.barnabas.net.raft;

import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;

/**
 * Prevents a deadlock when an entry makes a listener a voter. Ratis 3.3 then holds the division's lock while it waits for the
 * listener's election timer to end, and the timer may be waiting for that lock (docs/contribute/library-internals.md#known-problems).
 */
final class PromotedListeners {

    private static final Field ROLE = field("RaftServerImpl", "role");
    private static final Field TIMER = field("RoleInfo", "followerState");
    private static final Field STOPPED = field("FollowerState", "stopped");

    private PromotedListeners() {}

    /**
     * Completes the future by which Ratis waits for a listener's timer. The timer itself keeps running. The wait is not
     * needed, because a timer checks under the lock whether it was stopped before it starts an election.
     */
    static void beforeAppend(RaftServer.Division division) {
        if (!division.getInfo().isListener()) {
            return;
        }
        try {
            Object timer = ((AtomicReference<?>) TIMER.get(ROLE.get(division))).get();
            if (timer != null) {
                ((CompletableFuture<?>) STOPPED.get(timer)).complete(null);
            }
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read FollowerState.stopped of Ratis", e);
        }
    }

    /** Looks a field up when the class is loaded, so that any test with a follower fails on a Ratis without it. */
    private static Field field(String type, String name) {
        try {
            Field field = Class.forName("org.apache.ratis.server.impl." + type).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this release of Ratis has no " + type + "." + name, e);
        }
    }
}
