package io.barnabas.net.node.data;

import org.jspecify.annotations.Nullable;

/** Thrown when a data directory cannot be used as asked; the message says what to do. */
public final class DataDirectoryException extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean misuse;

    DataDirectoryException(String message) {
        this(message, null, false);
    }

    DataDirectoryException(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    private DataDirectoryException(String message, @Nullable Throwable cause, boolean misuse) {
        super(message, cause);
        this.misuse = misuse;
    }

    /** Creates the exception for a directory that is in order, but not for this node to use. */
    static DataDirectoryException misuse(String message) {
        return new DataDirectoryException(message, null, true);
    }

    /** Whether the directory is in order but not for this node to use, so that going on without it would hide a mistake. */
    boolean isMisuse() {
        return misuse;
    }
}
