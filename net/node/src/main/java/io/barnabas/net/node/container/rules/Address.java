package io.barnabas.net.node.container.rules;

import java.math.BigInteger;

/**
 * The address of a listener as it was written. The host may be empty, and the node checks both parts later.
 *
 * @param port digits
 */
record Address(String host, String port) {

    static final String ALL_INTERFACES = "0.0.0.0";

    /** Splits {@code HOST:PORT} at its last colon; a text without one is both. */
    static Address of(String text) {
        int colon = text.lastIndexOf(':');
        return new Address(colon < 0 ? text : text.substring(0, colon), text.substring(colon + 1));
    }

    static boolean isWildcard(String host) {
        return host.isEmpty() || host.equals(ALL_INTERFACES) || host.equals("[::]");
    }

    int nextPort() {
        return new BigInteger(port).intValue() + 1;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
