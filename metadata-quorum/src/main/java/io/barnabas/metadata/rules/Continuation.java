package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.image.ReplicaName;
import java.util.List;
import java.util.UUID;

/**
 * The way in which a partition continues after a recovery of the quorum, given the replicas that the survivors really hold.
 *
 * @param chosen the replica with the most records, which the metadata need not know
 * @param holders the nodes that hold the replica that the metadata lists for them, and may keep it
 */
public record Continuation(
        @Tag(1) UUID topicId,
        @Tag(2) int partition,
        @Tag(3) Kind kind,
        @Tag(4) ReplicaName chosen,
        @Tag(5) List<Integer> holders) {

    public Continuation {
        holders = List.copyOf(holders);
    }

    /** What has survived. */
    public enum Kind {
        /** A majority of the members. */
        @Tag(0)
        MAJORITY,
        /** Working replicas, which may lack the newest records. */
        @Tag(1)
        MINORITY,
        /** A failed replica, or none. A new replica on the chosen node takes what can be read of the files. */
        @Tag(2)
        SALVAGE,
        /** The best replica may be in an offline log directory, so the choice is left to the operator. */
        @Tag(3)
        POSTPONED
    }
}
