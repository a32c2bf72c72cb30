package io.barnabas.net.feature.find;

import io.barnabas.net.admin.message.find.Findings.Problem;
import io.barnabas.net.admin.message.find.Findings.Reason;

/** Thrown when the search in a partition cannot continue. */
final class SearchStoppedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    SearchStoppedException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    Problem problem() {
        return new Problem(reason, String.valueOf(getMessage()));
    }
}
