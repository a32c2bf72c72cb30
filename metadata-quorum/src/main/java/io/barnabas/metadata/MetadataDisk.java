package io.barnabas.metadata;

/** The condition of the disk on which a node stores the metadata log, and of the state machine that applies it. */
public enum MetadataDisk {
    WORKING,
    /** The disk has not responded for ten seconds, or the state machine has stalled, but the other voters cannot take over. */
    HUNG,
    /** Either hangs or is very slow while the other voters form a working majority, so the node must withdraw. */
    LEFT_BEHIND
}
