package io.barnabas.cli.link;

import io.barnabas.cli.shared.Counts;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.LinkWords;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The status of a link as text, and as the rows of tables. */
final class LinkStatusText {

    private static final String UNKNOWN = "unknown";
    private static final int LABEL_WIDTH = 9;

    private LinkStatusText() {}

    /** Returns a headline, the lag, the age of everything else, and the problems with their advice. */
    static List<String> lines(LinkStatus link) {
        List<String> lines = new ArrayList<>(List.of(headline(link)));
        if (isMirroring(link)) {
            lines.add(line("records", LinkWords.behind(link)));
            link.ageMs()
                    .forEach((subject, ms) ->
                            lines.add(line(subject.equals("acls") ? "ACLs" : subject, LinkWords.age(ms))));
        }
        for (LinkStatus.Problem problem : link.problems()) {
            lines.add(((problem.kind().isNote() ? "Note: " : "Problem: ") + LinkWords.text(problem) + " "
                            + problem.advice())
                    .strip());
        }
        return lines;
    }

    private static boolean isMirroring(LinkStatus link) {
        return link.state() == LinkStatus.State.ACTIVE || link.state() == LinkStatus.State.PAUSED;
    }

    private static String headline(LinkStatus link) {
        Instant since = Instant.ofEpochMilli(link.stateSinceMs()).truncatedTo(ChronoUnit.SECONDS);
        String topics = Counts.of(link.topics().size(), "topic") + " from " + link.source();
        return "Link " + link.name()
                + switch (link.state()) {
                    case ACTIVE ->
                        switch (link.condition()) {
                                    case CURRENT -> " is current: it mirrors ";
                                    case TROUBLED -> " has problems: it mirrors ";
                                    default -> " is behind: it mirrors ";
                                }
                                + topics;
                    case PAUSED -> " has been paused since " + since + ": it mirrored " + topics;
                    // A link forgets its topics when it is reversed.
                    case FAILED_OVER ->
                        " failed over at " + since
                                + (link.topics().isEmpty()
                                        ? ": its source was " + link.source()
                                        : ": it mirrored " + topics);
                    case REVERSING -> " has been reversing since " + since + ": it will mirror " + topics;
                    case OTHER -> " is in a state that this release does not know";
                };
    }

    private static String line(String label, String value) {
        return "  " + label + " ".repeat(Math.max(1, LABEL_WIDTH - label.length())) + value;
    }

    static List<Map<String, Object>> topics(LinkStatus link) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (LinkStatus.Topic topic : link.topics()) {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("topic", topic.name());
            row.put("partitions", topic.partitions().size());
            if (isMirroring(link)) {
                putLag(row, topic.lagMs(), topic.recordsBehind());
            }
            rows.add(row);
        }
        return rows;
    }

    static List<Map<String, Object>> partitions(LinkStatus link) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (LinkStatus.Topic topic : link.topics()) {
            for (LinkStatus.Partition partition : topic.partitions()) {
                Map<String, Object> row = new LinkedHashMap<>();
                row.put("partition", topic.name() + ":" + partition.partition());
                row.put("leader", orUnknown(partition.leader()));
                row.put("end", orUnknown(partition.end()));
                if (isMirroring(link)) {
                    row.put("sourceEnd", orUnknown(partition.sourceEnd()));
                    putLag(row, partition.lagMs(), partition.recordsBehind());
                } else {
                    row.put("forkOffset", orUnknown(partition.forkOffset()));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    private static void putLag(Map<String, Object> row, @Nullable Long lagMs, @Nullable Long records) {
        row.put("lag", lagMs == null ? UNKNOWN : LinkWords.time(lagMs));
        row.put("recordsBehind", orUnknown(records));
    }

    private static Object orUnknown(@Nullable Number figure) {
        return figure == null ? UNKNOWN : figure;
    }
}
