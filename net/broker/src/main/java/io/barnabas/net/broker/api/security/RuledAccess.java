package io.barnabas.net.broker.api.security;

import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.common.config.SecurityKeys;

/**
 * Tells whether the cluster applies access rules. A cluster that does not refuses to store any, because rules without effect
 * would deceive.
 */
final class RuledAccess {

    /** The error message for requests to read or change rules. */
    static final String NOT_APPLIED =
            "ACLs are not enforced, so every client has full access: set authorizer.class.name, as"
                    + " 'barnabas quorum secure' does";

    private RuledAccess() {}

    static boolean isOn(BrokerView broker) {
        return !SecurityKeys.AUTHORIZER.in(broker.settings().explicit()).isEmpty();
    }
}
