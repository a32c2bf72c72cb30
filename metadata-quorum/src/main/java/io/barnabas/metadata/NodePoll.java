package io.barnabas.metadata;

import io.barnabas.metadata.rules.QuorumSurvey.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogInfoProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.TimeDuration;

/** Asks nodes how far their metadata logs go, over connections of its own. It needs no running quorum. */
public final class NodePoll {

    private static final TimeDuration TIMEOUT = TimeDuration.valueOf(5, TimeUnit.SECONDS);

    /** A listener never forgets its leader, so only one that it has heard from lately counts. */
    private static final Duration LATELY = Duration.ofSeconds(2);

    private NodePoll() {}

    /**
     * Asks all nodes at the same time, and waits for their answers.
     *
     * @param addresses Raft addresses by node id
     * @param transport the parameters of the transport
     */
    public static Map<Integer, Answer> ask(Map<Integer, String> addresses, RaftProperties raft, Parameters transport)
            throws IOException {
        Map<Integer, Answer> answers = new TreeMap<>();
        poll(addresses, raft, transport).forEach((id, answer) -> {
            int node = RaftPeers.nodeId(id);
            answers.put(
                    node,
                    switch (answer) {
                        case VoterPolls.Answer.Silent silent -> new Answer.Silent(silent.reason(), silent.mayRun());
                        case VoterPolls.Answer.Empty _ -> new Answer.Empty();
                        case VoterPolls.Answer.Holds holds -> holds(node, holds.info());
                    });
        });
        return answers;
    }

    /**
     * Returns the Raft addresses of the voters and listeners of a node's quorum, by node id.
     *
     * @throws IOException when the node does not answer, or its quorum does not work
     */
    public static Map<Integer, String> members(int node, String address, RaftProperties raft, Parameters transport)
            throws IOException {
        VoterPolls.Answer answer = poll(Map.of(node, address), raft, transport).get(RaftPeers.peerId(node));
        if (answer instanceof VoterPolls.Answer.Silent(String reason, boolean _)) {
            throw new IOException(reason);
        }
        if (!(answer instanceof VoterPolls.Answer.Holds holds)
                || leader(node, holds.info().getRoleInfoProto()).isEmpty()) {
            throw new IOException("the metadata quorum of node " + node + " has no leader");
        }
        Members members = holds.members()
                .orElseThrow(() -> new IOException("the metadata quorum of node " + node + " is changing its members"));
        Map<Integer, String> addresses = new TreeMap<>();
        Stream.concat(members.voters().stream(), members.listeners().stream())
                .forEach(peer -> addresses.put(RaftPeers.nodeId(peer.getId()), peer.getAddress()));
        return addresses;
    }

    private static Map<RaftPeerId, VoterPolls.Answer> poll(
            Map<Integer, String> addresses, RaftProperties raft, Parameters transport) throws IOException {
        if (addresses.isEmpty()) {
            return Map.of();
        }
        List<RaftPeer> peers = addresses.entrySet().stream()
                .map(node -> RaftPeer.newBuilder()
                        .setId(RaftPeers.peerId(node.getKey()))
                        .setAddress(node.getValue())
                        .build())
                .toList();
        RaftProperties properties = new RaftProperties(raft);
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, TIMEOUT);
        try (RaftClient client = RaftClient.newBuilder()
                .setRaftGroup(RaftGroup.valueOf(RatisMetadataQuorum.GROUP_ID, peers))
                .setProperties(properties)
                .setParameters(transport)
                .build()) {
            return new VoterPolls(client, new AtomicLong()::incrementAndGet).ask(peers);
        }
    }

    private static Answer holds(int node, GroupInfoReply info) {
        LogInfoProto log = info.getLogInfoProto();
        TermIndexProto last = log.hasLastEntry() ? log.getLastEntry() : log.getLastSnapshot();
        return new Answer.Holds(last.getTerm(), last.getIndex(), leader(node, info.getRoleInfoProto()));
    }

    private static Optional<Integer> leader(int node, RoleInfoProto role) {
        if (role.hasLeaderInfo()) {
            return Optional.of(node);
        }
        ServerRpcProto leader = role.getFollowerInfo().getLeaderInfo();
        return leader.getId().getId().isEmpty() || leader.getLastRpcElapsedTimeMs() > LATELY.toMillis()
                ? Optional.empty()
                : Optional.of(Integer.valueOf(leader.getId().getId().toStringUtf8()));
    }
}
