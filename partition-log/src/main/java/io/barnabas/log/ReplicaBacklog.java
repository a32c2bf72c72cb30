package io.barnabas.log;

import java.util.UUID;

/**
 * The part of a leader's log that a replica outside the ISR lacks.
 *
 * @param node the node of that replica
 * @param bytes an estimate from the offsets that it lacks, and the average size of the leader's records
 */
public record ReplicaBacklog(UUID partitionId, int node, long bytes) {}
