package io.barnabas.net.feature.copy.link.reverse.rules;

import java.io.IOException;

/** Ends an attempt because a condition does not hold yet. The message says what the reverse waits for. */
public final class Blocked extends IOException {
    private static final long serialVersionUID = 1L;

    public Blocked(String message) {
        super(message);
    }
}
