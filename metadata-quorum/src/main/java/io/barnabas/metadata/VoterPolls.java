package io.barnabas.metadata;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.LogInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.GroupListReply;
import org.apache.ratis.protocol.GroupListRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.ProtoUtils;

/** Asks other nodes whether they hold a part of the metadata log. */
final class VoterPolls {

    private static final Executor THREADS =
            task -> Thread.ofVirtual().name("metadata-poll").start(task);

    private final RaftClient client;
    private final LongSupplier callIds;

    VoterPolls(RaftClient client, LeaderRequests requests) {
        this(client, requests::nextCallId);
    }

    VoterPolls(RaftClient client, LongSupplier callIds) {
        this.client = client;
        this.callIds = callIds;
    }

    /** The answer of one node. */
    sealed interface Answer {

        /** No answer: the node does not run, cannot be reached, or refuses this node. */
        record Silent(String reason, boolean mayRun) implements Answer {}

        /**
         * The node runs and holds no entry.
         *
         * @param isFounding whether it has begun to vote in a new cluster
         */
        record Empty(boolean isFounding) implements Answer {}

        /** The node holds a part of the log. */
        record Holds(GroupInfoReply info) implements Answer {

            /** The term in which the node is the leader; empty when it is not. */
            Optional<Long> leads() {
                return info.getRoleInfoProto().hasLeaderInfo()
                        ? Optional.of(info.getRoleInfoProto().getLeaderInfo().getTerm())
                        : Optional.empty();
            }

            /** The members as the node knows them; empty during a joint configuration. */
            Optional<Members> members() {
                return info.getConf()
                        .filter(conf -> conf.getOldPeersCount() == 0)
                        .map(conf -> new Members(
                                ProtoUtils.toRaftPeers(conf.getPeersList()),
                                ProtoUtils.toRaftPeers(conf.getListenersList())));
            }
        }
    }

    /** Asks all nodes at the same time. */
    Map<RaftPeerId, Answer> ask(Collection<RaftPeer> peers) {
        client.getClientRpc().addRaftPeers(peers);
        Map<RaftPeerId, CompletableFuture<Answer>> asked = peers.stream()
                .map(RaftPeer::getId)
                .collect(Collectors.toMap(
                        Function.identity(), id -> CompletableFuture.supplyAsync(() -> ask(id), THREADS)));
        return asked.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().join()));
    }

    /** Asks one node. */
    Answer ask(RaftPeerId id) {
        try {
            GroupListReply list = (GroupListReply) client.getClientRpc()
                    .sendRequest(new GroupListRequest(
                            client.getId(), id, RatisMetadataQuorum.GROUP_ID, callIds.getAsLong()));
            if (!list.getGroupIds().contains(RatisMetadataQuorum.GROUP_ID)) {
                return new Answer.Empty(false);
            }
            GroupInfoReply info = (GroupInfoReply) client.getClientRpc()
                    .sendRequest(new GroupInfoRequest(
                            client.getId(), id, RatisMetadataQuorum.GROUP_ID, callIds.getAsLong()));
            LogInfoProto log = info.getLogInfoProto();
            return log.hasLastEntry() || log.hasLastSnapshot()
                    ? new Answer.Holds(info)
                    : new Answer.Empty(info.getRoleInfoProto().getRole() != RaftPeerRole.LISTENER);
        } catch (IOException | RuntimeException e) {
            // Reconnects at once after a broken connection, not after the transport's own growing pauses.
            client.getClientRpc().handleException(id, e, true);
            return new Answer.Silent(String.valueOf(e.getMessage()), !(e instanceof NodeAbsentException));
        }
    }
}
