package io.barnabas.metadata.group;

import io.barnabas.metadata.rules.image.Space;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks the other coordinators how many groups or transactional ids a space has. */
@FunctionalInterface
public interface SpaceCensus {

    SpaceCensus NONE = _ -> CompletableFuture.completedFuture(List.of());

    record Question(String prefix, Space.Total total) {}

    /**
     * The answer of one coordinator.
     *
     * @param shards those that it has counted
     * @param reserved the new ids for which it is asking the others
     */
    record Count(List<Integer> shards, long used, long reserved) {}

    /** Returns their answers, and fails if one does not respond. */
    CompletableFuture<List<Count>> ask(Question question);
}
