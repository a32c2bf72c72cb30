package io.barnabas.net.admin.health.rules;

import io.barnabas.net.admin.report.SetAsideSummary;
import io.barnabas.net.admin.report.StorageCondition;
import io.barnabas.net.admin.report.StorageReport;
import io.barnabas.net.common.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the logs that nodes have set aside instead of erasing them, and the new copies that have no room beside them. */
final class SetAsideFindings {

    private SetAsideFindings() {}

    static List<Finding> of(Map<Integer, NodeReport> reports) {
        return reports.entrySet().stream()
                .filter(report -> report.getValue().setAside().count() > 0)
                .flatMap(report -> Stream.concat(
                        pausedCopies(report.getKey(), report.getValue().setAside()).stream(),
                        Stream.of(of(report.getKey(), report.getValue().setAside()))))
                .toList();
    }

    private static Finding of(int node, SetAsideSummary logs) {
        return new Finding(
                Severity.WARNING,
                Finding.Kind.SET_ASIDE,
                "Node " + node + " has set aside " + Words.count(logs.count(), "log") + " with "
                        + Words.size(logs.bytes()) + " (" + logs.partitions()
                        + "), which may hold records that no replica has.",
                "Run 'barnabas set-aside list', then restore or delete the files; see"
                        + " docs/operate/recover/set-aside-files.md",
                List.of(node),
                List.of());
    }

    private static Optional<Finding> pausedCopies(int node, SetAsideSummary logs) {
        return Optional.of(logs.pausedCopies())
                .filter(partitions -> !partitions.isEmpty())
                .map(partitions -> new Finding(
                        Severity.WARNING,
                        Finding.Kind.SET_ASIDE,
                        "Node " + node + " has paused copying " + partitions + ", because the new copy and the"
                                + " set-aside files together would fill its disk.",
                        "Free space on that disk, or move the replica to another node with 'barnabas partition move'."
                                + " 'barnabas set-aside delete' makes room too, but those files may be the only"
                                + " second copy of the records",
                        List.of(node),
                        List.of()));
    }

    /** Returns the finding for the directories that the remote storage keeps for the same reason. */
    static Optional<Finding> inBucket(StorageReport storage) {
        return storage.backup()
                .map(StorageCondition.Backup::kept)
                .filter(kept -> !kept.isEmpty())
                .map(
                        kept -> Finding.of(
                                Severity.WARNING,
                                Finding.Kind.SET_ASIDE,
                                "The remote storage keeps directories that no topic uses, and that may hold the last copy of records: "
                                        + String.join(", ", kept)
                                        + (kept.size() < StorageCondition.Backup.MAX_KEPT
                                                ? "."
                                                : ", and perhaps more."),
                                "Restore the records that you need, and then delete the directories; see docs/operate/back-up.md"));
    }
}
