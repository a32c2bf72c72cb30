package io.barnabas.net.raft;

import io.barnabas.metadata.QuickWrites;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Callbacks;
import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.GroupInfoRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupManagementRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LeaderElectionManagementRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.SetConfigurationRequestProto;
import org.apache.ratis.proto.RaftProtos.SnapshotManagementRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TransferLeadershipRequestProto;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of other nodes, each on a thread of its own, because Ratis waits for disks and for a group that is being
 * opened. Only {@link QuickWrites} run on the thread that brings them.
 */
final class CallReceiver {

    private final RaftServer server;
    private final Executor threads;
    private final GroupInbox inbox;
    private final SnapshotReceiver snapshots;

    /** The division that took the last request as the leader. */
    private volatile RaftServer.@Nullable Division leading;

    CallReceiver(RaftServer server, Executor threads, GroupInbox inbox, SnapshotReceiver snapshots) {
        this.server = server;
        this.threads = threads;
        this.inbox = inbox;
        this.snapshots = snapshots;
    }

    /** The request to Ratis that a call stands for. */
    @FunctionalInterface
    private interface Action {
        CompletableFuture<? extends MessageLite> run() throws IOException;
    }

    /** @param polled runs after the answer to a question about the log has been made */
    void call(Frame frame, Channel channel, Runnable polled) throws GarbageException {
        long id = frame.number8();
        byte code = frame.number1();
        Optional<CallMethod> known = CallMethod.of(code);
        if (known.isEmpty()) {
            frame.handled();
            PassedOver.tell(channel, "calls of kind " + code);
            fail(
                    channel,
                    id,
                    new UnsupportedOperationException("this node's release does not support the call " + code));
            return;
        }
        CallMethod method = known.get();
        ByteBuffer body = frame.rest();
        if (method == CallMethod.INSTALL_SNAPSHOT) {
            installSnapshot(id, Frame.parse(InstallSnapshotRequestProto.parser(), body, true), channel, frame);
            return;
        }
        Action action;
        Executor executor = threads;
        if (method == CallMethod.CLIENT_REQUEST) {
            RaftClientRequest request =
                    ClientProtoUtils.toRaftClientRequest(parse(RaftClientRequestProto.parser(), body));
            action = () -> submit(request);
            if (isQuick(request)) {
                executor = Runnable::run;
            }
        } else {
            action = action(method, body);
        }
        try {
            executor.execute(() -> {
                try {
                    Callbacks.whenComplete(action.run(), (reply, error) -> {
                        frame.handled();
                        if (error == null) {
                            if (method == CallMethod.GROUP_INFO) {
                                polled.run();
                            }
                            answer(channel, id, reply);
                        } else {
                            fail(channel, id, error);
                        }
                    });
                } catch (IOException | RuntimeException e) {
                    frame.handled();
                    fail(channel, id, e);
                }
            });
        } catch (RejectedExecutionException e) {
            frame.handled();
            fail(channel, id, e);
        }
    }

    private boolean isQuick(RaftClientRequest request) {
        // The server would wait for a group that is being opened.
        RaftServer.Division leader = leading;
        return leader != null
                && leader.getMemberId().getGroupId().equals(request.getRaftGroupId())
                && QuickWrites.isQuick(leader, request);
    }

    private CompletableFuture<? extends MessageLite> submit(RaftClientRequest request) throws IOException {
        // The division itself, not the server: that would hop through an executor and wait there.
        RaftServer.Division division = server.getDivision(request.getRaftGroupId());
        leading = division.getInfo().isLeader() ? division : null;
        return ((RaftClientAsynchronousProtocol) division)
                .submitClientRequestAsync(request)
                .thenApply(ClientProtoUtils::toRaftClientReplyProto);
    }

    /**
     * Passes a chunk of a snapshot to the group's inbox, since chunks have an order, among themselves and with the entries
     * after them.
     */
    private void installSnapshot(long id, InstallSnapshotRequestProto request, Channel channel, Frame frame) {
        RaftGroupId groupId =
                ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
        inbox.add(groupId, new GroupInbox.Task() {
            @Override
            public boolean isQuick() {
                return false;
            }

            @Override
            public void run(RaftServer.Division division) {
                try {
                    answer(channel, id, snapshots.install(division, request));
                    frame.handled();
                } catch (IOException e) {
                    failed(e);
                }
            }

            @Override
            public void failed(Throwable error) {
                frame.handled();
                fail(channel, id, error);
            }
        });
    }

    private Action action(CallMethod method, ByteBuffer body) throws GarbageException {
        return switch (method) {
            case REQUEST_VOTE -> {
                RequestVoteRequestProto request = parse(RequestVoteRequestProto.parser(), body);
                yield () -> CompletableFuture.completedFuture(server.requestVote(request));
            }
            case START_LEADER_ELECTION -> {
                StartLeaderElectionRequestProto request = parse(StartLeaderElectionRequestProto.parser(), body);
                yield () -> CompletableFuture.completedFuture(server.startLeaderElection(request));
            }
            case READ_INDEX -> {
                ReadIndexRequestProto request = parse(ReadIndexRequestProto.parser(), body);
                yield () -> server.readIndexAsync(request);
            }
            case SET_CONFIGURATION -> {
                var request =
                        ClientProtoUtils.toSetConfigurationRequest(parse(SetConfigurationRequestProto.parser(), body));
                yield () -> server.setConfigurationAsync(request).thenApply(ClientProtoUtils::toRaftClientReplyProto);
            }
            case TRANSFER_LEADERSHIP -> {
                var request = ClientProtoUtils.toTransferLeadershipRequest(
                        parse(TransferLeadershipRequestProto.parser(), body));
                yield () -> server.transferLeadershipAsync(request).thenApply(ClientProtoUtils::toRaftClientReplyProto);
            }
            case GROUP_MANAGEMENT -> {
                var request =
                        ClientProtoUtils.toGroupManagementRequest(parse(GroupManagementRequestProto.parser(), body));
                yield () -> server.groupManagementAsync(request).thenApply(ClientProtoUtils::toRaftClientReplyProto);
            }
            case GROUP_LIST -> {
                var request = ClientProtoUtils.toGroupListRequest(parse(GroupListRequestProto.parser(), body));
                yield () -> server.getGroupListAsync(request).thenApply(ClientProtoUtils::toGroupListReplyProto);
            }
            case GROUP_INFO -> {
                var request = ClientProtoUtils.toGroupInfoRequest(parse(GroupInfoRequestProto.parser(), body));
                yield () -> server.getGroupInfoAsync(request).thenApply(ClientProtoUtils::toGroupInfoReplyProto);
            }
            case SNAPSHOT_MANAGEMENT -> {
                var request = ClientProtoUtils.toSnapshotManagementRequest(
                        parse(SnapshotManagementRequestProto.parser(), body));
                yield () -> server.snapshotManagementAsync(request).thenApply(ClientProtoUtils::toRaftClientReplyProto);
            }
            case LEADER_ELECTION_MANAGEMENT -> {
                var request = ClientProtoUtils.toLeaderElectionManagementRequest(
                        parse(LeaderElectionManagementRequestProto.parser(), body));
                yield () -> server.leaderElectionManagementAsync(request)
                        .thenApply(ClientProtoUtils::toRaftClientReplyProto);
            }
            case CLIENT_REQUEST, INSTALL_SNAPSHOT ->
                throw new IllegalArgumentException(method + " has its own handling");
        };
    }

    private static <T> T parse(Parser<T> parser, ByteBuffer body) throws GarbageException {
        return Frame.parse(parser, body, true);
    }

    private static void answer(Channel channel, long id, MessageLite reply) {
        channel.writeAndFlush(Frames.answer(channel.alloc(), id, reply), channel.voidPromise());
    }

    private static void fail(Channel channel, long id, Throwable error) {
        Throwable cause = Causes.of(error);
        channel.writeAndFlush(Frames.failure(channel.alloc(), id, cause), channel.voidPromise());
    }
}
