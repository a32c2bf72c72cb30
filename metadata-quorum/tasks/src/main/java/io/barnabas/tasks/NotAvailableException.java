package io.barnabas.tasks;

/** An operation that is not possible at the moment, for example because the node is stopping or no longer leads. */
public final class NotAvailableException extends IllegalStateException implements ExpectedFailure {

    private static final long serialVersionUID = 1;

    public NotAvailableException(String message) {
        super(message);
    }
}
