package io.barnabas.net.frame;

import io.barnabas.log.MemoryShare;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the length-prefixed frames of one connection: four bytes of length, then the bytes of the frame. Each frame gets an
 * array of its own, filled straight from the socket's buffers, and is passed on as an {@link ArrivedFrame}.
 *
 * <pre>
 *   length --memory is left--> frame --last byte--> length
 *      \                        ^
 *       `--none is left--> waiting     the socket is not read meanwhile
 * </pre>
 *
 * <p>All state belongs to the connection's event loop.
 */
public final class FrameReader extends ChannelInboundHandlerAdapter {

    private static final int LENGTH_BYTES = 4;
    private static final long LOOK_AGAIN_MS = 250;
    /** Most frames fit into the first array: growing copies what has arrived. */
    private static final int FIRST_BYTES = 1 << 20;

    private final FrameMemory memory;
    private final Deque<ByteBuf> arrived = new ArrayDeque<>();
    private int limit;
    private int lengthRead;
    private int length;
    private @Nullable Incoming frame;
    private MemoryShare.@Nullable Reservation reservation;
    private boolean allowsEmpty;
    private boolean paused;
    private boolean draining;
    private boolean ended;
    private @Nullable ChannelHandlerContext context;

    /** @param limit length of the largest frame, until {@link #limit} changes it */
    public FrameReader(FrameMemory memory, int limit) {
        this.memory = memory;
        this.limit = limit;
    }

    /** Sets the length of the largest frame from now on. */
    public void limit(int bytes) {
        limit = bytes;
    }

    /** Sets whether frames without bytes are passed on, or refused as they are at first. */
    public void allowEmpty(boolean allowed) {
        allowsEmpty = allowed;
    }

    /** Begins no new frame until {@link #resume}. A frame that has begun still arrives. */
    public void pause() {
        paused = true;
        regulate();
    }

    /** Continues after {@link #pause}. */
    public void resume() {
        if (paused) {
            paused = false;
            drain();
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        end();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        end();
        ctx.fireChannelInactive();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object msg) {
        ByteBuf bytes = (ByteBuf) msg;
        if (ended) {
            bytes.release();
            return;
        }
        arrived.add(bytes);
        drain();
    }

    /** Reads as much of the arrived bytes as may be read now. */
    private void drain() {
        if (draining || ended) {
            return;
        }
        draining = true;
        try {
            boolean going = true;
            while (going && !arrived.isEmpty()) {
                ByteBuf next = arrived.getFirst();
                if (next.isReadable()) {
                    going = read(next);
                } else {
                    arrived.removeFirst().release();
                }
            }
        } catch (RefusedFrameException e) {
            refuse(e);
        } finally {
            draining = false;
        }
        if (frame != null) {
            frame.register();
        }
        regulate();
    }

    /** @return false when nothing more can be read now */
    private boolean read(ByteBuf in) throws RefusedFrameException {
        Incoming begun = frame;
        if (begun != null) {
            if (begun.fill(in)) {
                frame = null;
                begun.unregister();
                context().fireChannelRead(new ArrivedFrame(begun.bytes, begun.held));
            }
            return true;
        }
        if (paused || reservation != null) {
            return false;
        }
        length = length << 8 | in.readUnsignedByte();
        lengthRead++;
        if (lengthRead < LENGTH_BYTES) {
            return true;
        }
        if (length == 0 && allowsEmpty) {
            lengthRead = 0;
            context().fireChannelRead(new ArrivedFrame(new byte[0], new HeldMemory(memory.laneFor(0), 0)));
            return true;
        }
        if (length < 1 || length > limit) {
            throw new RefusedFrameException("a frame has " + length + " bytes; expected 1 to " + limit);
        }
        MemoryShare lane = memory.laneFor(length);
        if (lane.tryTake(length)) {
            begin(lane);
            return true;
        }
        MemoryShare.Reservation waiting =
                lane.takeWhenLeft(length, () -> onEventLoop(() -> granted(lane), () -> lane.give(length)));
        reservation = waiting;
        lookForStalled(lane, waiting);
        return false;
    }

    private void begin(MemoryShare lane) {
        frame = new Incoming(lane, length);
        length = 0;
        lengthRead = 0;
    }

    private void granted(MemoryShare lane) {
        if (ended) {
            lane.give(length);
            return;
        }
        reservation = null;
        begin(lane);
        drain();
    }

    /** As long as this frame waits for memory, closes connections that hold the lane's memory without making progress. */
    private void lookForStalled(MemoryShare lane, MemoryShare.Reservation waiting) {
        context()
                .executor()
                .schedule(
                        () -> {
                            if (reservation == waiting) {
                                memory.dropStalled(lane, System.nanoTime());
                                lookForStalled(lane, waiting);
                            }
                        },
                        LOOK_AGAIN_MS,
                        TimeUnit.MILLISECONDS);
    }

    private void onEventLoop(Runnable task, Runnable otherwise) {
        try {
            context().executor().execute(task);
        } catch (RejectedExecutionException e) {
            // The node stops.
            otherwise.run();
        }
    }

    private void refuse(RefusedFrameException reason) {
        end();
        context().fireExceptionCaught(reason);
    }

    private void end() {
        if (ended) {
            return;
        }
        ended = true;
        arrived.forEach(ByteBuf::release);
        arrived.clear();
        if (frame != null) {
            frame.unregister();
            frame.held.giveBack();
            frame = null;
        }
        if (reservation != null) {
            // If the memory has just been granted, the task that would begin the frame gives it back.
            memory.laneFor(length).withdraw(reservation);
            reservation = null;
        }
    }

    private void regulate() {
        if (!ended) {
            context().channel().config().setAutoRead(frame != null || !paused && reservation == null);
        }
    }

    private ChannelHandlerContext context() {
        if (context == null) {
            throw new IllegalStateException("not in a pipeline");
        }
        return context;
    }

    /** A frame whose bytes are arriving. */
    private final class Incoming implements FrameMemory.Unfinished {

        private final MemoryShare lane;
        private final int size;
        private byte[] bytes;
        private final HeldMemory held;
        private volatile int filled;
        private long sinceNanos;
        private boolean registered;

        Incoming(MemoryShare lane, int length) {
            this.lane = lane;
            this.held = new HeldMemory(lane, length);
            this.size = length;
            this.bytes = new byte[Math.min(length, FIRST_BYTES)];
        }

        /** @return whether the frame is complete */
        boolean fill(ByteBuf in) {
            int before = filled;
            if (before == bytes.length) {
                // The array grows with the bytes received, so that an announced length alone allocates no large array.
                bytes = Arrays.copyOf(bytes, (int) Math.min(size, 4L * bytes.length));
            }
            int part = Math.min(in.readableBytes(), bytes.length - before);
            in.readBytes(bytes, before, part);
            filled = before + part;
            return before + part == size;
        }

        void register() {
            if (!registered) {
                registered = true;
                sinceNanos = System.nanoTime();
                memory.begun(this);
            }
        }

        void unregister() {
            if (registered) {
                memory.ended(this);
            }
        }

        @Override
        public MemoryShare lane() {
            return lane;
        }

        @Override
        public long sinceNanos() {
            return sinceNanos;
        }

        @Override
        public long bytesDone() {
            return filled;
        }

        @Override
        public void giveUp(String reason) {
            onEventLoop(
                    () -> {
                        if (frame == this) {
                            refuse(new RefusedFrameException("a frame of " + size + " bytes is discarded: " + reason));
                        }
                    },
                    () -> {});
        }
    }
}
