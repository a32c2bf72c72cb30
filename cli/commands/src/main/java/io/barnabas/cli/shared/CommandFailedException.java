package io.barnabas.cli.shared;

import io.barnabas.net.common.compare.ClusterException;
import org.jspecify.annotations.Nullable;

/** Thrown when a command fails for a reason that fits in one line; the message is that line and says what to do. */
public final class CommandFailedException extends ClusterException {

    private static final long serialVersionUID = 1L;

    public CommandFailedException(String message) {
        super(message);
    }

    public CommandFailedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
