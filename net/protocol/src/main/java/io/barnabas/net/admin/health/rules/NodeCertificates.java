package io.barnabas.net.admin.health.rules;

import java.util.Collections;
import java.util.List;

/**
 * The certificates that one node has loaded.
 *
 * @param trusted the CAs whose certificates it accepts from other nodes
 * @param issuers those of them that have signed its own certificate; empty without TLS between nodes, or without a CA
 * @param isCurrent whether all its ports use the present files
 * @param complaints the certificates that have to be renewed, and the files that cannot be used
 */
public record NodeCertificates(
        int node, List<String> trusted, List<String> issuers, boolean isCurrent, List<String> complaints) {

    boolean trusts(NodeCertificates other) {
        return !Collections.disjoint(trusted, other.issuers);
    }

    public boolean hasSameCas(NodeCertificates other) {
        return trusted.equals(other.trusted) && issuers.equals(other.issuers);
    }
}
