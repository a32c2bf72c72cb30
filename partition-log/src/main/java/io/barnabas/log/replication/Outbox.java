package io.barnabas.log.replication;

import io.barnabas.log.metrics.LogMetrics;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gathers what the replicas of a {@link Lane} send during a round. Each node gets one frame with the records and high
 * watermarks of all partitions, and one with their other messages. Belongs to the lane.
 */
final class Outbox {

    /** A frame is sent when it has this size, so that the receiver can begin with it. One message may be larger. */
    static final int FRAME_BYTES = 256 << 10;

    private final ReplicaNetwork.Loop loop;

    private final LogMetrics metrics;
    private final Map<Integer, Peer> peers = new HashMap<>();
    private final List<Frame> begun = new ArrayList<>();

    private record Peer(Frame messages, Frame records, Set<Runnable> blocked) {}

    Outbox(ReplicaNetwork.Loop loop, LogMetrics metrics) {
        this.loop = loop;

        this.metrics = metrics;
    }

    private Peer peer(int node) {
        return peers.computeIfAbsent(
                node, id -> new Peer(new Frame(id, false), new Frame(id, true), new LinkedHashSet<>()));
    }

    /** Sends a message that is not held up by records. */
    void send(int node, ByteBuffer message) {
        peer(node).messages().add(message, List.of());
    }

    /**
     * Sends a message in order with the records.
     *
     * @param rest the batches or producers behind the message, in pieces that stay unchanged
     */
    void stream(int node, ByteBuffer message, List<ByteBuffer> rest) {
        peer(node).records().add(message, rest);
    }

    /** Whether records can be sent to a node now. If not, {@code whenReady} runs once when they can. */
    boolean isReady(int node, Runnable whenReady) {
        boolean isReady = loop.isReady(node);
        if (!isReady) {
            peer(node).blocked().add(whenReady);
        }
        return isReady;
    }

    /** As {@link #isReady}, without a task. May be called by any thread. */
    boolean isWritable(int node) {
        return loop.isReady(node);
    }

    /** Forgets a task that was given to {@link #isReady}. */
    void cancel(int node, Runnable whenReady) {
        peer(node).blocked().remove(whenReady);
    }

    /** Runs the tasks that wait for a node, oldest first, as long as it takes records. */
    void ready(int node) {
        Set<Runnable> blocked = peer(node).blocked();
        while (!blocked.isEmpty() && loop.isReady(node)) {
            Runnable oldest = blocked.iterator().next();
            blocked.remove(oldest);
            oldest.run();
        }
    }

    /** Whether messages for another node pile up. */
    boolean isJammed() {
        return loop.isJammed();
    }

    /** Sends all that has gathered. */
    void flush() {
        if (begun.isEmpty()) {
            return;
        }
        for (Frame frame : begun) {
            frame.send();
            frame.isBegun = false;
        }
        begun.clear();
        loop.flush();
    }

    private final class Frame {

        private final int node;
        private final boolean hasRecords;
        private List<ByteBuffer> pieces = new ArrayList<>();
        private int messages;
        private int bytes;
        private boolean isBegun;

        Frame(int node, boolean hasRecords) {
            this.node = node;
            this.hasRecords = hasRecords;
        }

        void add(ByteBuffer message, List<ByteBuffer> rest) {
            int size = message.remaining();
            for (ByteBuffer piece : rest) {
                size += piece.remaining();
            }
            if (bytes + size > FRAME_BYTES) {
                send();
            }
            pieces.add(MessageCodec.roundPrefix(messages == 0, size));
            pieces.add(message);
            pieces.addAll(rest);
            messages++;
            bytes += size;
            if (!isBegun) {
                isBegun = true;
                begun.add(this);
            }
            if (bytes >= FRAME_BYTES) {
                send();
            }
        }

        void send() {
            if (messages == 0) {
                return;
            }
            List<ByteBuffer> frame = pieces;
            metrics.frameSent(messages);
            pieces = new ArrayList<>();
            messages = 0;
            bytes = 0;
            if (hasRecords) {
                loop.stream(node, frame);
            } else {
                loop.tell(node, frame);
            }
        }
    }
}
