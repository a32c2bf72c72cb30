package io.barnabas.net.feature.share;

import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.broker.health.rules.Finding;
import io.barnabas.net.broker.health.rules.NodeReport;
import io.barnabas.net.broker.health.rules.Severity;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reports records that a share group has given up, and that cannot be written to its dead letter topic. */
final class DeadLetterFindings {

    private DeadLetterFindings() {}

    static List<Finding> of(Map<Integer, NodeReport> reports) {
        return new TreeMap<>(reports)
                .entrySet().stream()
                        .flatMap(report ->
                                report.getValue().deadLetters().stream().map(stuck -> finding(report.getKey(), stuck)))
                        .toList();
    }

    private static Finding finding(int node, DeadLetterCondition stuck) {
        String partition = stuck.topic() + ":" + stuck.partition();
        return new Finding(
                Severity.WARNING,
                Finding.Kind.DEAD_LETTERS_UNWRITTEN,
                Words.count(stuck.records(), "dead letter") + " of group " + Controls.line(stuck.group())
                        + " cannot be written to "
                        + stuck.destination() + ", starting with offset " + stuck.offset() + " of " + partition + ": "
                        + stuck.reason().replaceFirst("\\.$", "") + ".",
                "Writing is retried, and until then " + stuck.topic()
                        + " grows without retention or compaction. Fix the cause, or set the group's"
                        + " errors.deadletterqueue.copy.record.enable to false for dead letters without content",
                List.of(node),
                List.of(partition));
    }
}
