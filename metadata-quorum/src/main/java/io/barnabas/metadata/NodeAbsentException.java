package io.barnabas.metadata;

import java.net.ConnectException;

/**
 * The transport's failure when a call has found no such node: no connection was made, or the other side refused the hello.
 * After any other failure the node may be running at that address.
 */
public final class NodeAbsentException extends ConnectException {
    private static final long serialVersionUID = 1L;

    public NodeAbsentException(String message) {
        super(message);
    }
}
