package io.barnabas.net.feature.copy.link.failover.rules;

import io.barnabas.net.admin.message.link.FailoverReport;
import io.barnabas.net.admin.message.link.FailoverReport.Obstacle;
import io.barnabas.net.admin.message.link.FailoverReport.Outcome;
import io.barnabas.net.admin.message.link.FailoverReport.Partition;
import io.barnabas.net.admin.message.link.LedMirror;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.LinkWords;
import io.barnabas.net.common.text.SkippedInput;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Makes the report of a failover, which says what may be lost. A figure that is unknown is called so, and makes every sum
 * unknown that it is a part of.
 *
 * @param before the status of the link just before the failover
 * @param selection the link's {@code --topic} options; empty for all topics
 * @param partitions all partitions of the link's topics
 * @param ends the fork offsets that are known, or in a dry run the present ends
 * @param leaders the partitions whose leaders have answered
 */
public record FailoverRule(
        LinkStatus before,
        List<String> selection,
        List<TopicPartition> partitions,
        Map<TopicPartition, Long> ends,
        Map<TopicPartition, LedMirror> leaders) {

    private static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    /** Problems that the figures of the report already show. */
    private static final Set<LinkProblem.Kind> IN_FIGURES =
            Set.of(LinkProblem.Kind.SOURCE_UNREACHABLE, LinkProblem.Kind.NO_LEADER);

    /** Problems with records that group offsets do not wait for. */
    private static final Set<LinkProblem.Kind> NOT_AWAITED = Set.of(
            LinkProblem.Kind.AUTHORIZATION,
            LinkProblem.Kind.DIVERGED,
            LinkProblem.Kind.GAP,
            LinkProblem.Kind.TOPIC_CONFLICT,
            LinkProblem.Kind.TOPIC_RECREATED,
            LinkProblem.Kind.WRITE_FAILED);

    /** Returns the report of a failover without a drain, of its rehearsal, or of its repetition. */
    public FailoverReport report(Outcome outcome, @Nullable Boolean sourceAnswers, List<String> notes) {
        List<Partition> rows = rows(outcome);
        Long lagMs = largestLagMs();
        List<String> losses = new ArrayList<>();
        losses.add(missingRecords(rows));
        losses.add(recentRecords(lagMs));
        losses.add("Transactions that span partitions may be incomplete here, because each partition is"
                + " mirrored independently.");
        problems(false).forEach(losses::add);
        if (before.state() == LinkStatus.State.PAUSED && outcome != Outcome.ALREADY_FAILED_OVER) {
            losses.add("The link is paused, so it may not know all topics that it has not mirrored.");
        }
        losses.addAll(otherSubjects());
        return new FailoverReport(
                before.name(),
                before.source(),
                outcome,
                sourceAnswers,
                lagMs,
                // Without any partition, a link that has never seen its source would seem to lack nothing.
                rows.stream().anyMatch(row -> row.missingOffsets() == null)
                                || (rows.isEmpty() && before.lagMs() == null)
                        ? null
                        : Long.valueOf(missing(rows)),
                before.ageMs(),
                losses,
                Stream.concat(notes.stream(), selectionNote()).toList(),
                rows);
    }

    /**
     * Returns the report of a drain. Only what the link could never mirror is lost, and what the source took in the last moment.
     *
     * @param sourceEnds the source's ends after the failover; one is missing when the source did not answer
     */
    public FailoverReport drained(Map<TopicPartition, Long> sourceEnds, List<String> queueLosses, List<String> notes) {
        List<Partition> rows = partitions.stream()
                .sorted(ORDER)
                .map(id -> row(id, sourceEnds.get(id), null, Outcome.DRAINED))
                .toList();
        boolean isKnown = rows.stream().allMatch(row -> row.missingOffsets() != null);
        List<String> losses = new ArrayList<>();
        if (!isKnown || missing(rows) > 0) {
            losses.add(missingRecords(rows));
        }
        problems(true).forEach(losses::add);
        losses.addAll(queueLosses);
        return new FailoverReport(
                before.name(),
                before.source(),
                Outcome.DRAINED,
                isKnown,
                isKnown && missing(rows) == 0 ? Long.valueOf(0) : null,
                isKnown ? Long.valueOf(missing(rows)) : null,
                before.ageMs(),
                losses,
                Stream.concat(notes.stream(), selectionNote()).toList(),
                rows);
    }

    /** Returns the report of the rehearsal of a drain, with the present figures of the link. */
    public FailoverReport drainRehearsal(List<String> queueLosses, List<String> notes) {
        FailoverReport now = report(Outcome.DRY_RUN, true, notes);
        return new FailoverReport(
                now.link(),
                now.source(),
                now.outcome(),
                now.sourceAnswers(),
                now.lagMs(),
                now.missingOffsets(),
                now.ageMs(),
                Stream.concat(problems(true), queueLosses.stream()).toList(),
                now.notes(),
                now.partitions());
    }

    private List<Partition> rows(Outcome outcome) {
        Map<TopicPartition, LinkStatus.Partition> known = new HashMap<>();
        before.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(one -> known.put(new TopicPartition(topic.name(), one.partition()), one)));
        return partitions.stream()
                .sorted(ORDER)
                .map(id -> {
                    LinkStatus.Partition status = known.get(id);
                    return status == null
                            ? row(id, null, null, outcome)
                            : row(id, status.sourceEnd(), status.lagMs(), outcome);
                })
                .toList();
    }

    private Partition row(TopicPartition id, @Nullable Long sourceEnd, @Nullable Long lagMs, Outcome outcome) {
        Long end = ends.get(id);
        Obstacle obstacle = obstacle(leaders.get(id), outcome);
        return new Partition(
                id.topic(),
                id.partition(),
                end,
                sourceEnd,
                end == null || sourceEnd == null ? null : Long.valueOf(Math.max(0, sourceEnd - end)),
                lagMs,
                obstacle == null,
                obstacle);
    }

    private static @Nullable Obstacle obstacle(@Nullable LedMirror leader, Outcome outcome) {
        if (leader == null) {
            return Obstacle.NO_LEADER;
        }
        if (!leader.isOpen() && outcome != Outcome.DRY_RUN) {
            return Obstacle.NOT_OPEN;
        }
        return leader.canCommit() ? null : Obstacle.TOO_FEW_REPLICAS;
    }

    private static long missing(List<Partition> rows) {
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(row.missingOffsets()))
                .mapToLong(Long::longValue)
                .sum();
    }

    private String missingRecords(List<Partition> rows) {
        if (rows.isEmpty()) {
            return "The link has no mirror topics, so none of the source's records are here.";
        }
        List<String> unknown = new ArrayList<>();
        List<String> behind = new ArrayList<>();
        for (Partition row : rows) {
            Long missing = row.missingOffsets();
            if (missing == null) {
                unknown.add(row.name());
            } else if (missing > 0) {
                behind.add(row.name());
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!behind.isEmpty()) {
            // Markers and aborted transactions take offsets too.
            sentences.add("Up to " + Words.count(missing(rows), "record") + " that the source was known to have did not"
                    + " arrive, in " + Words.some(behind) + ".");
        }
        if (!unknown.isEmpty()) {
            sentences.add("The number of missing records is unknown for " + Words.some(unknown) + ".");
        }
        if (sentences.isEmpty()
                && before.problems().stream()
                        .anyMatch(problem -> !problem.kind().isNote() && !IN_FIGURES.contains(problem.kind()))) {
            return "The mirror topics have reached the last known end offsets of the source, but the link has the problems below.";
        }
        return sentences.isEmpty()
                ? "All records that the source was known to have are here, but the source may have"
                        + " accepted more since."
                : String.join(" ", sentences);
    }

    /** The link's lag leaves out the topics that the source has deleted, but their last records can be missing too. */
    private @Nullable Long largestLagMs() {
        Long largest = before.lagMs();
        for (LinkStatus.Topic topic : before.topics()) {
            Long lagMs = topic.lagMs();
            largest = largest == null || lagMs == null ? null : Long.valueOf(Math.max(largest, lagMs));
        }
        return largest;
    }

    private String recentRecords(@Nullable Long lagMs) {
        Long contactMs = before.contactAgeMs();
        return (lagMs == null
                        ? "It is unknown when this cluster last had all records of the source, so records of any age may be missing."
                        : "Records that the source accepted in the last " + LinkWords.time(lagMs)
                                + " before the failover may be missing.")
                + (contactMs == null
                        ? ""
                        : " The source last responded " + LinkWords.time(contactMs) + " before the failover.");
    }

    /** @param isDrained whether the problems that only delay the copying are over */
    private Stream<String> problems(boolean isDrained) {
        return before.problems().stream()
                .filter(problem ->
                        isDrained ? DrainRule.isPermanentLoss(problem.kind()) : !IN_FIGURES.contains(problem.kind()))
                .map(LinkWords::text);
    }

    private List<String> otherSubjects() {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                age("topics", "Topics, partitions and settings") + "; any that were added since then are missing.");
        sentences.add(age("groups", "Group offsets")
                + "; consumers will reprocess the records that they have consumed since then.");
        // The lag is unknown while a topic is copied again, and offsets from before that may remain.
        if (before.lagMs() == null || before.problems().stream().anyMatch(one -> NOT_AWAITED.contains(one.kind()))) {
            sentences.add(SkippedInput.warning("a topic that has a problem or has never caught up")
                    + " This can affect any group in 'barnabas group list'.");
        }
        sentences.add(age("users", "Users") + "; " + age("acls", "ACLs") + "; " + age("quotas", "quotas") + ".");
        if (before.ageMs().containsKey("schemas")) {
            sentences.add(age("schemas", "Schemas")
                    + "; records may refer to schemas that have not arrived. This cluster's registry skips a range"
                    + " of ids, so that the ids of those schemas are not reused.");
        }
        return sentences;
    }

    private String age(String subject, String name) {
        Long ms = before.ageMs().get(subject);
        return name + (ms == null ? " are of unknown age" : " are " + LinkWords.time(ms) + " old");
    }

    private Stream<String> selectionNote() {
        return selection.isEmpty()
                ? Stream.of()
                : Stream.of("The link selects only " + Words.some(selection)
                        + ": other topics of the source are not here.");
    }
}
