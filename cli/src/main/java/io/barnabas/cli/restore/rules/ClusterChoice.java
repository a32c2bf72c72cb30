package io.barnabas.cli.restore.rules;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The choice among the clusters that share a storage URL, when the user has named none. */
public final class ClusterChoice {

    private ClusterChoice() {}

    /**
     * A cluster's directory.
     *
     * @param isOwn whether the cluster that is restored into writes to it
     * @param isResumed whether unfinished copies, in that cluster or in its backup, were begun from it
     * @param hasWanted whether it has the topics that were named, or else a metadata backup, and not only as an unfinished copy
     * @param isNeighbor whether it belongs to another cluster that has used the store at the same time as that cluster
     */
    public record Candidate(String id, boolean isOwn, boolean isResumed, boolean hasWanted, boolean isNeighbor) {}

    /** Returns the storage id; empty when the user has to choose. */
    public static Optional<String> of(List<Candidate> all, boolean isWholeCluster) {
        List<Candidate> left = preferring(all, Candidate::hasWanted);
        left = preferring(left, Candidate::isResumed);
        left = preferring(left, candidate -> candidate.isOwn() != isWholeCluster);
        if (left.size() != 1) {
            return Optional.empty();
        }
        // A neighbor's topic may have only its name in common with the one that is wanted.
        return Optional.of(left.getFirst())
                .filter(only -> isWholeCluster || only.isResumed() || !only.isNeighbor())
                .map(Candidate::id);
    }

    private static List<Candidate> preferring(List<Candidate> candidates, Predicate<Candidate> better) {
        List<Candidate> preferred = candidates.stream().filter(better).toList();
        return preferred.isEmpty() ? candidates : preferred;
    }
}
