package io.barnabas.net.feature.copy.link.failover.rules;

/**
 * The request for a failover without a drain.
 *
 * @param isConfirmed whether to fail over although the source answers
 */
public record FailoverOrder(boolean dryRun, boolean isConfirmed) {}
