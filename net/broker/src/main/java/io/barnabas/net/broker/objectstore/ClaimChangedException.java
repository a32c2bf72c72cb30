package io.barnabas.net.broker.objectstore;

import io.barnabas.metadata.rules.SafetyRules;
import java.io.IOException;

/** Another node has changed the claim first, for example a new leader of the quorum. */
final class ClaimChangedException extends IOException {
    private static final long serialVersionUID = 1L;

    ClaimChangedException() {
        super(SafetyRules.CLAIM_CHANGED);
    }
}
