package io.barnabas.net.broker.health.rules;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.IdleTransaction;
import io.barnabas.net.admin.health.rules.Severity;
import java.util.List;

/** Reports open transactions that no coordinator will end, because their state or their marker was lost. */
public final class TransactionFindings {

    private static final int MAX_FINDINGS = 20;

    private TransactionFindings() {}

    /** @param others the other findings of the same verdict */
    public static List<Finding> of(List<IdleTransaction> hanging, List<Finding> others) {
        return hanging.stream()
                .limit(MAX_FINDINGS)
                .map(transaction -> finding(transaction, others))
                .toList();
    }

    private static Finding finding(IdleTransaction hanging, List<Finding> others) {
        String partition = hanging.topic() + ":" + hanging.partition();
        boolean replicasDiffer = others.stream()
                .anyMatch(other -> other.kind() == Finding.Kind.REPLICAS_DIFFER
                        && other.partitions().contains(partition));
        return new Finding(
                Severity.DEGRADED,
                Finding.Kind.TRANSACTION_HANGING,
                "Consumers with read_committed stop at offset " + hanging.startOffset() + " of " + partition
                        + ": producer " + hanging.producer()
                        + " has a transaction open there that no coordinator knows.",
                replicasDiffer
                        ? "Repair the differing replicas first, because the transaction may have committed on another one"
                        : "Abort it with 'barnabas transaction abort --partition " + partition + " --producer "
                                + hanging.producer()
                                + "'. This discards its records in that partition, even if the producer had committed them",
                List.of(),
                List.of(partition));
    }
}
