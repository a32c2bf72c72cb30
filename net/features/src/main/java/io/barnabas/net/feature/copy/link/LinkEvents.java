package io.barnabas.net.feature.copy.link;

import io.barnabas.net.admin.message.Event;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.LinkWords;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.events.Conditions;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.feature.copy.link.status.LinkSurvey;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Records in the cluster's history when a link gets into trouble, and when it recovers. */
final class LinkEvents {

    private static final Duration STEP = Duration.ofSeconds(10);

    private LinkEvents() {}

    static Task task(PeerAccess broker, EventLog events) {
        Conditions conditions = new Conditions(events, Event.Kind.LINK);
        LinkSurvey survey = new LinkSurvey(broker);
        return new Task(
                        "recording the problems of links",
                        STEP,
                        () -> record(survey.all().get(), conditions))
                .onlyWhile(broker::leadsQuorum)
                .delayed();
    }

    static void record(List<LinkStatus> links, Conditions conditions) {
        conditions.retain(links.stream().map(LinkEvents::subject).collect(Collectors.toSet()));
        for (LinkStatus link : links) {
            String subject = subject(link);
            String problem = link.problems().stream()
                    .filter(one -> !one.kind().isNote())
                    .findFirst()
                    .map(LinkWords::text)
                    .orElse("");
            switch (link.condition()) {
                case CURRENT -> conditions.well(subject, "is current again");
                case ENDED -> conditions.well(subject, "has ended");
                case TROUBLED -> conditions.troubled(subject, "has problems", problem);
                case STOPPED ->
                    conditions.troubled(
                            subject,
                            link.state() == LinkStatus.State.PAUSED ? "is paused" : "is not mirroring",
                            problem);
                case BEHIND -> conditions.troubled(subject, "is lagging", LinkWords.behind(link));
            }
        }
    }

    private static String subject(LinkStatus link) {
        return "Link " + link.name();
    }
}
