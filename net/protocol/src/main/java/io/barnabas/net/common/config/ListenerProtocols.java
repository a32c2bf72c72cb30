package io.barnabas.net.common.config;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the security protocol of a listener. */
public final class ListenerProtocols {

    private static final Set<String> PROTOCOLS = Set.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");

    private ListenerProtocols() {}

    /**
     * Returns the protocol, in capitals, of the listener's last entry in {@code listener.security.protocol.map}, or else the
     * protocol that the listener is named as. The settings need not have been checked.
     *
     * @param listener the listener's name, in capitals
     */
    public static Optional<String> of(String listener, Map<String, String> settings) {
        Optional<String> protocol = PROTOCOLS.contains(listener) ? Optional.of(listener) : Optional.empty();
        String map = settings.getOrDefault(NodeKeys.LISTENER_SECURITY_PROTOCOL_MAP.name(), "");
        for (String entry : map.toUpperCase(Locale.ROOT).split(",", -1)) {
            String[] parts = entry.split(":", 2);
            if (parts.length == 2 && parts[0].strip().equals(listener)) {
                protocol = Optional.of(parts[1].strip());
            }
        }
        return protocol;
    }
}
