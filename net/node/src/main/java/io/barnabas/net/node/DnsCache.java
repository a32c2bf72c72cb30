package io.barnabas.net.node;

import java.security.Security;

/**
 * The time for which a node's JVM remembers what a name server has said. A node in a container comes back at another address,
 * and its name is unknown meanwhile: by the JVM's defaults the others would dial the old address for 30 s, or none for 10 s.
 */
public final class DnsCache {

    private static final String SECONDS = "1";

    private DnsCache() {}

    /**
     * Shortens both times; it has to run before the first lookup. The JVM's system properties still choose others. They cannot
     * stand in {@code jvm.options}, since the JDK's {@code java.security} overrides the one for unknown names.
     */
    public static void shorten() {
        if (Security.getProperty("networkaddress.cache.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", System.getProperty("sun.net.inetaddr.ttl", SECONDS));
        }
        Security.setProperty(
                "networkaddress.cache.negative.ttl", System.getProperty("sun.net.inetaddr.negative.ttl", SECONDS));
    }
}
