package io.barnabas.net.link.failover.rules;

import io.barnabas.net.link.report.LinkProblem;
import io.barnabas.net.link.status.rules.LinkStatus;
import io.barnabas.net.link.status.rules.LinkWords;
import io.barnabas.net.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Decides whether a drain can take its next step. */
public final class DrainRule {

    /** The source is closed only when the rest takes about this long to copy, since its producers fail from then on. */
    static final long MAX_LAG_MS = 5_000;

    /** Problems that do not go away without an operator. */
    private static final Set<LinkProblem.Kind> BLOCKING = Set.of(
            LinkProblem.Kind.AUTHENTICATION,
            LinkProblem.Kind.AUTHORIZATION,
            LinkProblem.Kind.WRONG_CLUSTER,
            LinkProblem.Kind.DIVERGED,
            LinkProblem.Kind.TOPIC_RECREATED,
            LinkProblem.Kind.TOPIC_DELETED,
            LinkProblem.Kind.TOPIC_CONFLICT);

    private DrainRule() {}

    /** Whether a problem concerns something that the source cannot give, so that no drain can bring it. */
    public static boolean isPermanentLoss(LinkProblem.Kind kind) {
        return kind == LinkProblem.Kind.GAP || kind.isNote();
    }

    /** Returns the reason why a link cannot be drained, however long one waits. */
    public static Optional<String> refusal(LinkStatus link) {
        return link.problems().stream()
                .filter(problem -> BLOCKING.contains(problem.kind()))
                .findFirst()
                .map(problem -> (LinkWords.text(problem) + " " + problem.advice()).strip());
    }

    /** Returns what the link has to do before the source is closed; empty when it is near enough. */
    public static Optional<String> beforeClosing(LinkStatus link) {
        Optional<String> problem = link.problems().stream()
                .filter(one -> !isPermanentLoss(one.kind()))
                .findFirst()
                .map(LinkWords::text);
        Long lagMs = link.lagMs();
        if (problem.isEmpty() && lagMs != null && lagMs <= MAX_LAG_MS) {
            return Optional.empty();
        }
        return Optional.of(
                "the link to catch up" + problem.map(text -> ": " + text).orElse(""));
    }

    /**
     * Returns the partitions that do not end here where they end at the source, by name. An end that is unknown on either
     * side is not an equal one.
     */
    public static List<String> incomplete(
            List<TopicPartition> partitions, Map<TopicPartition, Long> sourceEnds, Map<TopicPartition, Long> ends) {
        List<String> names = new ArrayList<>();
        for (TopicPartition id : partitions) {
            Long end = ends.get(id);
            if (end == null || !end.equals(sourceEnds.get(id))) {
                names.add(id.topic() + ":" + id.partition());
            }
        }
        return names.stream().sorted().toList();
    }

    /** Describes the wait for the last records of some partitions, with the cause if the link knows one. */
    public static String lastRecords(List<String> partitions, LinkStatus link) {
        return "the last records of " + Words.some(partitions)
                + link.problems().stream()
                        .filter(problem -> !isPermanentLoss(problem.kind()))
                        .findFirst()
                        .map(problem -> ": " + LinkWords.text(problem))
                        .orElse("");
    }
}
