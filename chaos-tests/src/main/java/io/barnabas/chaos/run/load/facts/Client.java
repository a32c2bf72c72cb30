package io.barnabas.chaos.run.load.facts;

import java.util.concurrent.ExecutionException;

/** An instance of a client, whose step {@link Clients} repeats. For one thread. */
public interface Client extends AutoCloseable {
    /**
     * Does a small part of the client's work.
     *
     * @throws KafkaException when the client must be restarted
     */
    void step() throws InterruptedException, ExecutionException;

    /** Drops the pending requests, so that {@link #close} does not wait for a cluster that is gone. */
    default void abandon() {}

    @Override
    void close();
}
