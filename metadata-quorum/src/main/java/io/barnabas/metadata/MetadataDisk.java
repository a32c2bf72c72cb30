package io.barnabas.metadata;

/** The condition of the disk on which a node stores the metadata log. */
public enum MetadataDisk {
    WORKING,
    /** It has not responded for ten seconds, but the other voters cannot take over. */
    HUNG,
    /** It hangs or is very slow while the other voters form a working majority, so the node must withdraw. */
    LEFT_BEHIND
}
