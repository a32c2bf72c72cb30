package io.barnabas.cli.local;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.SecurityKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The place of a node on this machine.
 *
 * @param host the name or address that the node listens on, and gives to clients and other nodes
 * @param rack its {@code broker.rack}
 * @param insecure whether the operator accepts that other machines reach it without TLS and logins
 */
public record Site(String host, Optional<String> rack, boolean insecure) {

    public static final Site LOOPBACK = new Site(LocalCluster.HOST, Optional.empty(), false);

    public boolean isLoopback() {
        return address(0).isLoopback();
    }

    HostPort address(int port) {
        return new HostPort(host, port);
    }

    /** Returns the settings that follow from the site, beside the addresses. */
    Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        rack.ifPresent(name -> settings.put(NodeKeys.BROKER_RACK.name(), name));
        if (insecure && !isLoopback()) {
            settings.put(SecurityKeys.INSECURE_LISTENERS.name(), "true");
        }
        return settings;
    }

    /**
     * Refuses a site at which a node could not or must not serve.
     *
     * @param secure whether the node has TLS and logins
     */
    public void requireUsable(boolean secure) {
        if (address(0).isWildcard()) {
            throw new CommandFailedException("--host " + host
                    + " is not an address that others can connect to; give this machine's name or IP address");
        }
        if (!isLoopback() && !secure && !insecure) {
            throw new CommandFailedException("other machines can reach " + host
                    + ", and without TLS and authentication they can read and change everything. Use a"
                    + " secure cluster ('barnabas start --secure' creates one), or add --insecure on a"
                    + " network that you trust");
        }
        try {
            InetAddress address = InetAddress.getByName(host);
            if (address.isLoopbackAddress() && !isLoopback()) {
                throw new CommandFailedException(
                        "on this machine " + host + " is the loopback address " + address.getHostAddress()
                                + " (see /etc/hosts), which other machines cannot reach; use the machine's IP"
                                + " address as --host");
            }
            if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) {
                throw new CommandFailedException(
                        host + " is not an address of this machine; --host is the address on which this node listens");
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot use the host " + host + ": " + Failures.line(e), e);
        }
    }
}
