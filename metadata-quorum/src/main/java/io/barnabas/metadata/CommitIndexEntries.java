package io.barnabas.metadata;

import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Appends the leader's commit index to the Raft log after the metadata image has changed.
 *
 * <p>A node that restarts applies its log up to the last such entry without waiting for a leader. So it opens its logs
 * with the settings that it had, and as a candidate it knows that entries were committed, and ignores the votes of members
 * with an empty log. Ratis can append this entry itself, but does so after every commit, which doubles the syncs for offsets
 * and transactions. Their records do not need it: a node reads them only after it has registered again.
 */
final class CommitIndexEntries {

    /** The commit index in the last entry that this node appended. */
    private volatile long recorded = RaftLog.INVALID_LOG_INDEX;

    /**
     * Appends the commit index, if this node leads and has not yet appended one that covers the image. Must not be called
     * by the thread that applies entries: Ratis may hold the division's monitor while it waits for that thread to end.
     */
    void cover(RaftServer.Division division, long imageIndex) {
        // Ratis holds this monitor whenever it appends as the leader, and whenever it changes its role.
        synchronized (division) {
            DivisionInfo info = division.getInfo();
            if (imageIndex > recorded && info.isLeader() && info.isAlive()) {
                long committed = division.getRaftLog().getLastCommittedIndex();
                division.getRaftLog().appendMetadata(info.getCurrentTerm(), committed);
                recorded = committed;
            }
        }
    }
}
