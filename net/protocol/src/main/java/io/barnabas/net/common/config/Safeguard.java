package io.barnabas.net.common.config;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a secure node enforces. A cluster that is being secured postpones some of these with {@code security.pending}. */
public enum Safeguard {
    /** The node connects to other nodes with TLS. */
    TLS_TO_NODES,
    /** The node accepts other nodes only with TLS. */
    TLS_FROM_NODES,
    HTTP_TLS,
    HTTP_LOGINS,
    ACLS;

    /** Returns the name in {@code security.pending}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Safeguard> of(String word) {
        return Stream.of(values()).filter(one -> one.word().equals(word)).findFirst();
    }

    /** Returns a value for {@code security.pending}. */
    public static String words(Set<Safeguard> safeguards) {
        return safeguards.stream().sorted().map(Safeguard::word).collect(Collectors.joining(","));
    }
}
