package io.barnabas.log.replication;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Carries frames between the replicas of different nodes. Frames that one {@link Loop} sends to one node arrive in the order in
 * which they were sent, records and other messages each in their own; or they are lost, and the connection with them.
 */
public interface ReplicaNetwork extends Closeable {

    /** The event loops on which replicas run; at least one, and always the same. */
    List<? extends Loop> loops();

    /** Begins to listen and to connect. */
    void start(Receiver receiver) throws IOException;

    /** Sets the address (host:port) at which a node listens, also when it has changed. */
    void address(int node, String address);

    /** Sends a heartbeat, which waits for no event loop of replicas. It is lost when the node is not connected. */
    void beat(int node, ByteBuffer heartbeat);

    /** Connects anew to a node that is silent though its connections seem to be open. */
    void redial(int node);

    /**
     * An event loop with its own connections to each node. A task that is added while the loop reads its sockets runs when it
     * has handled all that it read. The methods that send are called on the loop.
     */
    interface Loop extends Executor {

        /** Whether the caller runs on this loop. */
        boolean isCurrent();

        /** Runs a task after the loop has read its sockets once more. */
        void executeAfterReads(Runnable task);

        /** Sends a frame that is not held up by records, given in pieces. It is lost when the node is not connected. */
        void tell(int node, List<ByteBuffer> frame);

        /** Sends a frame with records, given in pieces. */
        void stream(int node, List<ByteBuffer> frame);

        /** Passes the frames that were sent to the sockets. */
        void flush();

        /** Whether records can be sent to a node now. When not, {@link Receiver#ready} tells when they can be. For any thread. */
        boolean isReady(int node);

        /** Whether messages for another node pile up on this loop. */
        boolean isJammed();
    }

    /** Receives frames, and changes of connections. Its methods are called on threads that must not be blocked. */
    interface Receiver {

        /** All connections of this node to another one are open, for the first time or again. */
        void connected(int node);

        /** A connection of the other node to this one broke. That node may have replaced it already. */
        void disconnected(int node);

        /** The process of another node has ended: its machine answers that no process listens. */
        void died(int node);

        /** The loop with this index can send records to a node again. */
        void ready(int node, int loop);

        /**
         * A frame has arrived.
         *
         * @param frame never reused
         * @param release to be run when the frame's bytes are no longer needed; may be run more than once
         */
        void received(int from, ByteBuffer frame, Runnable release);
    }
}
