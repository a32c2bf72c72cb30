package io.barnabas.net.broker.connection;

import io.barnabas.tasks.ExpectedFailure;

/**
 * Fails a handler's stage when the connection has to end without a response: because the protocol has none, as after a
 * failed Produce with acks=0, or because the client had better turn to another node.
 */
public final class DropConnectionException extends RuntimeException implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    public DropConnectionException(String message) {
        super(message);
    }
}
