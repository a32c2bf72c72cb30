package io.barnabas.net.raft;

import java.io.IOException;

/** The failure of a connection that was accepted, and ended before the other side said who it is. */
final class UnansweredException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Release 0.4.0 searches a refusal for these words. */
    static final String PREFIX = "it accepts the connection, but ";

    UnansweredException(String message) {
        super(message);
    }

    static IOException of(String reason) {
        return new UnansweredException(PREFIX + reason);
    }
}
