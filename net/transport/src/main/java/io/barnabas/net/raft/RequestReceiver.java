package io.barnabas.net.raft;

import io.barnabas.net.RefusalLog;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.raft.Frames.AppendAnswer;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.InternalErrors;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Passes the requests of other nodes to Ratis, and sends the answers. */
final class RequestReceiver {

    private static final Logger LOG = LoggerFactory.getLogger(RequestReceiver.class);
    private static final RefusalLog REFUSALS = new RefusalLog(LOG, Level.WARN);

    private static final long FLUSH_POLL_MS = 5;

    private final RaftServer server;
    private final EventLoops loops;
    private final CallReceiver calls;
    private final GroupInbox inbox;
    private final SnapshotReceiver snapshots = new SnapshotReceiver();
    private final UnappliedEntries unapplied = new UnappliedEntries();
    private final LostCommits lostCommits = new LostCommits();

    RequestReceiver(RaftServer server, EventLoops loops) {
        this.server = server;
        this.loops = loops;
        this.inbox = new GroupInbox(server, loops.blocking(), System::nanoTime);
        this.calls = new CallReceiver(server, loops.blocking(), inbox, snapshots);
    }

    /**
     * Returns the last handler of a new connection's pipeline.
     *
     * @param polled runs when the other node asks how far the log is committed, since it is about to wait for those entries
     */
    ChannelHandler connection(Channel channel, Runnable polled) {
        return new Connection(channel, polled);
    }

    private final class Connection extends ChannelInboundHandlerAdapter {

        private final ReplyQueue replies;
        private final Runnable polled;

        Connection(Channel channel, Runnable polled) {
            this.polled = polled;
            this.replies = new ReplyQueue(channel);
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object msg) throws GarbageException {
            Optional<Frame> known = Frame.ofNeighbour(ctx.channel(), msg);
            if (known.isEmpty()) {
                return;
            }
            Frame frame = known.get();
            try {
                switch (frame.type()) {
                    case APPEND -> append(frame, replies);
                    case HEARTBEATS -> heartbeats(frame, ctx.channel(), replies);
                    case CALL -> calls.call(frame, ctx.channel(), polled);
                    case HELLO, WELCOME, REFUSED, APPEND_REPLIES, ANSWER, FAILURE, REPLICAS, QUESTION, PROBE ->
                        throw new GarbageException(frame.type() + " is not a request");
                }
            } catch (GarbageException | RuntimeException e) {
                frame.handled();
                throw e;
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            close(ctx.channel(), cause);
        }
    }

    /** Closes a connection after an error, and logs that without letting any client fill the log. */
    static void close(Channel channel, Throwable cause) {
        String message = "the Raft connection of " + channel.remoteAddress() + " is closed";
        if (GarbageException.arrived(cause)) {
            REFUSALS.refused(
                    "Raft requests that cannot be read", channel.remoteAddress(), message + ": " + cause.getMessage());
        } else if (!(cause instanceof IOException)
                && !InternalErrors.reportIfUnexpected("a connection from another node", cause)) {
            REFUSALS.failed("Raft requests fail with " + cause.getClass().getName(), message, cause);
        }
        channel.close();
    }

    private void append(Frame frame, ReplyQueue replies) throws GarbageException {
        long appender = frame.number8();
        AppendEntriesRequestProto request = Frame.parse(AppendEntriesRequestProto.parser(), frame.part(), true);
        inbox.add(group(request), new Append(appender, request, frame, replies));
    }

    /** An append request with entries. */
    private final class Append implements GroupInbox.Task {

        private final long appender;
        private final AppendEntriesRequestProto request;
        private final Frame frame;
        private final ReplyQueue replies;

        Append(long appender, AppendEntriesRequestProto request, Frame frame, ReplyQueue replies) {
            this.appender = appender;
            this.request = request;
            this.frame = frame;
            this.replies = replies;
        }

        @Override
        public boolean isQuick() {
            return followsSender(request) && !snapshots.mayHaveFiles();
        }

        @Override
        public void run(RaftServer.Division division) {
            if (repeatsUnflushedEntry(division.getRaftLog())) {
                failed(new IOException("these entries still wait for the disk"));
                return;
            }
            if (!unapplied.admit(
                    request.getEntriesList(),
                    division.getInfo().getLastAppliedIndex(),
                    division.getRaftLog().getLastCommittedIndex())) {
                failed(new IOException("earlier entries still wait to be applied"));
                return;
            }
            if (snapshots.mayHaveFiles() && followsSender(request)) {
                snapshots.discard(division);
            }
            PromotedListeners.beforeAppend(division);
            Callbacks.whenComplete(give((RaftServerAsynchronousProtocol) division, request), (reply, error) -> {
                frame.handled();
                if (reply == null) {
                    replies.add(answer(appender, request, null, error));
                } else {
                    answerOnceDurable(division, reply);
                    if (reply.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY) {
                        lostCommits.examine(division.getRaftLog(), request);
                    }
                }
            });
        }

        /** The leader repeats an unanswered request for as long as the disk hangs, and each repeat would hold memory. */
        private boolean repeatsUnflushedEntry(RaftLog log) {
            long flushed = log.getFlushIndex();
            return flushed < log.getNextIndex() - 1
                    && request.getEntriesList().stream()
                            .filter(entry -> entry.getIndex() > flushed)
                            .limit(1)
                            .anyMatch(entry -> log.contains(TermIndex.valueOf(entry)));
        }

        /**
         * Answers when the entries are on disk. For entries that were sent before, as by a leader that got no answer in
         * time, Ratis answers at once, though they may still be on their way to the disk.
         */
        private void answerOnceDurable(RaftServer.Division division, AppendEntriesReplyProto reply) {
            if (reply.getMatchIndex() <= division.getRaftLog().getFlushIndex()) {
                replies.add(new AppendAnswer.Reply(appender, reply));
            } else if (division.getInfo().getLifeCycleState().isRunning()) {
                try {
                    loops.control()
                            .schedule(() -> answerOnceDurable(division, reply), FLUSH_POLL_MS, TimeUnit.MILLISECONDS);
                } catch (RejectedExecutionException e) {
                    LOG.debug("this node is stopping");
                }
            }
        }

        @Override
        public void failed(Throwable error) {
            frame.handled();
            replies.add(answer(appender, request, null, error));
        }
    }

    private void heartbeats(Frame frame, Channel channel, ReplyQueue replies) {
        try {
            loops.heartbeats().execute(() -> {
                try {
                    while (frame.hasMore()) {
                        long appender = frame.number8();
                        AppendEntriesRequestProto request =
                                Frame.parse(AppendEntriesRequestProto.parser(), frame.part(), false);
                        heartbeat(appender, request, replies);
                    }
                } catch (RejectedExecutionException e) {
                    LOG.debug("heartbeats arrive while this node stops");
                } catch (GarbageException | RuntimeException e) {
                    close(channel, e);
                } finally {
                    frame.handled();
                }
            });
        } catch (RejectedExecutionException e) {
            frame.handled();
            LOG.debug("heartbeats arrive while this node stops");
        }
    }

    /** Handles a heartbeat. It waits in the inbox only while the group changes its leader or is being opened. */
    private void heartbeat(long appender, AppendEntriesRequestProto request, ReplyQueue replies) {
        if (followsSender(request)) {
            beat(appender, request, replies);
            return;
        }
        inbox.add(group(request), new GroupInbox.Task() {
            @Override
            public boolean isQuick() {
                return false;
            }

            @Override
            public void run(RaftServer.Division division) {
                beat(appender, request, replies);
            }

            @Override
            public void failed(Throwable error) {
                replies.add(answer(appender, request, null, error));
            }
        });
    }

    private void beat(long appender, AppendEntriesRequestProto request, ReplyQueue replies) {
        Callbacks.whenComplete(
                give(server, request), (reply, error) -> replies.add(answer(appender, request, reply, error)));
    }

    private boolean followsSender(AppendEntriesRequestProto request) {
        RaftPeerId sender = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        return inbox.follows(group(request), sender, request.getLeaderTerm());
    }

    private static RaftGroupId group(AppendEntriesRequestProto request) {
        return ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
    }

    private static CompletableFuture<AppendEntriesReplyProto> give(
            RaftServerAsynchronousProtocol target, AppendEntriesRequestProto request) {
        try {
            return target.appendEntriesAsync(request);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static AppendAnswer answer(
            long appender,
            AppendEntriesRequestProto request,
            @Nullable AppendEntriesReplyProto reply,
            @Nullable Throwable error) {
        if (reply != null) {
            return new AppendAnswer.Reply(appender, reply);
        }
        Throwable cause = Causes.of(Objects.requireNonNull(error));
        return new AppendAnswer.Failed(
                appender,
                request.getServerRequest().getCallId(),
                request.getEntriesCount() == 0,
                String.valueOf(cause));
    }
}
