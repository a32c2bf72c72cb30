package io.barnabas.net.feature.delay;

import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.NodeReport;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reports scheduled records that are not delivered in time. These are warnings: a cause in the cluster has its own finding. */
final class ScheduleFindings {

    private static final long MAX_OVERDUE_MS = 30_000;

    private ScheduleFindings() {}

    static List<Finding> of(Map<Integer, NodeReport> reports) {
        List<Finding> findings = new ArrayList<>();
        new TreeMap<>(reports)
                .forEach((node, report) -> new TreeMap<>(report.schedules()).forEach((name, condition) -> {
                    String topic = ScheduleTopics.targetName(name).orElse(name);
                    if (condition.hasFailed()
                            || condition.overdueMs() >= MAX_OVERDUE_MS
                            || condition.backlog() >= ScheduleCondition.MAX_BACKLOG) {
                        findings.add(new Finding(
                                Severity.WARNING,
                                Finding.Kind.DELIVERY_OVERDUE,
                                overdue(topic, condition),
                                "Delivery resumes when the cause is fixed. See 'barnabas delayed list " + topic
                                        + "' and the log of node " + node,
                                List.of(node),
                                List.of(name + ":0")));
                    }
                    if (condition.refused() > 0) {
                        findings.add(new Finding(
                                Severity.WARNING,
                                Finding.Kind.DELIVERY_REFUSED,
                                "Topic " + topic + " has rejected "
                                        + Words.count(condition.refused(), "scheduled record") + ".",
                                "'barnabas delayed list " + topic
                                        + "' shows the reason. Delivery is retried until you change the topic's"
                                        + " settings or cancel the records",
                                List.of(node),
                                List.of(name + ":0")));
                    }
                }));
        return findings;
    }

    private static String overdue(String topic, ScheduleCondition condition) {
        return "The delivery of scheduled records to topic " + topic
                + (condition.hasFailed() ? " has stopped" : " is " + condition.overdueMs() / 1_000 + " s behind")
                + (condition.backlog() == 0
                        ? ""
                        : ", with at least " + Words.count(condition.backlog(), "record") + " overdue")
                + (condition.obstacle().isEmpty()
                        ? ""
                        : ": " + condition.obstacle().replaceFirst("\\.$", ""))
                + ".";
    }
}
