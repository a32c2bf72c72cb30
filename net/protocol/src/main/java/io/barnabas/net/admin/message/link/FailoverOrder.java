package io.barnabas.net.admin.message.link;

/**
 * The request for a failover without a drain.
 *
 * @param isConfirmed whether to fail over although the source answers
 */
public record FailoverOrder(boolean dryRun, boolean isConfirmed) {}
