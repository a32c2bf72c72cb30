package io.barnabas.net.raft;

import io.barnabas.metadata.LogReaders;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transport of one Raft server: its port, and its connections to the same server of other nodes. */
final class NettyServerRpc implements RaftServerRpc, LogReaders {

    private static final Logger LOG = LoggerFactory.getLogger(NettyServerRpc.class);

    private final RpcType type;
    private final RaftServer server;
    private final RaftTransport transport;
    private final EventLoops loops;
    private final Acceptor acceptor;
    private final LeadershipWatch leaderships;
    private final long electionTimeoutMs;
    private final FastElection elections;
    private final OutdatedVoters outdatedVoters;
    private final Map<RaftPeerId, Peer> peers = new ConcurrentHashMap<>();
    private final Followers followers = new Followers();
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();

    NettyServerRpc(RpcType type, RaftServer server, RaftTransport transport) {
        this.type = type;
        this.server = server;
        this.transport = transport;
        this.loops = transport.acquire();
        RequestReceiver receiver = new RequestReceiver(server, loops);
        this.acceptor = new Acceptor(
                transport,
                loops,
                (channel, hello) -> receiver.connection(channel, () -> followers.sendAtOnce(hello.from())));
        this.leaderships = new LeadershipWatch(server, loops.blocking());
        // The division may get longer timeouts later on.
        this.electionTimeoutMs =
                RaftServerConfigKeys.Rpc.timeoutMin(server.getProperties()).toLong(TimeUnit.MILLISECONDS);
        this.elections = new FastElection(server, loops.blocking(), this::requestVoteAsync);
        this.outdatedVoters = new OutdatedVoters(server, this::requestVoteAsync);
        transport.setOutdatedVoters(outdatedVoters::rejected);
        transport.setBacklogs(followers::backlogs);
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public void start() throws IOException {
        acceptor.bind();
        started.set(true);
        peers.values().forEach(peer -> peer.control().connect());
        refreshVotersLater();
    }

    private void refreshVotersLater() {
        Runnable refresh = () -> {
            outdatedVoters.refresh();
            refreshVotersLater();
        };
        try {
            if (!closed.get()) {
                loops.control()
                        .schedule(
                                () -> loops.blocking().execute(refresh),
                                OutdatedVoters.REFRESH_MS,
                                TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("this node is stopping");
        }
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return InetSocketAddress.createUnresolved(
                transport.config().host(), transport.config().port());
    }

    /** Adds peers, or changes the addresses of known ones. */
    @Override
    public void addRaftPeers(Collection<RaftPeer> added) {
        for (RaftPeer peer : added) {
            if (!peer.getId().toString().equals(transport.config().nodeId())) {
                peer(peer);
            }
        }
    }

    Followers followers() {
        return followers;
    }

    @Override
    public void keepLog(long upTo) {
        followers.keepLog(upTo);
    }

    @Override
    public void sendAtOnce(int nodeId) {
        followers.sendAtOnce(Integer.toString(nodeId));
    }

    Peer peer(RaftPeer peer) {
        String address = peer.getAddress();
        Peer known = peers.get(peer.getId());
        if (known == null) {
            known = peers.computeIfAbsent(
                    peer.getId(),
                    id -> new Peer(
                            id, String.valueOf(address), electionTimeoutMs, transport, loops, leaderships, fate(id)));
            if (started.get() && !closed.get()) {
                known.control().connect();
            }
        } else if (address != null && !address.isEmpty()) {
            known.readdress(address);
        }
        return known;
    }

    private Peer.Fate fate(RaftPeerId id) {
        return new Peer.Fate() {
            @Override
            public void died() {
                elections.died(id);
            }

            @Override
            public void away() {
                loops.blocking().execute(() -> forgetUnlessMember(id));
            }
        };
    }

    /** Closes the connections to a node that is no longer a member. Ratis adds the peer again when it rejoins. */
    private void forgetUnlessMember(RaftPeerId id) {
        Peer gone = mayBeMember(id) ? null : peers.remove(id);
        // The node may have rejoined between the check and the removal.
        if (gone == null || mayBeMember(id) && peers.putIfAbsent(id, gone) == null) {
            return;
        }
        LOG.info("node {} has left the metadata quorum; no longer connecting to it", id);
        gone.close();
        transport.peers().forget(id.toString());
    }

    /** Whether the node is in the Raft configuration or may return to it, or this server has none yet. */
    private boolean mayBeMember(RaftPeerId id) {
        if (transport.peers().isAwaited(id.toString())) {
            return true;
        }
        List<RaftGroup> groups = new ArrayList<>();
        try {
            server.getGroups().forEach(groups::add);
        } catch (IOException e) {
            return true;
        }
        return groups.isEmpty() || groups.stream().anyMatch(group -> group.getPeer(id) != null);
    }

    @Override
    public void handleException(RaftPeerId id, Exception e, boolean reconnect) {
        // Links reconnect by themselves.
    }

    private CompletableFuture<Frame> call(CallMethod method, RaftRpcRequestProto header, MessageLite request) {
        RaftPeerId target = RaftPeerId.valueOf(header.getReplyId());
        Peer peer = peers.get(target);
        return peer == null
                ? CompletableFuture.failedFuture(new IOException("the address of node " + target + " is not known"))
                : peer.control().call(method, request, transport.config().requestTimeout());
    }

    private static <T> T await(CompletableFuture<Frame> answer, Parser<T> parser) throws IOException {
        return Frame.parse(parser, await(answer).rest(), true);
    }

    private static <T> T await(CompletableFuture<T> answer) throws IOException {
        try {
            return answer.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the response");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return await(outdatedVoters.check(request, await(requestVoteAsync(request))));
    }

    private CompletableFuture<RequestVoteReplyProto> requestVoteAsync(RequestVoteRequestProto request) {
        return call(CallMethod.REQUEST_VOTE, request.getServerRequest(), request)
                .thenApply(frame -> parsed(RequestVoteReplyProto.parser(), frame));
    }

    private static <T> T parsed(Parser<T> parser, Frame frame) {
        try {
            return Frame.parse(parser, frame.rest(), true);
        } catch (GarbageException e) {
            throw new CompletionException(e);
        }
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return await(
                call(CallMethod.START_LEADER_ELECTION, request.getServerRequest(), request),
                StartLeaderElectionReplyProto.parser());
    }

    /** Not supported, since only appenders send entries. */
    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
        throw new UnsupportedOperationException("appendEntries");
    }

    /** Not supported, since only appenders send snapshots. */
    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
        throw new UnsupportedOperationException("installSnapshot");
    }

    @Override
    public RaftServerAsynchronousProtocol async() {
        return new RaftServerAsynchronousProtocol() {
            @Override
            public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request) {
                throw new UnsupportedOperationException("appendEntries");
            }

            @Override
            public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) {
                return call(CallMethod.READ_INDEX, request.getServerRequest(), request)
                        .thenApply(frame -> parsed(ReadIndexReplyProto.parser(), frame));
            }
        };
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            elections.close();
            outdatedVoters.close();
            acceptor.close();
            peers.values().forEach(Peer::close);
            transport.release();
        }
    }
}
