package io.barnabas.net.admin.health.rules;

import io.barnabas.net.admin.health.rules.Finding.Kind;
import java.util.Comparator;
import java.util.List;

/** The order in which an operator should deal with findings. */
final class FindingOrder {
    private FindingOrder() {}

    /** Sorts by severity. An overtaken cluster can neither upload nor recover from its uploads, so that advice has to wait. */
    static List<Finding> of(List<Finding> findings, List<PartitionHealth> unavailable) {
        boolean isOvertaken = findings.stream().anyMatch(finding -> finding.kind() == Kind.STORAGE_OVERTAKEN);
        return findings.stream()
                .map(finding -> isOvertaken && needsOwnership(finding, unavailable) ? postponed(finding) : finding)
                .sorted(Comparator.comparing(Finding::severity)
                        .thenComparing(finding ->
                                finding.kind() != Kind.NO_QUORUM && finding.kind() != Kind.STORAGE_OVERTAKEN))
                .toList();
    }

    private static boolean needsOwnership(Finding finding, List<PartitionHealth> unavailable) {
        return PartitionFindings.advisesRecovery(finding, unavailable)
                || (finding.kind() == Kind.REMOTE_STORAGE && finding.severity() != Severity.OK);
    }

    private static Finding postponed(Finding finding) {
        return new Finding(
                finding.severity(),
                finding.kind(),
                finding.text(),
                "First decide which copy of this cluster owns the remote storage, then check the status again",
                finding.nodes(),
                finding.partitions());
    }
}
