package io.barnabas.net.raft;

import io.barnabas.log.replication.ReplicaNetwork;
import io.barnabas.net.PeerRpc;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.InternalErrors;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects this node's replicas with those of other nodes. Each lane has two connections to each node, one for records and one
 * for other messages. Heartbeats, and the questions that nodes {@link #ask} each other, have a connection and a thread of their
 * own. The other node's messages come over its own connections, except for the answers to questions.
 */
public final class ReplicaLinks implements ReplicaNetwork, PeerRpc {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLinks.class);

    private final RaftTransport transport;
    private final EventLoops loops;
    private final Acceptor acceptor;
    private final List<LaneLinks> lanes;
    private final Map<Integer, Neighbour> neighbours = new ConcurrentHashMap<>();
    private volatile @Nullable Receiver receiver;
    private volatile Answerer answerer =
            (from, question) -> CompletableFuture.failedFuture(new IOException("the node is starting or stopping"));

    /** Creates links that {@link #start} opens. */
    public ReplicaLinks(RaftTransport transport) {
        this.transport = transport;
        this.loops = transport.acquire();
        List<EventLoop> data = loops.data();
        this.lanes = IntStream.range(0, data.size())
                .mapToObj(index -> new LaneLinks(index, data.get(index)))
                .toList();
        this.acceptor = new Acceptor(
                transport, loops, (channel, hello) -> new Arrivals(Integer.parseInt(hello.from()), hello.kind()));
    }

    @Override
    public void start(Receiver hears) throws IOException {
        receiver = hears;
        acceptor.bind();
        neighbours.values().forEach(Neighbour::connect);
    }

    @Override
    public void address(int node, String address) {
        neighbour(node, address);
    }

    private Neighbour neighbour(int node, String address) {
        Neighbour known = neighbours.get(node);
        if (known != null) {
            known.readdress(address);
            return known;
        }
        Neighbour added = new Neighbour(node, address);
        Neighbour first = neighbours.putIfAbsent(node, added);
        if (first == null && receiver != null) {
            added.connect();
        }
        return first == null ? added : first;
    }

    @Override
    public List<? extends Loop> loops() {
        return lanes;
    }

    /** The event loops of the lanes, which serve clients too. They run until the links are closed. */
    public List<EventLoop> eventLoops() {
        return loops.data();
    }

    @Override
    public void beat(int node, ByteBuffer heartbeat) {
        Neighbour neighbour = neighbours.get(node);
        if (neighbour != null && neighbour.control.isOpen()) {
            neighbour.control.write(Frames.replicas(neighbour.control.alloc(), List.of(heartbeat)));
            neighbour.control.flushSoon();
        }
    }

    @Override
    public CompletableFuture<ByteBuffer> ask(int node, String address, ByteBuffer question, Duration timeout) {
        if (isTooLarge(question)) {
            return CompletableFuture.failedFuture(tooLarge("question", question));
        }
        return neighbour(node, address)
                .control
                .call("a request", (alloc, id) -> Frames.question(alloc, id, question), timeout)
                .thenApply(answer -> {
                    try {
                        return answer.rest();
                    } catch (GarbageException e) {
                        throw new CompletionException(e);
                    }
                });
    }

    @Override
    public void answer(Answerer answers) {
        answerer = answers;
    }

    private void answer(int from, Frame frame, Channel channel) throws GarbageException {
        long id = frame.number8();
        Callbacks.whenComplete(answerOf(from, frame.rest()), (answer, error) -> {
            frame.handled();
            InternalErrors.reportIfUnexpected("a request from another node", error);
            Throwable failure = error == null && isTooLarge(answer) ? tooLarge("answer", answer) : error;
            channel.writeAndFlush(
                    failure == null
                            ? Frames.answer(channel.alloc(), id, answer)
                            : Frames.failure(channel.alloc(), id, failure),
                    channel.voidPromise());
        });
    }

    private CompletableFuture<ByteBuffer> answerOf(int from, ByteBuffer question) {
        try {
            return answerer.answer(from, question);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Whether a message is too large for a frame, which would end the connection that all replicas of both nodes share. */
    private boolean isTooLarge(ByteBuffer body) {
        return body.remaining() + Hello.MAX_BYTES > transport.config().maxFrameBytes();
    }

    private static IOException tooLarge(String what, ByteBuffer body) {
        return new IOException(
                "the " + what + " has " + body.remaining() + " bytes, which is too large to send between nodes");
    }

    @Override
    public void redial(int node) {
        Neighbour neighbour = neighbours.get(node);
        if (neighbour != null) {
            neighbour.all.forEach(PeerLink::reopen);
        }
    }

    @Override
    public void close() {
        acceptor.close();
        neighbours.values().forEach(Neighbour::close);
        transport.release();
    }

    private Receiver receiver() {
        Receiver hears = receiver;
        if (hears == null) {
            throw new IllegalStateException("not started");
        }
        return hears;
    }

    /** The connections of one lane to all nodes. */
    private final class LaneLinks implements Loop {

        private final int index;
        private final EventLoop loop;
        private final List<PeerLink> written = new ArrayList<>();

        LaneLinks(int index, EventLoop loop) {
            this.index = index;
            this.loop = loop;
        }

        @Override
        public void execute(Runnable task) {
            loop.execute(task);
        }

        @Override
        public boolean isCurrent() {
            return loop.inEventLoop();
        }

        @Override
        public void executeAfterReads(Runnable task) {
            // Netty runs the tasks that tasks add before it looks at its sockets again, but not the scheduled ones.
            loop.schedule(task, 0, TimeUnit.NANOSECONDS);
        }

        @Override
        public void tell(int node, List<ByteBuffer> frame) {
            Neighbour neighbour = neighbours.get(node);
            if (neighbour != null) {
                write(neighbour.messages.get(index), frame);
            }
        }

        @Override
        public void stream(int node, List<ByteBuffer> frame) {
            Neighbour neighbour = neighbours.get(node);
            if (neighbour != null) {
                write(neighbour.records.get(index), frame);
            }
        }

        private void write(PeerLink link, List<ByteBuffer> frame) {
            if (!link.isOpen()) {
                return;
            }
            try {
                link.write(Frames.replicas(link.alloc(), frame));
            } catch (OutOfMemoryError e) {
                // Replicas repeat their messages only on a new connection.
                LOG.warn("reconnecting to another node because a frame was not sent: {}", e.toString());
                loop.execute(link::reopen);
            }
            if (!written.contains(link)) {
                written.add(link);
            }
        }

        @Override
        public void flush() {
            written.forEach(PeerLink::flush);
            written.clear();
        }

        @Override
        public boolean isReady(int node) {
            Neighbour neighbour = neighbours.get(node);
            return neighbour != null && neighbour.records.get(index).isWritable();
        }

        @Override
        public boolean isJammed() {
            return neighbours.values().stream()
                    .map(neighbour -> neighbour.messages.get(index))
                    .anyMatch(link -> link.isOpen() && !link.isWritable());
        }
    }

    /** This node's connections to another. */
    private final class Neighbour {

        private final int node;
        private final List<PeerLink> all = new ArrayList<>();
        private final PeerLink control;
        /** By lane. */
        private final List<PeerLink> messages = new ArrayList<>();

        private final List<PeerLink> records = new ArrayList<>();
        private volatile String address;

        Neighbour(int node, String address) {
            this.node = node;
            this.address = address;
            this.control = link(loops.control(), ChannelKind.CONTROL, Hello.NO_LANE);
            for (LaneLinks lane : lanes) {
                messages.add(link(lane.loop, ChannelKind.CONTROL, lane.index));
                records.add(link(lane.loop, ChannelKind.DATA, lane.index));
            }
        }

        private PeerLink link(EventLoop loop, ChannelKind kind, int lane) {
            PeerLink link = new PeerLink(
                            transport, loops, loop, Integer.toString(node), address, kind, new Events(lane))
                    .ofLane(lane);
            all.add(link);
            return link;
        }

        void connect() {
            all.forEach(PeerLink::connect);
        }

        void readdress(String next) {
            if (!next.equals(address)) {
                address = next;
                all.forEach(link -> link.readdress(next));
            }
        }

        void close() {
            all.forEach(PeerLink::close);
        }

        private final class Events implements PeerLink.Events {

            private final int lane;

            Events(int lane) {
                this.lane = lane;
            }

            @Override
            public void opened() {
                if (all.stream().allMatch(PeerLink::isOpen)) {
                    receiver().connected(node);
                }
            }

            @Override
            public void lost() {
                LOG.debug("a connection to node {} broke", node);
            }

            @Override
            public void died() {
                if (lane == Hello.NO_LANE) {
                    receiver().died(node);
                }
            }

            @Override
            public void unreachable() {
                if (transport.peers().hasLeft(Integer.toString(node)) && neighbours.remove(node, Neighbour.this)) {
                    LOG.info("node {} has left the cluster; no longer connecting to it", node);
                    close();
                }
            }

            @Override
            public void received(Frame frame) throws GarbageException {
                throw new GarbageException(frame.type() + " where nothing is asked");
            }

            @Override
            public void writable() {
                if (lane != Hello.NO_LANE) {
                    receiver().ready(node, lane);
                }
            }
        }
    }

    /** Handles a connection that another node has made. */
    private final class Arrivals extends ChannelInboundHandlerAdapter {

        private final int from;
        private final ChannelKind kind;

        Arrivals(int from, ChannelKind kind) {
            this.from = from;
            this.kind = kind;
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object msg) throws GarbageException {
            Optional<Frame> known = Frame.ofNeighbour(ctx.channel(), msg);
            if (known.isEmpty()) {
                return;
            }
            Frame frame = known.get();
            if (frame.type() == FrameType.QUESTION) {
                answer(from, frame, ctx.channel());
                return;
            }
            if (frame.type() != FrameType.REPLICAS) {
                frame.handled();
                throw new GarbageException(frame.type() + " is not a replication message");
            }
            receiver().received(from, frame.rest(), frame::handled);
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            if (kind == ChannelKind.CONTROL) {
                receiver().disconnected(from);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            RequestReceiver.close(ctx.channel(), cause);
        }
    }
}
