package io.barnabas.net.broker.api.config;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The checks of changed node settings that other parts of the node make. */
public record NodeChecks(Decommissioner decommissioner, TlsCheck tls) {

    /** Checks and begins the removal of a node, for a client that sets {@code node.decommissioned}. */
    @FunctionalInterface
    public interface Decommissioner {

        /** Fails with an {@link AdminException} if the node cannot be removed. */
        CompletableFuture<?> decommission(int node, boolean dryRun);
    }

    /** Checks the TLS settings of a listener. */
    @FunctionalInterface
    public interface TlsCheck {

        /** Returns why the listener could not run with these settings of the node; empty when it could. Reads files. */
        Optional<String> error(String listener, Map<String, String> settings);
    }
}
