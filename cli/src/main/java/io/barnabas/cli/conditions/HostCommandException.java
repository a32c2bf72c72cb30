package io.barnabas.cli.conditions;

/** The failure of a host command. The message has its command line, its exit code and its output. */
public final class HostCommandException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public HostCommandException(String message) {
        super(message);
    }

    public HostCommandException(String message, Throwable cause) {
        super(message, cause);
    }
}
