package io.barnabas.log.filter;

import java.io.IOException;

/** A stored filter cannot be used. No record is lost by that. */
public final class DamagedFilterException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedFilterException(String fault) {
        super("a key filter is damaged: " + fault);
    }
}
