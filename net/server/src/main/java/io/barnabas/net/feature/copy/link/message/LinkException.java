package io.barnabas.net.feature.copy.link.message;

/** Thrown when a request about links is not carried out; the message is for the operator. */
public final class LinkException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean isRetriable;

    LinkException(String message, boolean isRetriable) {
        super(message);
        this.isRetriable = isRetriable;
    }

    /** The request would fail again. */
    public static LinkException refused(String reason) {
        return new LinkException(reason, false);
    }

    /** The request may succeed when it is repeated, and may have taken effect all the same. */
    public static LinkException unavailable(String reason) {
        return new LinkException(reason, true);
    }

    public boolean isRetriable() {
        return isRetriable;
    }
}
