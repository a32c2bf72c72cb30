package io.barnabas.net.frame;

import io.barnabas.log.MemoryShare;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Limits the memory for the frames of one kind of peer, and for responses that the peers have not received yet. The memory
 * has three lanes, by frame size, so that a few large frames never keep heartbeats and single records waiting.
 *
 * <p>While a lane is full, its next frames are not read. A connection that then holds memory there without making progress,
 * such as one whose sender stops in the middle of a frame, is closed.
 */
public final class FrameMemory {

    /** The largest frame of the lane for small ones: requests without bulk, and batches of the usual size. */
    public static final int SMALL = 64 << 10;

    /** The largest frame of the middle lane: a batch of the largest usual size. */
    static final int ORDINARY = 4 << 20;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A slower connection holds others up. */
    private static final long SLOWEST_BYTES_PER_SECOND = 256 << 10;

    private final MemoryShare small;
    private final MemoryShare ordinary;
    private final MemoryShare large;
    private final Set<Unfinished> unfinished = ConcurrentHashMap.newKeySet();

    /** A transfer that holds memory until the peer has sent or received the rest. */
    interface Unfinished {

        /** The lane whose memory it holds. */
        MemoryShare lane();

        /** When the transfer began, in the time of {@link System#nanoTime}. */
        long sinceNanos();

        /** How many bytes were transferred since then. */
        long bytesDone();

        /** Closes the connection; may be called from any thread. */
        void giveUp(String reason);
    }

    /**
     * @param from the kind of peer that sends the frames, as it stands in the lanes' names
     * @param bytes the memory of all lanes together
     * @param largestFrame the largest frame that must fit; the lane of large frames may exceed its part for it
     */
    public FrameMemory(String from, long bytes, int largestFrame) {
        this.small = new MemoryShare("small frames of " + from, Math.max(SMALL, bytes * 3 / 16));
        this.ordinary = new MemoryShare("frames of " + from, Math.max(ORDINARY, bytes / 4));
        this.large = new MemoryShare("large frames of " + from, Math.max(largestFrame, bytes * 9 / 16));
    }

    /** The three lanes, from small to large frames. */
    public List<MemoryShare> lanes() {
        return List.of(small, ordinary, large);
    }

    /** The memory of all lanes together. */
    public long size() {
        return small.size() + ordinary.size() + large.size();
    }

    /** The largest frame that can be accepted. */
    public int largestFrame() {
        return (int) Math.min(Integer.MAX_VALUE, large.size());
    }

    MemoryShare laneFor(int length) {
        return length <= SMALL ? small : length <= ORDINARY ? ordinary : large;
    }

    /** The most memory that one decoded request may take, beside its record batches. */
    public long forOneRequest() {
        return size() / 8;
    }

    /** How much memory the requests of one connection may hold before no more is read from it. */
    public long forOneConnection() {
        return size() / 8;
    }

    /**
     * Counts a response, which exists already, as held memory until it is sent.
     *
     * @return a listener to call when the response is sent or the connection ends
     */
    public ChannelFutureListener unsent(Channel channel, int bytes) {
        UnsentAnswer answer = new UnsentAnswer(channel, laneFor(bytes), bytes);
        answer.lane().take(bytes);
        begun(answer);
        return left -> {
            ended(answer);
            answer.lane().give(bytes);
        };
    }

    private static final class UnsentAnswer implements Unfinished {

        private final Channel channel;
        private final MemoryShare lane;
        private final int bytes;
        private final long sinceNanos = System.nanoTime();

        UnsentAnswer(Channel channel, MemoryShare lane, int bytes) {
            this.channel = channel;
            this.lane = lane;
            this.bytes = bytes;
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
            return Math.max(0, bytes - channel.bytesBeforeWritable());
        }

        @Override
        public void giveUp(String reason) {
            channel.pipeline()
                    .fireExceptionCaught(new RefusedFrameException("a response was not sent completely: " + reason));
        }
    }

    void begun(Unfinished holder) {
        unfinished.add(holder);
    }

    void ended(Unfinished holder) {
        unfinished.remove(holder);
    }

    /**
     * Closes the connections that hold memory of a lane and make no progress. Called while other frames wait for that
     * memory.
     */
    void dropStalled(MemoryShare lane, long nowNanos) {
        for (Unfinished holder : unfinished) {
            long heldNanos = nowNanos - holder.sinceNanos();
            if (holder.lane() == lane && isStalled(heldNanos, holder.bytesDone())) {
                holder.giveUp("other connections are waiting for its memory, and in "
                        + TimeUnit.NANOSECONDS.toMillis(heldNanos) + " ms only " + holder.bytesDone()
                        + " bytes were transferred");
            }
        }
    }

    /** Whether a transfer that has held memory for this long has moved too few bytes in that time. */
    static boolean isStalled(long heldNanos, long bytesDone) {
        long earnedNanos = bytesDone * TimeUnit.SECONDS.toNanos(1) / SLOWEST_BYTES_PER_SECOND;
        return heldNanos > TIMEOUT_NANOS + earnedNanos;
    }
}
