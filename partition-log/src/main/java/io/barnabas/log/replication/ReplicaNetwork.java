package io.barnabas.log.replication;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Carries frames between the replicas of different nodes. Frames for one node arrive in the order in which they were sent,
 * records and other messages each in their own; or they are lost, and the connection with them.
 */
public interface ReplicaNetwork extends Closeable {

    /** Begins to listen and to connect. */
    void start(Receiver receiver) throws IOException;

    /** Sets the address (host:port) at which a node listens, also when it has changed. */
    void address(int node, String address);

    /** Sends a message that is not held up by records. It is lost when the node is not connected. */
    void tell(int node, ByteBuffer message);

    /** Whether messages for another node pile up on this one. */
    boolean isJammed();

    /** Whether records can be sent to a node now. When not, {@link Receiver#ready} tells when they can be. */
    boolean isReady(int node);

    /** Sends a frame with records, given in pieces which may be changed after the call. */
    void stream(int node, List<ByteBuffer> frame);

    /**
     * Runs a task once the calling thread has handled all requests and frames that it has read; at once on a thread that reads
     * none.
     */
    void afterReads(Runnable task);

    /** Connects anew to a node that is silent though its connections seem to be open. */
    void forsake(int node);

    /** Receives frames, and changes of connections. Its methods are called on threads that must not be blocked. */
    interface Receiver {

        /** This node has connected to another one, for the first time or again. */
        void connected(int node);

        /** The other node's connection to this one broke. */
        void disconnected(int node);

        /** The process of another node has ended: its machine answers that no process listens. */
        void died(int node);

        /** Records can be sent to a node again. */
        void ready(int node);

        /**
         * A frame has arrived.
         *
         * @param frame never reused
         * @param release to be run when the frame's bytes are no longer needed; may be run more than once
         */
        void received(int from, ByteBuffer frame, Runnable release);
    }
}
