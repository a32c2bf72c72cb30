package io.barnabas.log.replication;

import io.barnabas.log.FailureKind;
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
record ReplicaFailure(FailureKind kind, String reason) {

    /** Classifies a failure by the exceptions that have caused it. */
    static ReplicaFailure of(String reason, @Nullable Throwable cause) {
        if (RepairMark.isDue(cause)) {
            return new ReplicaFailure(FailureKind.NEEDS_REPAIR, reason);
        }
        // Java has no error code for ENOSPC, so only the system's own message names it.
        boolean lacksSpace = Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
                .anyMatch(e -> SpaceLimits.isLackOfSpace(DiskFault.reasonOf(e)));
        return new ReplicaFailure(lacksSpace ? FailureKind.OUT_OF_SPACE : FailureKind.OTHER, reason);
    }

    /** Returns the text for people. */
    String text() {
        return kind == FailureKind.NEEDS_REPAIR ? reason + "; " + ReplicaStatus.NEEDS_REPAIR : reason;
    }
}
