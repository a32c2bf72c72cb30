package io.barnabas.metadata;

import org.apache.ratis.server.RaftServer;

/** The followers to which a leader sends its log. The transport of a Raft server implements this. */
public interface LogReaders {

    /** Keeps the entries up to an index for the followers that still need them, since Ratis is about to purge them. */
    default void keepLog(long upTo) {}

    /** Has a node get all entries so far, and the next one, without the delay of {@link UnawaitedEntries}. Never blocks. */
    default void sendAtOnce(int nodeId) {}

    /** Returns the readers of a server's log; none if its transport is another. */
    static LogReaders of(RaftServer server) {
        return server.getServerRpc() instanceof LogReaders readers ? readers : new LogReaders() {};
    }
}
