package io.barnabas.net.node.settings;

import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.config.SecurityKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the ports of a node that other machines can use without authentication or without encryption. */
public final class OpenListeners {

    private OpenListeners() {}

    /** Returns a clause for each such port. */
    public static List<String> of(NodeConfig config) {
        List<String> open = new ArrayList<>();
        Map<String, String> settings = config.broker().explicit();
        List<ProtectedListener> reachable = config.listeners().stream()
                .filter(listener -> !listener.address().isLoopback())
                .toList();
        for (ProtectedListener listener : reachable) {
            if (!SecurityReader.authenticates(listener, settings)) {
                open.add("the listener " + listener + " accepts clients without authentication");
            } else if (!listener.isEncrypted()) {
                open.add("the listener " + listener + " is not encrypted");
            }
        }
        if (!reachable.isEmpty() && !config.clients().access().enforced()) {
            open.add("ACLs are not enforced, so every client has all permissions");
        } else if (!reachable.isEmpty() && config.clients().access().openWithoutRules()) {
            open.add("allow.everyone.if.no.acl.found=true gives every user all permissions on whatever has no ACL");
        }
        if (!SecurityReader.protectsHttp(config.listeners())) {
            Stream.concat(Stream.of(config.http().listener()), config.http().registry().stream())
                    .filter(address -> !address.isLoopback())
                    .forEach(address -> open.add("the HTTP port " + address + " lacks authentication or encryption"));
        }
        if (config.raft().tls().isEmpty()
                && Stream.of(config.raft().metadataListener(), config.raft().partitionListener())
                        .anyMatch(address -> !address.isLoopback())) {
            open.add("the ports for other nodes accept anyone, who can then change all data");
        }
        Set<Safeguard> pending = SecurityKeys.pending(settings);
        if (!pending.isEmpty()) {
            open.add(SecurityKeys.PENDING.name() + "=" + Safeguard.words(pending)
                    + " is set, so the node does not enforce these yet");
        }
        return open;
    }
}
