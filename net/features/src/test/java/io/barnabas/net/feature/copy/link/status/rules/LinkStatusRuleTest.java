package io.barnabas.net.feature.copy.link.status.rules;

import static io.barnabas.net.admin.message.link.PartitionReport.UNKNOWN;
import static io.barnabas.net.feature.copy.link.sync.rules.SourceEvidence.agreedWithinMs;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.Link.State;
import io.barnabas.metadata.rules.image.LinkCheckpoint;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.LinkStatus.Condition;
import io.barnabas.net.admin.message.link.LinkWords;
import io.barnabas.net.admin.message.link.NodeLinkReport;
import io.barnabas.net.admin.message.link.PartitionReport;
import io.barnabas.net.admin.message.link.SyncReport;
import io.barnabas.net.admin.message.link.SyncReport.Subject;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.feature.copy.link.LinkFindings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkStatusRuleTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final UUID ORDERS = new UUID(7, 11);
    private static final LinkCheckpoint NONE = LinkCheckpoint.NONE;
    private static final SyncReport SYNCED = sync();
    private static final LinkProblem DOWN =
            new LinkProblem(LinkProblem.Kind.SOURCE_UNREACHABLE, "The source does not answer.", "Check it");

    private static final Map<Integer, NodeLinkReport> HEALTHY = Map.of(
            1, node(SYNCED, report(0, 100, 220, 400)),
            2, node(null, report(1, 50, 50, 100)));

    /** The answer of a node that has restarted, and has not reached the source since. */
    private static final Map<Integer, NodeLinkReport> RESTARTED = Map.of(
            1,
            node(
                    new SyncReport(Map.of(), List.of()),
                    report(0, 100, UNKNOWN, UNKNOWN),
                    report(1, 50, UNKNOWN, UNKNOWN)));

    private static SyncReport sync(LinkProblem... problems) {
        return new SyncReport(Map.of(Subject.TOPICS, 1_000L, Subject.GROUPS, 2_000L), List.of(problems));
    }

    private static PartitionReport report(int partition, long end, long sourceEnd, long lagMs) {
        return new PartitionReport(ORDERS, partition, 3, end, sourceEnd, lagMs, lagMs, null);
    }

    private static NodeLinkReport node(SyncReport sync, PartitionReport... partitions) {
        return new NodeLinkReport(List.of(partitions), sync, null);
    }

    private static List<Finding> findings(List<LinkStatus> links) {
        return links.stream()
                .flatMap(link -> LinkFindings.of(link, CatchUp.Trend.NONE).stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"3000, about 30 seconds left", "-3000, the gap is growing"})
    void aLaggingLinkSaysWhenItWillHaveCaughtUp(long gained, String words) throws Exception {
        NodeLinkReport lagging = new NodeLinkReport(
                List.of(report(0, 100, 3_100, 400_000)), SYNCED, new CatchUp.Trend(3_000, gained, 30_000));
        Map<Integer, NodeLinkReport> answers = Map.of(
                1,
                ReportJson.read(ReportJson.write(lagging), NodeLinkReport.class),
                2,
                node(null, report(1, 50, 50, 100)));

        assertThat(LinkFindings.of(active(answers), LinkStatusRule.catchUp(answers))
                        .orElseThrow()
                        .text())
                .contains("; " + words + "; groups synced");
    }

    private static LinkLayout link(State state, int partitions, LinkCheckpoint checkpoint) {
        return link(state, partitions, checkpoint, 5);
    }

    /** @param grownAt the index at which the link got the topic's last partitions */
    private static LinkLayout link(State state, int partitions, LinkCheckpoint checkpoint, long grownAt) {
        List<Long> forks = state == State.FAILED_OVER ? List.of(90L, MirrorTopic.UNKNOWN_FORK) : List.of();
        LinkSource source = new LinkSource("cluster", List.of("paris-1:9092"), Map.of());
        return new LinkLayout(
                new Link(
                        new UUID(1, 1),
                        "paris",
                        1,
                        new Link.Definition(source, List.of(), Optional.empty()),
                        state,
                        NOW,
                        partitions == 0 ? Map.of() : Map.of(ORDERS, new MirrorTopic("", grownAt, forks)),
                        checkpoint,
                        Set.of(),
                        List.of()),
                partitions == 0 ? List.of() : List.of(new LinkLayout.Topic("orders", ORDERS, partitions)),
                grownAt,
                60_000);
    }

    private static LinkStatus active(Map<Integer, NodeLinkReport> answers) {
        return LinkStatusRule.status(link(State.ACTIVE, 2, NONE), answers, NOW);
    }

    private static LinkCheckpoint checkpoint() {
        return CheckpointRule.next(link(State.ACTIVE, 2, NONE), active(HEALTHY), NOW)
                .orElseThrow();
    }

    @Test
    void theLagIsTheLargestOfThePartitionsAndTheRecordsAreTheirSum() throws IOException {
        LinkStatus status = active(HEALTHY);

        assertThat(LinkWords.behind(status)).isEqualTo("0.4 s and 120 records behind");
        assertThat(status.condition()).isEqualTo(Condition.CURRENT);
        assertThat(status.ageMs()).containsEntry("groups", 2_000L).containsEntry("users", null);
        assertThat(findings(List.of(status))).isEmpty();
        assertThat(ReportJson.read(ReportJson.write(status), LinkStatus.class)).isEqualTo(status);
        assertThat(ReportJson.read(ReportJson.write(HEALTHY.get(1)), NodeLinkReport.class))
                .isEqualTo(HEALTHY.get(1));
    }

    @Test
    void aPartitionWithoutAnAnswerMakesTheLagUnknown() {
        LinkStatus status = active(Map.of(1, HEALTHY.get(1)));

        assertThat(status.lagMs()).isNull();
        assertThat(status.recordsBehind()).isNull();
        assertThat(status.topics().getFirst().partitions().getFirst().lagMs()).isEqualTo(400);
        assertThat(status.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(LinkProblem.Kind.NO_LEADER);
            assertThat(problem.partitions()).containsExactly("orders:1");
        });
        assertThat(status.condition()).isEqualTo(Condition.TROUBLED);
    }

    @Test
    void afterARestartTheCheckpointGivesLagAndAges() {
        LinkLayout link = link(State.ACTIVE, 2, checkpoint());
        LinkStatus status = LinkStatusRule.status(link, RESTARTED, NOW + 90_000);

        assertThat(status.lagMs()).isEqualTo(90_400);
        assertThat(status.ageMs()).containsEntry("groups", 92_000L);
        assertThat(LinkWords.behind(status))
                .isEqualTo("91 s and an unknown number of records behind; the source last responded 91 s ago");
        assertThat(status.condition()).isEqualTo(Condition.BEHIND);
        assertThat(CheckpointRule.next(link, status, NOW + 90_000)).isEmpty();
        assertThat(LinkStatusRule.status(link, Map.of(), NOW + 90_000).lagMs()).isEqualTo(90_400);
        assertThat(active(RESTARTED).lagMs()).isNull();
    }

    @Test
    void theCheckpointAdvancesWithTheLink() {
        LinkLayout link = link(State.ACTIVE, 2, checkpoint());
        LinkStatus later = LinkStatusRule.status(link, HEALTHY, NOW + 10_000);

        assertThat(CheckpointRule.next(link, later, NOW + 10_000).map(next -> next.caughtUpMs()))
                .contains(NOW + 9_600);
    }

    @Test
    void aCheckpointSaysNothingAboutLaterPartitionsNorWhenItLiesAhead() {
        assertThat(LinkStatusRule.status(link(State.ACTIVE, 3, checkpoint(), 6), HEALTHY, NOW + 1_000)
                        .lagMs())
                .isNull();
        assertThat(LinkStatusRule.status(link(State.ACTIVE, 2, checkpoint()), RESTARTED, NOW - 5_000)
                        .lagMs())
                .isNull();
    }

    @Test
    void theLeaderWithTheHigherEpochCounts() {
        PartitionReport deposed = new PartitionReport(ORDERS, 0, 2, 10, 10, 70_000, 70_000, DOWN);
        for (int node : List.of(0, 3)) {
            Map<Integer, NodeLinkReport> answers = new TreeMap<>(HEALTHY);
            answers.put(node, node(null, deposed));

            assertThat(active(answers)).isEqualTo(active(HEALTHY));
        }
    }

    @Test
    void equalProblemsAreOneAndOnlyWarn() {
        LinkStatus status = active(Map.of(
                1,
                node(
                        sync(DOWN),
                        new PartitionReport(ORDERS, 0, 3, 100, 100, 30_000, 30_000, DOWN),
                        new PartitionReport(ORDERS, 1, 3, 50, 50, 30_000, 30_000, DOWN))));

        assertThat(findings(List.of(status))).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.WARNING);
            assertThat(finding.line())
                    .isEqualTo("Link paris has 1 problem (30 s and at least 0 records behind; the source last responded"
                            + " 30 s ago). The source does not answer. Affected: orders:0, orders:1."
                            + " See 'barnabas link status paris'");
        });
    }

    private static LinkStatus withStoppedPartition(LinkProblem.Kind kind, PartitionReport other) {
        LinkProblem problem = new LinkProblem(kind, "The partition is not mirrored.", "");
        return active(
                Map.of(1, node(SYNCED, other, new PartitionReport(ORDERS, 1, 3, 50, 50, 393_000, 393_000, problem))));
    }

    @Test
    void whatTheSourceHasDeletedIsNotBehind() {
        LinkStatus status = withStoppedPartition(LinkProblem.Kind.TOPIC_DELETED, report(0, 100, 220, 400));

        assertThat(LinkWords.behind(status)).isEqualTo("0.4 s and at least 120 records behind");
        assertThat(status.topics().getFirst().lagMs()).isEqualTo(393_000);
        assertThat(status.condition()).isEqualTo(Condition.TROUBLED);
        assertThat(LinkWords.behind(withStoppedPartition(LinkProblem.Kind.TOPIC_DELETED, report(0, 100, 100, 30_000))))
                .isEqualTo("30 s and at least 0 records behind; the source last responded 30 s ago");
    }

    @Test
    void aSourceThatRefusesOnePartitionIsNotSilent() {
        for (LinkProblem.Kind kind :
                List.of(LinkProblem.Kind.AUTHORIZATION, LinkProblem.Kind.DIVERGED, LinkProblem.Kind.TOPIC_RECREATED)) {
            assertThat(LinkWords.behind(withStoppedPartition(kind, report(0, 100, 220, 400))))
                    .isEqualTo("393 s and at least 120 records behind");
        }
    }

    @Test
    void aNoteIsNoProblemButOldGroupsAreBehind() {
        PartitionReport[] both = {report(0, 1, 1, 100), report(1, 1, 1, 100)};
        LinkProblem note = new LinkProblem(LinkProblem.Kind.NOT_MIRRORED, "The source gives no passwords.", "");
        SyncReport stale = new SyncReport(Map.of(Subject.TOPICS, 1_000L, Subject.GROUPS, 60_001L), List.of());

        assertThat(active(Map.of(1, node(sync(note), both))).condition()).isEqualTo(Condition.CURRENT);
        assertThat(findings(List.of(active(Map.of(1, node(stale, both))))))
                .extracting(Finding::kind)
                .containsExactly(Finding.Kind.LINK_BEHIND);
    }

    @Test
    void aLinkWithoutTopicsIsAsCurrentAsItsLastLook() {
        LinkLayout link = link(State.ACTIVE, 0, NONE);

        assertThat(LinkWords.behind(LinkStatusRule.status(link, Map.of(), NOW))).isEqualTo("lag unknown");
        assertThat(LinkWords.behind(LinkStatusRule.status(link, Map.of(1, node(SYNCED)), NOW)))
                .isEqualTo("1.0 s and 0 records behind");
    }

    @Test
    void aReversingLinkHasNoLagAndShowsWhatItWaitsFor() {
        LinkLayout link = link(State.REVERSING, 2, checkpoint());
        LinkProblem waits = new LinkProblem(LinkProblem.Kind.REVERSE_BLOCKED, "The reverse waits.", "");
        LinkStatus blocked = LinkStatusRule.status(link, Map.of(1, node(sync(waits))), NOW + 1_000);

        assertThat(LinkStatusRule.status(link, HEALTHY, NOW).condition()).isEqualTo(Condition.STOPPED);
        assertThat(blocked.condition()).isEqualTo(Condition.TROUBLED);
        assertThat(blocked.lagMs()).isNull();
        assertThat(blocked.problems()).extracting(LinkStatus.Problem::text).containsExactly(waits.text());
    }

    @Test
    void aPausedLinkWarnsAndOneThatHasFailedOverShowsItsForkOffsets() {
        LinkStatus paused = LinkStatusRule.status(link(State.PAUSED, 2, NONE), HEALTHY, NOW);
        LinkStatus ended = LinkStatusRule.status(link(State.FAILED_OVER, 2, checkpoint()), Map.of(), NOW + 1_000);

        assertThat(findings(List.of(paused, ended)))
                .extracting(Finding::kind)
                .containsExactly(Finding.Kind.LINK_STOPPED);
        assertThat(ended.lagMs()).isNull();
        assertThat(ended.problems()).isEmpty();
        assertThat(ended.topics().getFirst().partitions())
                .extracting(LinkStatus.Partition::forkOffset)
                .containsExactly(90L, null);
    }

    @Test
    void deletionsNeedEveryPartitionToAgreeWithTheSource() {
        LinkLayout link = link(State.ACTIVE, 2, NONE);
        PartitionReport first = report(0, 9, 9, 100);
        PartitionReport diverged = new PartitionReport(ORDERS, 1, 4, 9, UNKNOWN, 5, 5, GapProblems.DIVERGED);

        assertThat(agreedWithinMs(link, List.of(first, report(1, 9, 9, 700)))).hasValue(700);
        assertThat(agreedWithinMs(link, List.of(first, report(1, 0, UNKNOWN, UNKNOWN))))
                .hasValue(100);
        assertThat(agreedWithinMs(link, List.of(first, report(1, 9, UNKNOWN, UNKNOWN))))
                .isEmpty();
        assertThat(agreedWithinMs(link, List.of(first, diverged, report(1, 9, 9, 1))))
                .isEmpty();
        assertThat(agreedWithinMs(link, List.of(first))).isEmpty();
    }
}
