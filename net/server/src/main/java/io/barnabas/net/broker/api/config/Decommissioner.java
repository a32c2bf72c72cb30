package io.barnabas.net.broker.api.config;

import java.util.concurrent.CompletableFuture;

/** Checks and begins the removal of a node, for a client that sets {@code node.decommissioned}. */
@FunctionalInterface
public interface Decommissioner {

    /** Fails with an {@link AdminException} if the node cannot be removed. */
    CompletableFuture<?> decommission(int node, boolean dryRun);
}
