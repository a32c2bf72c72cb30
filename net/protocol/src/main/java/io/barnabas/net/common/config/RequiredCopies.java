package io.barnabas.net.common.config;

import io.barnabas.metadata.rules.image.PartitionInfo;
import java.util.Optional;

/** The effect of {@code min.insync.replicas} on a replication factor, for commands and others that have no partition at hand. */
public final class RequiredCopies {

    private RequiredCopies() {}

    /** Returns the value that is in force. */
    public static int of(int minInsyncReplicas, int replicas) {
        return PartitionInfo.minInsyncReplicas(minInsyncReplicas, replicas);
    }

    /** Returns the note for a new topic that has several replicas, and needs all of them. */
    public static Optional<String> note(int minInsyncReplicas, int replicas) {
        return replicas > 1 && of(minInsyncReplicas, replicas) == replicas
                ? Optional.of("writes with acks=all pause while a replica is down, because min.insync.replicas="
                        + minInsyncReplicas)
                : Optional.empty();
    }
}
