package io.barnabas.net.broker.security.login;

import javax.security.sasl.SaslException;

/** A failed SASL step whose message has no secrets and goes to the audit log. The client is not told. */
final class ExplainedSaslException extends SaslException {

    private static final long serialVersionUID = 1L;

    ExplainedSaslException(String message) {
        super(message);
    }

    ExplainedSaslException(String message, Throwable cause) {
        super(message, cause);
    }
}
