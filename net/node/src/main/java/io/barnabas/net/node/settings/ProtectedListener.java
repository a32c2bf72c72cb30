package io.barnabas.net.node.settings;

import io.barnabas.net.common.config.HostPort;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * A listener with the protocol that {@code listener.security.protocol.map} gives it.
 *
 * @param name the listener's name, in capitals
 * @param address the address where it is bound
 * @param protocol the protocol that clients use on it
 */
public record ProtectedListener(String name, HostPort address, SecurityProtocol protocol) {

    /** Whether connections to the listener are encrypted. */
    public boolean isEncrypted() {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    /** Whether clients log in (SASL). */
    public boolean hasLogins() {
        return protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
    }

    /** The listener as it stands in settings, with the protocol behind it when the name does not say it. */
    @Override
    public String toString() {
        return name + "://" + address + (name.equals(protocol.name) ? "" : " (" + protocol.name + ")");
    }
}
