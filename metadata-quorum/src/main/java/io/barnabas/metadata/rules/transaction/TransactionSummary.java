package io.barnabas.metadata.rules.transaction;

import java.util.Set;

/**
 * A transactional id as tools show it.
 *
 * @param producer the id under which the transaction is open in its partitions, also while it ends
 * @param startedMs when the transaction under way began, or -1
 * @param partitions the partitions that the transaction under way writes to
 */
public record TransactionSummary(
        String transactionalId,
        Producer producer,
        TransactionPhase phase,
        int timeoutMs,
        long startedMs,
        Set<TransactionPartition> partitions) {}
