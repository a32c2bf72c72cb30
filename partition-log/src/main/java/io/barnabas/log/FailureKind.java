package io.barnabas.log;

/** The kinds of a replica's failure, which decide how it comes back. Nodes send the names. */
public enum FailureKind {
    /** Acknowledged records may be lost, as after a failed sync. Neither free space nor a restart helps. */
    NEEDS_REPAIR,
    /** A write found no space, and lost nothing. The replica is opened again when there is some. */
    OUT_OF_SPACE,
    /** The replica is opened again when the node restarts. */
    OTHER
}
