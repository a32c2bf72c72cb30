package io.barnabas.net.common.text;

import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.server.authorizer.internals.CidrUtils;

/** Checks and matches the client addresses and networks in ACLs and quotas. Host names are never resolved. */
public final class HostText {
    private HostText() {}

    /** Returns the texts that name an address. IPv6 has two: Java's full form, and then the short form of RFC 5952. */
    public static List<String> spellings(InetAddress address) {
        return address instanceof Inet6Address
                ? List.of(address.getHostAddress(), NetUtil.toAddressString(address))
                : List.of(address.getHostAddress());
    }

    /** Whether an address or network equals or contains the address that has these {@link #spellings}. */
    public static boolean covers(String host, List<String> spellings) {
        return spellings.contains(host) || CidrUtils.isInRange(spellings.getFirst(), host);
    }

    /** Parses an address; throws {@link IllegalArgumentException} unless the text is one of its {@link #spellings}. */
    public static InetAddress address(String text) {
        InetAddress address;
        try {
            address = InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + text + "' is not an IP address such as 10.0.0.7", e);
        }
        if (!spellings(address).contains(text)) {
            throw new IllegalArgumentException("'" + text + "' is not the standard form of an IP address; did you mean "
                    + spellings(address).getLast() + "?");
        }
        return address;
    }

    /** Returns why no client has this address; empty when one can. */
    public static Optional<String> addressError(String text) {
        try {
            address(text);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    /** Returns why an address or network covers no client; empty when it can cover one. */
    public static Optional<String> addressOrNetworkError(String text) {
        if (!text.contains("/")) {
            return addressError(text);
        }
        try {
            // The check of the literal comes first, so that Kafka's parser has no name to resolve.
            var _ = InetAddress.ofLiteral(text.substring(0, text.indexOf('/')));
            CidrUtils.validate(text);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of("'" + text + "' is not a network such as 10.0.0.0/8");
        }
    }

    /** Returns an address, or the address part of a network; empty for all other text. */
    public static Optional<InetAddress> addressIn(String host) {
        return addressOrNetworkError(host).isPresent()
                ? Optional.empty()
                : Optional.of(InetAddress.ofLiteral(host.split("/", 2)[0]));
    }
}
