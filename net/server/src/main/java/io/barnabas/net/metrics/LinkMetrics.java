package io.barnabas.net.metrics;

import static io.barnabas.net.client.ReportJson.label;

import io.barnabas.net.link.status.rules.LinkStatus;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics of links, which only the leader of the metadata quorum reports. A figure that is unknown has no series. */
final class LinkMetrics {

    private static final String LINK = "link";

    private LinkMetrics() {}

    static List<MetricSnapshot> of(List<LinkStatus> links) {
        Family conditions =
                new Family("barnabas_link_condition", "1 for the condition that a link is in", LINK, "condition");
        Family lag = new Family("barnabas_link_lag_seconds", "Time by which a link is behind its source", LINK);
        Family records = new Family("barnabas_link_lag_records", "Records by which a link is behind its source", LINK);
        Family topics = new Family(
                "barnabas_link_topic_lag_seconds", "Time by which a mirror topic is behind its source", LINK, "topic");
        Family ages = new Family(
                "barnabas_link_sync_age_seconds", "Time since a subject was last synchronized", LINK, "subject");
        Family problems = new Family("barnabas_link_problems", "Problems of a link by their kind", LINK, "kind");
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
                .map(Family::gauge)
                .toList();
    }

    private static void addSeconds(Family family, @Nullable Long ms, String... labels) {
        if (ms != null) {
            family.add(ms / 1_000.0, labels);
        }
    }
}
