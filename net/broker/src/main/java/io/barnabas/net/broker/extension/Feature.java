package io.barnabas.net.broker.extension;

/** An optional part of a node. The node calls these methods in this order, and skips the middle two if its start fails. */
public interface Feature extends AutoCloseable {

    /** Registers everything that the feature adds to the node, before the node serves. */
    void register(Extensions node);

    /** Begins the background work, when the node serves clients. */
    default void start() {}

    /** Ends the background work, while requests may still arrive. */
    default void stop() {}

    /** Releases what requests need, after the listeners have closed. */
    @Override
    default void close() {}
}
