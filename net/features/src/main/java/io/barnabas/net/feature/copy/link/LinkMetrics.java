package io.barnabas.net.feature.copy.link;

import static io.barnabas.net.admin.field.ReportJson.label;

import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.broker.metrics.Family;
import io.barnabas.net.broker.metrics.Metric;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics of links, which only the leader of the metadata quorum reports. A figure that is unknown has no series. */
final class LinkMetrics {

    private LinkMetrics() {}

    static List<MetricSnapshot> of(List<LinkStatus> links) {
        Family conditions = new Family(Metric.LINK_CONDITION);
        Family lag = new Family(Metric.LINK_LAG);
        Family records = new Family(Metric.LINK_LAG_RECORDS);
        Family topics = new Family(Metric.LINK_TOPIC_LAG);
        Family ages = new Family(Metric.LINK_SYNC_AGE);
        Family problems = new Family(Metric.LINK_PROBLEMS);
        for (LinkStatus link : links) {
            String name = link.name();
            for (LinkStatus.Condition condition : LinkStatus.Condition.values()) {
                conditions.add(condition == link.condition() ? 1 : 0, name, label(condition));
            }
            addSeconds(lag, link.lagMs(), name);
            Stream.ofNullable(link.recordsBehind()).forEach(count -> records.add(count, name));
            link.topics().forEach(topic -> addSeconds(topics, topic.lagMs(), name, topic.name()));
            link.ageMs().forEach((subject, ms) -> addSeconds(ages, ms, name, subject));
            link.problems().stream()
                    .filter(problem -> !problem.kind().isNote())
                    .collect(Collectors.groupingBy(LinkStatus.Problem::kind, Collectors.counting()))
                    .forEach((kind, count) -> problems.add(count, name, label(kind)));
        }
        return Stream.of(conditions, lag, records, topics, ages, problems)
                .map(Family::snapshot)
                .toList();
    }

    private static void addSeconds(Family family, @Nullable Long ms, String... labels) {
        if (ms != null) {
            family.add(ms / 1_000.0, labels);
        }
    }
}
