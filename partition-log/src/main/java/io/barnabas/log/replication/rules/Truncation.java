package io.barnabas.log.replication.rules;

/**
 * The metadata's decision to remove committed records from the end of a log; see {@link ReplicaTruncation}.
 *
 * @param generation the generation of {@link Members} that began with this decision
 * @param offset records that were written in earlier generations are removed from here on
 */
public record Truncation(long generation, long offset) {}
