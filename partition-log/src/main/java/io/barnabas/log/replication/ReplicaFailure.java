package io.barnabas.log.replication;

import io.barnabas.log.ReplicaStatus;
import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.log.segment.DiskFault;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a replica has stopped.
 *
 * @param reason a phrase that follows the replica's name, such as "cannot write: ..."
 */
record ReplicaFailure(Kind kind, String reason) {

    /** The kinds of failure, which decide how the replica comes back. */
    enum Kind {
        /** Acknowledged records may be lost, as after a failed sync. Neither free space nor a restart helps. */
        NEEDS_REPAIR,
        /** A write found no space, and lost nothing. The replica is opened again when there is some. */
        OUT_OF_SPACE,
        /** The replica is opened again when the node restarts. */
        OTHER
    }

    /** Classifies a failure by the exceptions that have caused it. */
    static ReplicaFailure of(String reason, @Nullable Throwable cause) {
        if (RepairMark.isDue(cause)) {
            return new ReplicaFailure(Kind.NEEDS_REPAIR, reason);
        }
        // Java has no error code for ENOSPC, so only the system's own message names it.
        boolean lacksSpace = Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
                .anyMatch(e -> SpaceLimits.isLackOfSpace(DiskFault.reasonOf(e)));
        return new ReplicaFailure(lacksSpace ? Kind.OUT_OF_SPACE : Kind.OTHER, reason);
    }

    /** Returns the text for logs and for other nodes, which learn only from it that a repair is needed. */
    String text() {
        return kind == Kind.NEEDS_REPAIR ? reason + "; " + ReplicaStatus.NEEDS_REPAIR : reason;
    }
}
