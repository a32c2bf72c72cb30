package io.barnabas.cli.shared;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the output of a command cannot be written: the disk is full, or the program that reads it has ended. Nothing
 * printed since the last flush counts.
 */
public final class OutputException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The exit code of a process that a closed pipe ends, as shells show it: 128 and the number of SIGPIPE. */
    public static final int CLOSED_PIPE_EXIT = 141;

    private final boolean readerGone;

    private OutputException(String message, @Nullable Throwable cause, boolean readerGone) {
        super(message, cause);
        this.readerGone = readerGone;
    }

    static OutputException readerGone(@Nullable Throwable cause) {
        return new OutputException("the output was closed by its reader", cause, true);
    }

    static OutputException failed(Throwable cause) {
        return new OutputException("cannot write the output: " + Failures.line(cause), cause, false);
    }

    /** Returns the output failure that ended a command, if it was one. */
    public static Optional<OutputException> behind(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutputException found) {
                return Optional.of(found);
            }
        }
        return Optional.empty();
    }

    /**
     * Whether the next program of a pipeline has ended, as {@code head} does when it has enough, which is no failure to
     * report.
     */
    public boolean isReaderGone() {
        return readerGone;
    }
}
