package io.barnabas.net.metrics;

import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.net.client.ScheduleCondition;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Map;

/** The metrics of delayed delivery, which the leader of each schedule topic reports under the name of its target. */
final class ScheduleMetrics {

    private static final String TOPIC = "topic";

    private ScheduleMetrics() {}

    /** @param schedules the conditions by the name of the schedule topic */
    static List<MetricSnapshot> of(Map<String, ScheduleCondition> schedules) {
        Family waiting =
                new Family("barnabas_delayed_waiting_records", "Scheduled records that are not delivered yet", TOPIC);
        Family refused =
                new Family("barnabas_delayed_refused_records", "Waiting records that the topic has refused", TOPIC);
        Family overdue =
                new Family("barnabas_delayed_overdue_seconds", "Time for which a scheduled record has been due", TOPIC);
        Family delivered = new Family(
                "barnabas_delayed_delivered_records", "Scheduled records that this leader has delivered", TOPIC);
        schedules.forEach((name, condition) -> {
            String topic = ScheduleTopics.targetName(name).orElse(name);
            if (!condition.hasFailed()) {
                waiting.add(condition.waiting(), topic);
                refused.add(condition.refused(), topic);
                overdue.add(condition.overdueMs() / 1_000.0, topic);
            }
            delivered.add(condition.delivered(), topic);
        });
        return List.of(waiting.gauge(), refused.gauge(), overdue.gauge(), delivered.counter());
    }
}
