package io.barnabas.cli.registry;

import io.barnabas.net.schema.rules.RegistryError;

/** The exception for a request that a registry has answered with an error. */
public final class RegistryRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final int code;

    RegistryRefusal(int status, int code, String message) {
        super(message);
        this.status = status;
        this.code = code;
    }

    /** The status of the HTTP response. */
    public int status() {
        return status;
    }

    public boolean is(RegistryError error) {
        return code == error.code();
    }
}
