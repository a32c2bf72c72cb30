package io.barnabas.net.broker.health;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Observation;
import io.barnabas.net.broker.security.access.Access;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The health findings of a feature. Only users who may describe the cluster see all of them. */
@FunctionalInterface
public interface FindingSource {

    /**
     * Begins to look when a check begins, so that it can ask other nodes during the survey.
     *
     * @param observed completes with the survey of the nodes
     */
    CompletableFuture<List<Finding>> find(CompletableFuture<Observation> observed);

    /** Returns what the last {@link #find} has found about a user who may not describe the cluster. It must not block. */
    default List<Finding> about(Access user) {
        return List.of();
    }
}
