package io.barnabas.net.raft;

import java.io.IOException;

/** The failure of a connection that was accepted, and ended before the other side said who it is. */
final class UnansweredException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Released versions send and search for these words in the refusal of a hello, which has no other field. */
    static final String PREFIX = "it accepts the connection, but ";

    private UnansweredException(String message) {
        super(message);
    }

    static IOException of(String reason) {
        return new UnansweredException(PREFIX + reason);
    }

    /** Returns the failure for a refused hello. A {@link CallerWatch} refuses in place of a node, which is not lost. */
    static IOException orRefusal(String reason) {
        String message = "it rejects this node: " + reason;
        return reason.contains(PREFIX) ? new UnansweredException(message) : new IOException(message);
    }
}
