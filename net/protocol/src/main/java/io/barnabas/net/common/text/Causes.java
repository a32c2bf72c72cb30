package io.barnabas.net.common.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/** The failure that a future or a stream wraps in exceptions of its own, and its message. */
public final class Causes {

    private Causes() {}

    /** Returns the failure beneath the wrappers of futures and streams. */
    public static Throwable of(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof ExecutionException
                        || cause instanceof CompletionException
                        || cause instanceof UncheckedIOException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Returns the last of a failure's chain of causes. */
    public static Throwable root(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Returns the message of the failure beneath the wrappers, or its class where it has none. */
    public static String message(Throwable failure) {
        Throwable cause = of(failure);
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    /** Returns the translation of a failure into one whose message begins with these words. */
    public static Function<Exception, IOException> failing(String words) {
        return e -> new IOException(words + ": " + message(e), e);
    }
}
