package io.barnabas.net.node.settings;

import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.config.SecurityKeys;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Finds out what a node's settings enforce. */
public final class Safeguards {

    private Safeguards() {}

    /** Returns what the node does not enforce, because it is pending or is not configured. */
    public static Set<Safeguard> missing(NodeConfig node) {
        Set<Safeguard> missing = unconfigured(node);
        missing.addAll(SecurityKeys.pending(node.explicit()));
        return missing;
    }

    private static Set<Safeguard> unconfigured(NodeConfig node) {
        Set<Safeguard> missing = EnumSet.noneOf(Safeguard.class);
        if (node.raft().tls().isEmpty()) {
            missing.addAll(List.of(Safeguard.TLS_TO_NODES, Safeguard.TLS_FROM_NODES));
        }
        if (node.listeners().stream().noneMatch(ProtectedListener::isEncrypted)) {
            missing.add(Safeguard.HTTP_TLS);
        }
        if (node.listeners().stream().noneMatch(ProtectedListener::hasLogins)) {
            missing.add(Safeguard.HTTP_LOGINS);
        }
        if (!node.clients().access().enforced()) {
            missing.add(Safeguard.ACLS);
        }
        return missing;
    }

    /** Whether the node has keys, an authorizer, and a listener with TLS and logins. */
    public static boolean isPrepared(NodeConfig node) {
        return unconfigured(node).isEmpty()
                && node.listeners().stream().anyMatch(listener -> listener.isEncrypted() && listener.hasLogins());
    }

    /** Returns the names of the listeners without TLS or without authentication. */
    public static List<String> openListeners(NodeConfig node) {
        return node.listeners().stream()
                .filter(listener -> !listener.isEncrypted() || !SecurityReader.authenticates(listener, node.explicit()))
                .map(ProtectedListener::name)
                .toList();
    }
}
