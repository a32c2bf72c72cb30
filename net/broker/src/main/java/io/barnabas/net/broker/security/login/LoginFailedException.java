package io.barnabas.net.broker.security.login;

import org.jspecify.annotations.Nullable;

/** A client has failed to authenticate. The message goes to the client, and tells nothing that the client did not know. */
public final class LoginFailedException extends Exception {

    private static final long serialVersionUID = 1L;

    public LoginFailedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
