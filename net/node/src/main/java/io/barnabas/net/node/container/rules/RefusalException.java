package io.barnabas.net.node.container.rules;

/** Ends the translation; {@link ContainerSettings} turns it into an {@link Outcome.Refused}. */
final class RefusalException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RefusalException(String reason) {
        super(reason);
    }
}
