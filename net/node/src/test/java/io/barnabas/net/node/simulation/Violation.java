package io.barnabas.net.node.simulation;

/** A broken guarantee, which ends its scenario. */
final class Violation extends RuntimeException {

    /** The guarantees. */
    enum Kind {
        /** A record was acknowledged while fewer disks had it than the settings promise. */
        TOO_FEW_COPIES,
        /** A leader lacks an acknowledged record, or a replica truncates one. */
        LOSS,
        /** The partition acknowledges nothing although all but one of at least three replicas work. */
        UNAVAILABLE,
        /** One slow node keeps the partition slow. */
        STAYS_SLOW,
        /** The ISR is not complete after the fault has ended. */
        NOT_HEALED,
        /** A known limit: a loss through an old disk that neither the metadata nor a running replica could reveal. */
        HIDDEN_OLD_DISK,
        /** A known limit: a node was stopped, and its partner failed while it was the only voter and took in the third replica. */
        WAITS_FOR_ONLY_VOTER;

        boolean isKnownLimit() {
            return this == HIDDEN_OLD_DISK || this == WAITS_FOR_ONLY_VOTER;
        }
    }

    final Kind kind;

    Violation(Kind kind, String message) {
        super(kind + ": " + message, null, false, false);
        this.kind = kind;
    }
}
