package io.barnabas.net.raft;

import io.barnabas.net.tls.OpenConnections;
import io.barnabas.tasks.Callbacks;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/**
 * A connection of one kind to one node, reopened whenever it breaks ({@link LinkOpener}). All its state belongs to one event
 * loop.
 *
 * <p>When either end gets a new certificate, a new connection takes over, and the old one is closed after its last answer. So the
 * old CA can later be removed without failing a call.
 */
final class PeerLink {

    private final EventLoop loop;
    private final String peer;
    private final ChannelKind kind;
    private final Events events;
    private final LinkOpener opener;
    /** The open connection, and those that it has replaced and that still wait for answers. */
    private final Set<Channel> connections = new HashSet<>();

    /** The calls on the open connection, or those that wait for one. */
    private PendingCalls calls = new PendingCalls();
    /** Whether the open connection was made with a certificate that has been replaced. */
    private boolean isOutdated;

    private volatile @Nullable Channel open;
    /** When the first frame was sent after the node was last heard; 0 when none was. */
    private volatile long unansweredNs;

    private boolean flushing;
    private int lane = Hello.NO_LANE;
    private boolean isForProbes;

    /** Handles the events of a link, on its event loop. */
    interface Events {

        /** The link is open, and can be written to. */
        void opened();

        /** The link broke after it was open. */
        void lost();

        /** The link broke after it was open, and the node's machine refuses new connections: the process has ended. */
        void died();

        /** The link could not be opened for a long time; called again and again while that lasts. */
        void unreachable();

        /** A frame arrived that is not the answer to a call. */
        void received(Frame frame) throws GarbageException;

        /** Written frames have left, so that there is room again. */
        void writable();
    }

    /** @param address host:port */
    PeerLink(
            RaftTransport transport,
            EventLoops loops,
            EventLoop loop,
            String peer,
            String address,
            ChannelKind kind,
            Events events) {
        this.loop = loop;
        this.peer = peer;
        this.kind = kind;
        this.events = events;
        this.opener = new LinkOpener(this, transport, loops, peer, address, kind, events);
    }

    /** Makes this the link of a lane; before it is connected. */
    PeerLink ofLane(int index) {
        lane = index;
        return this;
    }

    int lane() {
        return lane;
    }

    /** Makes this the link of a {@link ProbeLink}; before it is connected. */
    PeerLink forProbes() {
        isForProbes = true;
        return this;
    }

    /** Returns the fields of the link's hello, given those that all connections have. */
    Map<Byte, String> helloFields(Map<Byte, String> common) {
        Map<Byte, String> fields = new HashMap<>(common);
        if (isForProbes) {
            fields.put(Hello.PROBES, "");
        }
        return fields;
    }

    EventLoop loop() {
        return loop;
    }

    boolean isOpen() {
        return open != null;
    }

    boolean needsConnection() {
        return open == null || isOutdated;
    }

    /** Whether the link is open, and its write buffer has room. */
    boolean isWritable() {
        Channel channel = open;
        return channel != null && channel.isWritable();
    }

    /** Connects, unless the link is open or being opened. */
    void connect() {
        execute(opener::openInTurn);
    }

    /** Takes another address for the node. A connection to an address that the {@link PeerPolicy} still has stays open. */
    void readdress(String newAddress) {
        execute(() -> {
            if (opener.readdress(newAddress)) {
                dropConnection();
                opener.open();
            }
        });
    }

    /** Writes a frame and releases it; drops it when the link is not open. */
    void write(ByteBuf frame) {
        Channel channel = open;
        if (channel == null) {
            frame.release();
            return;
        }
        if (unansweredNs == 0) {
            unansweredNs = System.nanoTime();
        }
        channel.write(frame, channel.voidPromise());
    }

    ByteBufAllocator alloc() {
        Channel channel = open;
        return channel == null ? ByteBufAllocator.DEFAULT : channel.alloc();
    }

    /** Flushes what was written, with what other threads write meanwhile in one system call. */
    void flushSoon() {
        execute(() -> {
            if (!flushing) {
                flushing = true;
                loop.execute(this::flush);
            }
        });
    }

    /** Flushes what was written; on the link's event loop. */
    void flush() {
        flushing = false;
        Channel channel = open;
        if (channel != null) {
            channel.flush();
        }
    }

    /** Sends a call and returns its answer, connecting first if need be. Fails with an IOException. */
    CompletableFuture<Frame> call(CallMethod method, MessageLite request, Duration timeout) {
        return call(method.name(), (alloc, id) -> Frames.call(alloc, id, method, request), timeout);
    }

    /** @param name the name of the call, for messages */
    CompletableFuture<Frame> call(String name, PendingCalls.Question question, Duration timeout) {
        CompletableFuture<Frame> answer = new CompletableFuture<>();
        boolean taken = execute(() -> {
            if (opener.isClosed()) {
                answer.completeExceptionally(new IOException("this node is stopping"));
                return;
            }
            PendingCalls pending = calls;
            long id = pending.add(answer, question);
            ScheduledFuture<?> timer = loop.schedule(
                    () -> pending.fail(
                            id,
                            new TimeoutIOException("node " + peer + " did not respond to " + name + " within "
                                    + timeout.toMillis() + " ms")),
                    timeout.toNanos(),
                    TimeUnit.NANOSECONDS);
            Callbacks.whenComplete(answer, (done, error) -> timer.cancel(false));
            Channel channel = open;
            if (channel != null) {
                calls.send(id, channel, this::write);
            } else if (opener.hasJustFailed()) {
                calls.fail(id, opener.failure());
            } else {
                opener.open();
            }
        });
        if (!taken) {
            answer.completeExceptionally(new IOException("this node is stopping"));
        }
        return answer;
    }

    /** Reopens the connection when nothing was heard for this long though an answer was due. */
    void closeIfSilent(Duration limit) {
        long since = unansweredNs;
        if (since != 0 && open != null && System.nanoTime() - since > limit.toNanos()) {
            execute(() -> {
                opener.report("node " + peer + " has not responded for " + limit.toMillis() + " ms (" + kind + ")");
                dropConnection();
            });
        }
    }

    /** Reopens the connection; a network may have dropped the old one silently. */
    void reopen() {
        execute(this::dropConnection);
    }

    void close() {
        execute(() -> {
            opener.close();
            dropConnection();
            calls.failAll(new IOException("this node is stopping"));
        });
    }

    private boolean execute(Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
            return true;
        }
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private void dropConnection() {
        List.copyOf(connections).forEach(Channel::close);
    }

    /** Takes over a connection whose hello was accepted. */
    void opened(ChannelHandlerContext greeting) {
        Channel channel = greeting.channel();
        Channel former = open;
        if (former != null) {
            former.flush();
            PendingCalls unanswered = calls;
            calls = new PendingCalls();
            open = null;
            events.lost();
            unanswered.whenDone(former::close);
        }
        channel.pipeline().replace(greeting.handler(), null, new Conversation(calls));
        connections.add(channel);
        isOutdated = false;
        unansweredNs = 0;
        open = channel;
        calls.sendAll(channel, this::write);
        channel.flush();
        events.opened();
        OpenConnections.whenOutdated(channel, () -> replace(channel));
    }

    private void replace(Channel outdated) {
        if (outdated.equals(open)) {
            isOutdated = true;
            opener.open();
        }
    }

    /** Fails the waiting calls, since the link could not be opened. */
    void failed(ConnectException reason) {
        if (open == null) {
            calls.failAll(reason);
        }
    }

    /** Handles a connection. Once it has been replaced, only the answers to its calls count. */
    private final class Conversation extends ChannelInboundHandlerAdapter {

        private final PendingCalls sent;

        Conversation(PendingCalls sent) {
            this.sent = sent;
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object msg) throws GarbageException {
            // Answers are short, and there are never more of them than this node has asked for.
            Optional<Frame> known = Frame.ofNeighbour(ctx.channel(), msg);
            if (known.isEmpty()) {
                return;
            }
            Frame frame = known.get();
            frame.handled();
            unansweredNs = 0;
            if (!sent.answered(frame, () -> replace(ctx.channel()))
                    && ctx.channel().equals(open)) {
                events.received(frame);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            connections.remove(ctx.channel());
            IOException broke = new IOException("the connection to node " + peer + " broke");
            if (!ctx.channel().equals(open)) {
                sent.failAll(broke);
                return;
            }
            open = null;
            unansweredNs = 0;
            sent.failAll(broke);
            events.lost();
            opener.open();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext ctx) {
            if (ctx.channel().isWritable()) {
                events.writable();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            opener.report(cause);
            ctx.close();
        }
    }
}
