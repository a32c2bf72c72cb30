package io.barnabas.net.broker.health.rules;

import java.util.List;

/** Reports open transactions that no coordinator will end, because their state or their marker was lost. */
public final class TransactionFindings {

    private static final int MAX_FINDINGS = 20;

    private TransactionFindings() {}

    public static List<Finding> of(List<IdleTransaction> hanging) {
        return hanging.stream()
                .limit(MAX_FINDINGS)
                .map(TransactionFindings::finding)
                .toList();
    }

    private static Finding finding(IdleTransaction hanging) {
        String partition = hanging.topic() + ":" + hanging.partition();
        return new Finding(
                Severity.DEGRADED,
                Finding.Kind.TRANSACTION_HANGING,
                "Consumers with read_committed stop at offset " + hanging.startOffset() + " of " + partition
                        + ": producer " + hanging.producer()
                        + " has a transaction open there that no coordinator knows.",
                "Abort it with 'barnabas transaction abort --partition " + partition + " --producer "
                        + hanging.producer()
                        + "'. This discards its records in that partition, even if the producer had committed them",
                List.of(),
                List.of(partition));
    }
}
