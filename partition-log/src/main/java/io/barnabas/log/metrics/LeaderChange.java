package io.barnabas.log.metrics;

import java.util.Optional;

/**
 * Partitions that this node has begun to lead at about the same time, in place of one other node.
 *
 * @param failure empty when that node has handed them over
 * @param example one of the partitions
 */
public record LeaderChange(int from, Optional<FailoverCause> failure, String example, int partitions) {}
