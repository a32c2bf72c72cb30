package io.barnabas.net.broker.connection;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.BrokerView;

/**
 * Sends clients away from a node that is {@linkplain Broker#isCutOff cut off}. Clients prefer an existing connection for
 * requests that any node can answer, and would get the same useless answer for as long as the fault lasts.
 */
public final class CutOffNode {

    private CutOffNode() {}

    /** Whether a client repeats such a request, because the first answer did not help. */
    public static boolean isAskedAgain(BrokerView broker, RequestContext context) {
        return !context.first() && broker.isCutOff();
    }

    /** Returns the failure that closes the client's connection. */
    public static DropConnectionException refusal() {
        return new DropConnectionException(
                "this node does not know a leader of the metadata quorum, or cannot reach it; another node may have newer metadata");
    }
}
