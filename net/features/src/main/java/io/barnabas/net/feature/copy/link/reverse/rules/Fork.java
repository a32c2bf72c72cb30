package io.barnabas.net.feature.copy.link.reverse.rules;

/**
 * A partition of the old cluster, as the metadata describe it at the start of an attempt.
 *
 * @param offset the end of the partition on the new primary at the failover; 0 if it is unknown
 * @param isCompacted whether either log may have dropped a record that the other one still has
 * @param hasDiverged whether the link had found that the logs differ below that offset
 * @param generation the generation of its members, which closing and truncating raise
 */
public record Fork(long offset, boolean isCompacted, boolean hasDiverged, long generation) {}
