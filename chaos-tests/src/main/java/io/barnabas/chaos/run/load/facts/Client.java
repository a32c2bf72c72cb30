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

    @Override
    void close();
}
