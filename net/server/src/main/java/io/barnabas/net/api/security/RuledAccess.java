package io.barnabas.net.api.security;

import io.barnabas.net.config.SecurityKeys;
import io.barnabas.net.kafka.Broker;

/**
 * Tells whether the cluster applies access rules. A cluster that does not refuses to store any, because rules without effect
 * would deceive.
 */
final class RuledAccess {

    /** The error message for requests to read or change rules. */
    static final String NOT_APPLIED =
            "ACLs are not enforced, so every client has full access: set authorizer.class.name, as"
                    + " 'barnabas quorum format --secure' does";

    private RuledAccess() {}

    static boolean isOn(Broker broker) {
        return !SecurityKeys.AUTHORIZER.in(broker.settings().explicit()).isEmpty();
    }
}
