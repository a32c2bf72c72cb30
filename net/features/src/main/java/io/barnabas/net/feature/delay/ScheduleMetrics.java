package io.barnabas.net.feature.delay;

import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.broker.metrics.Family;
import io.barnabas.net.broker.metrics.Metric;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Map;

/** The metrics of delayed delivery, which the leader of each schedule topic reports under the name of its target. */
final class ScheduleMetrics {

    private ScheduleMetrics() {}

    /** @param schedules the conditions by the name of the schedule topic */
    static List<MetricSnapshot> of(Map<String, ScheduleCondition> schedules) {
        Family waiting = new Family(Metric.DELAYED_WAITING);
        Family refused = new Family(Metric.DELAYED_REFUSED);
        Family overdue = new Family(Metric.DELAYED_OVERDUE);
        Family delivered = new Family(Metric.DELAYED_DELIVERED);
        schedules.forEach((name, condition) -> {
            String topic = ScheduleTopics.targetName(name).orElse(name);
            if (!condition.hasFailed()) {
                waiting.add(condition.waiting(), topic);
                refused.add(condition.refused(), topic);
                overdue.add(condition.overdueMs() / 1_000.0, topic);
            }
            delivered.add(condition.delivered(), topic);
        });
        return List.of(waiting.snapshot(), refused.snapshot(), overdue.snapshot(), delivered.snapshot());
    }
}
