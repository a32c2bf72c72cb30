package io.barnabas.metadata;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/** Reads the status of the quorum from this node's Raft division. */
final class DivisionStatus {

    private static final long SILENT_AFTER_MS = 5_000;

    private DivisionStatus() {}

    static QuorumStatus of(RaftServer.Division division) {
        DivisionInfo info = division.getInfo();
        if (!info.isAlive()) {
            return QuorumStatus.UNKNOWN;
        }
        RaftPeerId leader = info.getLeaderId();
        // The end of the log needs a lock, which a thread may hold while it waits for the disk.
        long own = division.getRaftLog().getFlushIndex();
        return new QuorumStatus(
                leader == null ? -1 : RaftPeers.nodeId(leader),
                info.getCurrentTerm(),
                division.getRaftLog().getLastCommittedIndex(),
                members(division, RaftPeerRole.FOLLOWER, own),
                members(division, RaftPeerRole.LISTENER, own));
    }

    static boolean isLeaderSilent(RaftServer.Division division) {
        RoleInfoProto role = division.getInfo().getRoleInfoProto();
        long silentMs = role.hasCandidateInfo()
                ? role.getRoleElapsedTimeMs()
                : role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs();
        return silentMs > Math.max(SILENT_AFTER_MS, 2L * division.properties().maxRpcTimeoutMs());
    }

    /** Whether this node leads, or a leader has sent it something within an election timeout. */
    static boolean hearsLeader(RaftServer.Division division) {
        DivisionInfo info = division.getInfo();
        return info.getLeaderId() != null
                && info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
                        <= division.properties().maxRpcTimeoutMs();
    }

    /** On the leader, returns the last entry of each node to which it sends the log, also of those that it is adding. */
    static Map<Integer, Long> matchIndices(RaftServer.Division division) {
        Map<Integer, Long> indices = new HashMap<>();
        followers(division).forEach((node, follower) -> indices.put(node, follower.logEndIndex()));
        indices.put(RaftPeers.nodeId(division.getId()), Long.MAX_VALUE);
        return indices;
    }

    private static Map<Integer, QuorumStatus.Member> followers(RaftServer.Division division) {
        long now = System.currentTimeMillis();
        List<ServerRpcProto> followers =
                division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        long[] matched = division.getInfo().getFollowerMatchIndices();
        Map<Integer, QuorumStatus.Member> members = new HashMap<>();
        for (int i = 0; matched != null && i < Math.min(matched.length, followers.size()); i++) {
            ServerRpcProto follower = followers.get(i);
            int node = RaftPeers.nodeId(RaftPeerId.valueOf(follower.getId().getId()));
            members.put(node, new QuorumStatus.Member(node, matched[i], now - follower.getLastRpcElapsedTimeMs()));
        }
        return members;
    }

    /** Returns the members that have a role; {@code own} is the last index on this node's disk. */
    static List<QuorumStatus.Member> members(RaftServer.Division division, RaftPeerRole role, long own) {
        Map<Integer, QuorumStatus.Member> followers = followers(division);
        List<QuorumStatus.Member> members = new ArrayList<>();
        for (RaftPeer peer : settled(division.getRaftConf(), role)) {
            int node = RaftPeers.nodeId(peer.getId());
            members.add(
                    peer.getId().equals(division.getId())
                            ? new QuorumStatus.Member(node, own, System.currentTimeMillis())
                            : followers.getOrDefault(node, new QuorumStatus.Member(node, -1, -1)));
        }
        return members;
    }

    /**
     * Returns the peers of a role in the last settled configuration: during a change of members, no caller may count on
     * peers that are about to get the role.
     */
    private static Collection<RaftPeer> settled(RaftConfiguration configuration, RaftPeerRole role) {
        return configuration.getPreviousPeers().isEmpty()
                ? configuration.getCurrentPeers(role)
                : configuration.getPreviousPeers(role);
    }
}
