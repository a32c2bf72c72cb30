package io.barnabas.net.raft;

import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/**
 * Ends the bootstrap of a listener that has been added to the configuration. Ratis 3.3 does this only for voters. When a
 * later membership change fails, it stops the appenders of all members that are still bootstrapping, and such a listener
 * would receive no further entry from this leader (docs/contribute/library-internals.md#known-problems).
 */
final class AddedListeners {

    private static final Method CATCH_UP = catchUp();

    private AddedListeners() {}

    /**
     * Has an effect only under the server's lock, since Ratis asserts under that lock that a bootstrapping member stays
     * so. Ratis holds the lock when it notifies the appenders of a new configuration.
     */
    static void endBootstrap(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        if (leader.isFollowerBootstrapping(follower)
                && Thread.holdsLock(server)
                && server.getRaftConf().getPeer(follower.getId(), RaftPeerRole.LISTENER) != null) {
            try {
                CATCH_UP.invoke(follower);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("cannot call FollowerInfoImpl.catchUp of Ratis", e);
            }
        }
    }

    /** Looks the method up when the class is loaded, so that any test with a leader fails on a Ratis without it. */
    private static Method catchUp() {
        try {
            Method method = Class.forName("org.apache.ratis.server.impl.FollowerInfoImpl")
                    .getDeclaredMethod("catchUp");
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this release of Ratis has no FollowerInfoImpl.catchUp", e);
        }
    }
}
