package io.barnabas.net.node.settings;

import io.barnabas.net.common.config.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Detects a metadata listener that nodes on other machines cannot reach, since its host is a loopback address here: Debian's
 * {@code /etc/hosts} gives a machine's own name the address 127.0.1.1.
 */
public final class HiddenListener {

    private HiddenListener() {}

    /** Returns what is wrong and what helps; empty when other nodes reach this one, or there are none on other machines. */
    public static Optional<String> validationError(NodeConfig.Raft raft) {
        return validationError(raft, HiddenListener::isLoopback);
    }

    /** @param isLoopback whether a host name resolves to a loopback address */
    static Optional<String> validationError(NodeConfig.Raft raft, Predicate<String> isLoopback) {
        HostPort listener = raft.metadataListener();
        boolean hasOthers = raft.voters().stream()
                .map(voter -> voter.address().host())
                .anyMatch(host -> !host.equals(listener.host()) && !isLoopback.test(host));
        if (listener.isWildcard() || listener.isLoopback() || !hasOthers || !isLoopback.test(listener.host())) {
            return Optional.empty();
        }
        return Optional.of("nodes on other machines cannot reach this node at " + listener + ", because "
                + listener.host() + " resolves to a loopback address here (see /etc/hosts). Set raft.listener="
                + listener.withHost("0.0.0.0") + ", or map the name to the machine's real address");
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
