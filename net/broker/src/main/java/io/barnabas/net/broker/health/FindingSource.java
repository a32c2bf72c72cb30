package io.barnabas.net.broker.health;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Observation;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The health findings of a feature. Only users who may describe the cluster see them. */
@FunctionalInterface
public interface FindingSource {

    /**
     * Begins to look when a check begins, so that it can ask other nodes during the survey.
     *
     * @param observed completes with the survey of the nodes
     */
    CompletableFuture<List<Finding>> find(CompletableFuture<Observation> observed);
}
