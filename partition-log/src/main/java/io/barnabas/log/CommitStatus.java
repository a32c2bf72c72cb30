package io.barnabas.log;

import java.util.Set;

/**
 * A leader's ability to commit records.
 *
 * @param epoch the leader epoch
 * @param reached the nodes of the voters that are heard and have answered this leader, including the leader's own
 * @param holders those of them that are known to have every committed record
 * @param required the number of voters that must hold a record: a majority, and at least {@code min.insync.replicas}
 * @param isStalled whether records wait and none has been committed for a long time
 * @param delayRemovals the nodes of absent or stalled followers for which compaction keeps expired tombstones or markers
 */
public record CommitStatus(
        int epoch,
        Set<Integer> reached,
        Set<Integer> holders,
        int required,
        boolean isStalled,
        Set<Integer> delayRemovals) {

    public CommitStatus {
        reached = Set.copyOf(reached);
        holders = Set.copyOf(holders);
    }
}
