package io.barnabas.metadata;

import io.barnabas.metadata.rules.ReadQuorum;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.stream.Collectors;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.LogInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the voters for the answers of a {@link ReadQuorum}. Ratis' own read index will not do, since a leader repeats an index
 * that a majority once confirmed without asking again.
 */
final class ReadIndexPolls {

    private static final Logger LOG = LoggerFactory.getLogger(ReadIndexPolls.class);

    private final RaftServer server;
    private final RaftClient client;
    private final LocalDivision local;
    private final LeaderRequests requests;
    private final Executor threads;

    ReadIndexPolls(
            RaftServer server, RaftClient client, LocalDivision local, LeaderRequests requests, Executor threads) {
        this.server = server;
        this.client = client;
        this.local = local;
        this.requests = requests;
        this.threads = threads;
    }

    /** Returns an index that covers all that was committed before the call; empty during an election, or without a majority. */
    OptionalLong ask() throws InterruptedException, ExecutionException {
        Collection<RaftPeer> voters;
        try {
            voters = local.get().getRaftConf().getCurrentPeers();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
        client.getClientRpc().addRaftPeers(voters);
        CompletionService<Optional<GroupInfoReply>> answers = new ExecutorCompletionService<>(threads);
        for (RaftPeer voter : voters) {
            var _ = answers.submit(() -> ask(voter.getId()));
        }
        ReadQuorum quorum = new ReadQuorum();
        for (int left = voters.size(); left > 0 && quorum.index().isEmpty(); left--) {
            answers.take().get().ifPresent(info -> add(info, quorum));
        }
        return quorum.index();
    }

    private Optional<GroupInfoReply> ask(RaftPeerId id) {
        GroupInfoRequest request =
                new GroupInfoRequest(client.getId(), id, RatisMetadataQuorum.GROUP_ID, requests.nextCallId());
        try {
            return Optional.of(
                    id.equals(server.getId())
                            ? server.getGroupInfo(request)
                            : (GroupInfoReply) client.getClientRpc().sendRequest(request));
        } catch (IOException | RuntimeException e) {
            LOG.debug("node {} does not say how far the metadata log is committed", id, e);
            return Optional.empty();
        }
    }

    private static void add(GroupInfoReply info, ReadQuorum quorum) {
        int nodeId = RaftPeers.nodeId(info.getServerId());
        RoleInfoProto role = info.getRoleInfoProto();
        LogInfoProto log = info.getLogInfoProto();
        RaftPeerProto followed = role.getFollowerInfo().getLeaderInfo().getId();
        if (role.hasLeaderInfo() && log.hasCommitted()) {
            info.getConf()
                    .filter(conf -> conf.getOldPeersCount() == 0)
                    .ifPresent(conf -> quorum.addLeader(new ReadQuorum.Leader(
                            nodeId,
                            role.getLeaderInfo().getTerm(),
                            log.getCommitted().getTerm(),
                            log.getCommitted().getIndex(),
                            conf.getPeersList().stream()
                                    .map(ReadIndexPolls::nodeId)
                                    .collect(Collectors.toSet()))));
        } else if (!followed.getId().isEmpty() && log.hasLastEntry()) {
            quorum.addFollower(nodeId, nodeId(followed), log.getLastEntry().getTerm());
        }
    }

    private static int nodeId(RaftPeerProto peer) {
        return RaftPeers.nodeId(RaftPeerId.valueOf(peer.getId()));
    }
}
