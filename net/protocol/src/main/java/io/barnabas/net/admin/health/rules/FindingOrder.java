package io.barnabas.net.admin.health.rules;

import io.barnabas.net.admin.health.rules.Finding.Kind;
import java.util.Comparator;
import java.util.List;

/** The order in which an operator should deal with findings. */
final class FindingOrder {
    private static final String AWAIT_METADATA =
            "Do not restart a node that is fetching the metadata. It serves when it has caught up";

    private FindingOrder() {}

    /** Sorts by severity. An overtaken cluster can neither upload nor recover from its uploads, so that advice has to wait. */
    static List<Finding> of(List<Finding> findings, List<PartitionHealth> unavailable) {
        boolean isOvertaken = findings.stream().anyMatch(finding -> finding.kind() == Kind.STORAGE_OVERTAKEN);
        return findings.stream()
                .map(finding -> isOvertaken && needsOwnership(finding, unavailable) ? postponed(finding) : finding)
                .map(finding -> isOnlyBehind(finding, findings) ? advising(finding, AWAIT_METADATA) : finding)
                .sorted(Comparator.comparing(Finding::severity)
                        .thenComparing(finding ->
                                finding.kind() != Kind.NO_QUORUM && finding.kind() != Kind.STORAGE_OVERTAKEN))
                .toList();
    }

    private static boolean needsOwnership(Finding finding, List<PartitionHealth> unavailable) {
        return PartitionFindings.advisesRecovery(finding, unavailable)
                || (finding.kind() == Kind.REMOTE_STORAGE && finding.severity() != Severity.OK);
    }

    /** Whether the finding takes nodes for down that all run, and are fetching the metadata. */
    private static boolean isOnlyBehind(Finding finding, List<Finding> all) {
        return (finding.kind() == Kind.NODE_DOWN || finding.kind() == Kind.NODE_SILENT)
                && all.stream()
                        .filter(other -> other.kind() == Kind.METADATA_BEHIND)
                        .flatMap(other -> other.nodes().stream())
                        .toList()
                        .containsAll(finding.nodes());
    }

    private static Finding postponed(Finding finding) {
        return advising(
                finding,
                "First decide which copy of this cluster owns the remote storage, then check the status again");
    }

    private static Finding advising(Finding finding, String advice) {
        return new Finding(
                finding.severity(), finding.kind(), finding.text(), advice, finding.nodes(), finding.partitions());
    }
}
