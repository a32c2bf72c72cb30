package io.barnabas.net.broker.http;

/** Thrown to refuse an HTTP request, with a status and a message that says what to do. */
public final class RefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int status;

    public RefusedException(int status, String message) {
        super(message);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
