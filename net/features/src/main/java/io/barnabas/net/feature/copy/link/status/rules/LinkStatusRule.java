package io.barnabas.net.feature.copy.link.status.rules;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.LinkStatus.Condition;
import io.barnabas.net.admin.message.link.LinkStatus.State;
import io.barnabas.net.admin.message.link.NodeLinkReport;
import io.barnabas.net.admin.message.link.PartitionReport;
import io.barnabas.net.admin.message.link.SyncReport;
import io.barnabas.net.admin.message.link.SyncReport.Subject;
import io.barnabas.net.common.text.CatchUp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the status of a link from the answers of the nodes. What no node knows, as after a restart while the source is down,
 * is taken from the link's checkpoint, which is older and so errs towards a larger lag. What neither has is unknown, and so
 * is every maximum or sum that it is a part of.
 */
public final class LinkStatusRule {

    /** The key of {@link LinkStatus#ageMs} for the lag of the schema registry's topic. */
    public static final String SCHEMAS = "schemas";

    private static final LinkProblem NO_LEADER = new LinkProblem(
            LinkProblem.Kind.NO_LEADER,
            "Mirror partitions have no leader in this cluster, or their leader does not respond.",
            "If this persists, run 'barnabas status' to find the cause.");

    private record Key(UUID topicId, int partition) {}

    private record Led(int node, PartitionReport report) {}

    private final LinkLayout layout;
    private final Link link;
    private final long nowMs;
    private final State state;
    private final Map<Key, Led> leaders = new HashMap<>();
    private final List<SyncReport> syncs = new ArrayList<>();
    private final Map<LinkProblem, List<String>> problems = new LinkedHashMap<>();

    private LinkStatusRule(LinkLayout layout, Map<Integer, NodeLinkReport> answers, long nowMs) {
        this.layout = layout;
        this.link = layout.link();
        this.nowMs = nowMs;
        this.state = switch (link.state()) {
            case ACTIVE -> State.ACTIVE;
            case PAUSED -> State.PAUSED;
            case FAILED_OVER -> State.FAILED_OVER;
            case REVERSING -> State.REVERSING;
        };
        answers.forEach((node, answer) -> {
            Optional.ofNullable(answer.sync()).ifPresent(syncs::add);
            // A node may not have heard yet that it no longer leads.
            answer.partitions()
                    .forEach(report -> leaders.merge(
                            new Key(report.topicId(), report.partition()),
                            new Led(node, report),
                            (one, other) ->
                                    one.report().leaderEpoch() >= other.report().leaderEpoch() ? one : other));
        });
    }

    /**
     * @param answers the answers by node; a node that is down or silent has none
     * @param nowMs when the nodes were asked, in milliseconds since 1970
     */
    public static LinkStatus status(LinkLayout layout, Map<Integer, NodeLinkReport> answers, long nowMs) {
        return new LinkStatusRule(layout, answers, nowMs).status();
    }

    /** Returns the trend of the records that the lagging partitions of all nodes lack. */
    public static CatchUp.Trend catchUp(Map<Integer, NodeLinkReport> answers) {
        return answers.values().stream()
                .flatMap(answer -> Stream.ofNullable(answer.catchUp()))
                .reduce(CatchUp.Trend.NONE, CatchUp.Trend::plus);
    }

    private boolean isMirroring() {
        return state == State.ACTIVE || state == State.PAUSED;
    }

    private LinkStatus status() {
        link.problems().forEach(stored -> problems.put(LinkProblem.of(stored), new ArrayList<>()));
        if (state != State.FAILED_OVER) {
            syncs.forEach(sync -> sync.problems().forEach(problem -> problems.put(problem, new ArrayList<>())));
        }
        List<LinkStatus.Topic> topics =
                layout.topics().stream().map(this::topic).toList();
        Map<String, @Nullable Long> ages = isMirroring() ? ages(topics) : Map.of();
        // A topic that the source has deleted gets no more records, and would hide the lag of the others.
        List<LinkStatus.Partition> partitions =
                partitionsWithout(kind -> kind == LinkProblem.Kind.TOPIC_DELETED, topics);
        List<LinkStatus.Partition> fetched = partitionsWithout(LinkProblem.Kind::stopsFetching, topics);
        // Without mirror topics, the link is as current as its last look for topics.
        Long topicsAgeMs = ages.get(label(Subject.TOPICS));
        boolean isEmpty = partitions.isEmpty();
        Long lagMs = isEmpty ? topicsAgeMs : total(partitions, LinkStatus.Partition::lagMs, Math::max);
        return new LinkStatus(
                link.name(),
                state,
                link.stateSinceMs(),
                String.join(",", link.source().addresses()),
                condition(lagMs, ages),
                lagMs,
                isEmpty && lagMs == null ? null : total(partitions, LinkStatus.Partition::recordsBehind, Long::sum),
                fetched.isEmpty() ? topicsAgeMs : total(fetched, LinkStatus.Partition::contactAgeMs, Math::max),
                ages,
                problems.entrySet().stream()
                        .sorted(Comparator.comparing(entry -> entry.getKey().kind()))
                        .map(entry -> new LinkStatus.Problem(
                                entry.getKey().kind(), entry.getKey().text(), advice(entry.getKey()), entry.getValue()))
                        .toList(),
                topics);
    }

    /** Returns the partitions whose leaders report no problem of the given kinds. */
    private List<LinkStatus.Partition> partitionsWithout(
            Predicate<LinkProblem.Kind> kinds, List<LinkStatus.Topic> topics) {
        List<LinkStatus.Partition> partitions = new ArrayList<>();
        for (int i = 0; i < topics.size(); i++) {
            UUID topicId = layout.topics().get(i).id();
            List<LinkStatus.Partition> ofTopic = topics.get(i).partitions();
            for (int number = 0; number < ofTopic.size(); number++) {
                Led led = leaders.get(new Key(topicId, number));
                LinkProblem problem =
                        led == null || !isMirroring() ? null : led.report().problem();
                if (problem == null || !kinds.test(problem.kind())) {
                    partitions.add(ofTopic.get(number));
                }
            }
        }
        return partitions;
    }

    /** Advice for a standby, such as to delete a mirror topic, would destroy records after a failover. */
    private String advice(LinkProblem problem) {
        return state == State.FAILED_OVER
                ? "This was found before the failover; 'barnabas link clear-gaps " + link.name()
                        + "' removes this message."
                : problem.advice();
    }

    private Condition condition(@Nullable Long lagMs, Map<String, @Nullable Long> ages) {
        if (state == State.FAILED_OVER) {
            return Condition.ENDED;
        }
        if (problems.keySet().stream().anyMatch(problem -> !problem.kind().isNote())) {
            return Condition.TROUBLED;
        }
        if (state != State.ACTIVE) {
            return Condition.STOPPED;
        }
        return Stream.of(lagMs, ages.get(label(Subject.TOPICS)), ages.get(label(Subject.GROUPS)))
                        .allMatch(ms -> ms != null && ms <= layout.maxLagMs())
                ? Condition.CURRENT
                : Condition.BEHIND;
    }

    private LinkStatus.Topic topic(LinkLayout.Topic topic) {
        link.mirror(topic.id())
                .map(mirror -> GapProblems.of(link.name(), topic.name(), mirror.gaps()))
                .ifPresent(gaps -> gaps.forEach((problem, stopped) -> addStored(topic, problem, stopped)));
        List<LinkStatus.Partition> partitions = IntStream.range(0, topic.partitions())
                .mapToObj(number -> partition(topic, number))
                .toList();
        return new LinkStatus.Topic(
                topic.name(),
                total(partitions, LinkStatus.Partition::lagMs, Math::max),
                total(partitions, LinkStatus.Partition::recordsBehind, Long::sum),
                partitions);
    }

    /** Leaves out the partitions whose leaders report the same kind of problem, with more detail. */
    private void addStored(LinkLayout.Topic topic, LinkProblem problem, List<Integer> stopped) {
        if (stopped.isEmpty()) {
            problems.put(problem, new ArrayList<>());
        }
        for (int number : stopped) {
            Led led = leaders.get(new Key(topic.id(), number));
            LinkProblem reported =
                    led == null || !isMirroring() ? null : led.report().problem();
            if (reported == null || reported.kind() != problem.kind()) {
                problems.computeIfAbsent(problem, _ -> new ArrayList<>()).add(topic.name() + ":" + number);
            }
        }
    }

    private LinkStatus.Partition partition(LinkLayout.Topic topic, int number) {
        Led led = leaders.get(new Key(topic.id(), number));
        Integer leader = led == null ? null : led.node();
        Long end = led == null ? null : known(led.report().end());
        if (!isMirroring()) {
            Long fork = known(link.mirror(topic.id())
                    .map(mirror -> mirror.forkOffset(number))
                    .orElse(OptionalLong.empty())
                    .orElse(-1));
            return new LinkStatus.Partition(number, leader, end, null, null, null, null, fork);
        }
        LinkProblem problem = led == null ? NO_LEADER : led.report().problem();
        if (problem != null && !isReportedForTopics(problem.kind())) {
            problems.computeIfAbsent(problem, _ -> new ArrayList<>()).add(topic.name() + ":" + number);
        }
        Long sourceEnd = led == null ? null : known(led.report().sourceEnd());
        return new LinkStatus.Partition(
                number,
                leader,
                end,
                sourceEnd,
                reportedOrStored(
                        led, PartitionReport::lagMs, link.caughtUpMs(topic.id()).orElse(0)),
                end == null || sourceEnd == null ? null : Long.valueOf(Math.max(0, sourceEnd - end)),
                reportedOrStored(led, PartitionReport::contactAgeMs, syncedMs(CheckpointRule.CONTACT)),
                null);
    }

    /** The fetchers and the synchronizer both notice that the original of a topic is gone. */
    private boolean isReportedForTopics(LinkProblem.Kind kind) {
        return (kind == LinkProblem.Kind.TOPIC_RECREATED || kind == LinkProblem.Kind.TOPIC_DELETED)
                && syncs.stream().flatMap(sync -> sync.problems().stream()).anyMatch(problem -> problem.kind() == kind);
    }

    private @Nullable Long reportedOrStored(@Nullable Led led, Function<PartitionReport, Long> age, long storedAtMs) {
        Long reported = led == null ? null : known(age.apply(led.report()));
        return reported != null ? reported : since(storedAtMs);
    }

    private Map<String, @Nullable Long> ages(List<LinkStatus.Topic> topics) {
        Map<String, @Nullable Long> ages = new LinkedHashMap<>();
        for (Subject subject : Subject.values()) {
            if (subject != Subject.OTHER) {
                ages.put(
                        label(subject),
                        syncs.stream()
                                .flatMap(sync -> Stream.ofNullable(sync.ageMs().get(subject)))
                                .min(Comparator.naturalOrder())
                                .orElse(since(syncedMs(label(subject)))));
            }
        }
        topics.stream()
                .filter(topic -> topic.name().equals(TopicNames.SCHEMAS))
                .forEach(topic -> ages.put(SCHEMAS, topic.lagMs()));
        return ages;
    }

    private long syncedMs(String subject) {
        return link.checkpoint().syncedMs().getOrDefault(subject, 0L);
    }

    /** A moment that is not in the past was stored by a node whose clock is ahead, and says nothing. */
    private @Nullable Long since(long atMs) {
        return atMs > 0 && atMs < nowMs ? Long.valueOf(nowMs - atMs) : null;
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : Long.valueOf(value);
    }

    private static @Nullable Long total(
            List<LinkStatus.Partition> partitions,
            Function<LinkStatus.Partition, @Nullable Long> figure,
            LongBinaryOperator combine) {
        long total = 0;
        for (LinkStatus.Partition partition : partitions) {
            Long value = figure.apply(partition);
            if (value == null) {
                return null;
            }
            total = combine.applyAsLong(total, value);
        }
        return total;
    }

    private static String label(Subject subject) {
        return subject.name().toLowerCase(Locale.ROOT);
    }
}
