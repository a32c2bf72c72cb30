package io.barnabas.net.broker.http;

import io.barnabas.net.broker.BrokerView;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks the host names under which requests may reach a node that has no logins. A web page can give any address a name of
 * its own site, and then read what is there through a visitor's browser (DNS rebinding). No site can have an address, a name
 * without a dot, or one of a domain that is for private use, so these are always accepted, and so are the cluster's own.
 */
final class KnownHosts {

    /** The key that names more hosts. */
    static final String SETTING = "http.allowed.hosts";

    private static final String ADDRESS = "[\\d.]+|\\[[0-9a-fA-F:.%]+]";
    private static final String PRIVATE = "[^.]*|.*\\.(localhost|local|internal)";

    private final BrokerView broker;
    private final Set<String> allowed;

    KnownHosts(BrokerView broker, Collection<String> allowed) {
        this.broker = broker;
        this.allowed = allowed.stream().map(KnownHosts::plain).collect(Collectors.toSet());
    }

    /** Refuses a {@code Host} header that another site may have chosen. */
    void require(String header) throws RefusedException {
        String name = plain(header.replaceFirst(":\\d*$", ""));
        if (!name.matches(ADDRESS) && !name.matches(PRIVATE) && !allowed.contains(name) && !isOfCluster(name)) {
            throw new RefusedException(
                    403,
                    name + " is not a known host name of this node; add it to " + SETTING
                            + ", or use the node's IP address");
        }
    }

    private boolean isOfCluster(String name) {
        return broker.image().nodes().values().stream()
                .flatMap(node -> node.listeners().stream())
                .anyMatch(endpoint -> plain(endpoint.host()).equals(name));
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }
}
