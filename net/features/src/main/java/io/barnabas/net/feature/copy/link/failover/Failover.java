package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.FailoverOrder;
import io.barnabas.net.admin.message.link.FailoverReport;
import io.barnabas.net.admin.message.link.FailoverReport.Outcome;
import io.barnabas.net.admin.message.link.LedMirror;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.rules.HistoryNotes;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import io.barnabas.net.feature.copy.link.failover.rules.FailoverRule;
import io.barnabas.net.feature.copy.link.status.LinkCheckpoints;
import io.barnabas.net.feature.copy.link.status.LinkSurvey;
import io.barnabas.net.feature.copy.link.status.rules.LinkLayout;
import io.barnabas.net.feature.copy.link.status.rules.LinkStatusRule;
import io.barnabas.net.feature.copy.link.status.rules.MirroredBackRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fails a link over without the help of its source: pauses it, collects the ends of its partitions, and opens all topics with
 * one metadata command.
 *
 * <p>It keeps no state. If this node dies halfway, the command repeats its request at another node. If the command dies too,
 * the link stays paused, which the cluster's health reports.
 */
final class Failover {

    private static final Logger LOG = LoggerFactory.getLogger(Failover.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The time for an election, after which the fork offset of a partition without a leader stays unknown. */
    private static final Duration ELECTION = Duration.ofSeconds(4);

    /** The time in which a partition that had no leader at the failover may still report one. */
    private static final Duration LATE_LEADER = Duration.ofMillis(500);

    private final PeerAccess broker;
    private final LinkCalls calls;
    private final LinkCheckpoints checkpoints;
    private final MirrorLeaders leaders;

    Failover(PeerAccess broker, LinkCalls calls, LinkCheckpoints checkpoints, MirrorLeaders leaders) {
        this.broker = broker;
        this.calls = calls;
        this.checkpoints = checkpoints;
        this.leaders = leaders;
    }

    /** Returns the link of a name, unless it cannot fail over. */
    Link link(String name) {
        Link link = LinkCalls.named(broker.image(), name);
        if (link.state() == Link.State.REVERSING) {
            throw AdminException.refused("link '" + name
                    + "' is being reversed, so its topics still have records that the source does not have; wait"
                    + " for 'barnabas link reverse " + name
                    + "' to finish, or delete the link. Records that the reversal has already"
                    + " removed are set aside; see 'barnabas set-aside list'");
        }
        return link;
    }

    FailoverReport run(String name, FailoverOrder order) {
        Link link = link(name);
        if (link.state() == Link.State.FAILED_OVER) {
            return repeated(link);
        }
        ReachabilityProbe probe = new ReachabilityProbe(link);
        boolean needsProbe = order.dryRun() || !order.isConfirmed();
        if (needsProbe) {
            probe.await();
        }
        LinkStatus before = status(link);
        if (needsProbe && (order.dryRun() || probe.answers(before))) {
            return rehearse(link, before)
                    .report(Outcome.DRY_RUN, probe.answers(before), withWarnings(reversalNotes(name)));
        }
        List<String> notes = withWarnings(settleReversal(link, before));
        calls.propose(new LinkCommand.SetLinkPaused(link.ref(), true, broker.nowMs()));
        Link paused = link(name);
        if (!paused.id().equals(link.id()) || paused.state() != Link.State.PAUSED) {
            throw AdminException.unavailable("link '" + name + "' was changed concurrently");
        }
        Map<TopicPartition, LedMirror> led = findLeaders(paused);
        commit(paused, starts(led), ends(led));
        FailoverRule rule = awaitWritable(link(name), before);
        return logged(rule.report(Outcome.FAILED_OVER, needsProbe ? Boolean.FALSE : probe.answersSoon(), notes));
    }

    /** Takes the last chance to confirm that a reversal's removed records are mirrored back, and says where the others are. */
    List<String> settleReversal(Link link, LinkStatus status) {
        checkpoints.confirmMirroredBack(link, status).join();
        return reversalNotes(link.name());
    }

    private List<String> withWarnings(List<String> notes) {
        return Stream.concat(notes.stream(), Stream.of(HistoryNotes.ACCESS)).toList();
    }

    private List<String> reversalNotes(String name) {
        return MirroredBackRule.notes(broker.image(), link(name));
    }

    /** Makes the checks of a failover, and changes nothing. */
    FailoverRule rehearse(Link link, LinkStatus status) {
        // This proves that the metadata quorum commits.
        calls.propose(MetadataCommand.NOTHING);
        Map<TopicPartition, LedMirror> led = findLeaders(link);
        return new FailoverRule(status, link.definition().topics(), partitions(link), ends(led), led);
    }

    /** Reports an earlier failover. */
    FailoverReport repeated(Link link) {
        List<String> notes = new ArrayList<>(withWarnings(reversalNotes(link.name())));
        notes.add("These figures are from the link's last checkpoint. More exact figures are in"
                + " the log of the node that performed the failover.");
        return awaitWritable(link, lastCheckpoint(link)).report(Outcome.ALREADY_FAILED_OVER, null, notes);
    }

    /** Returns the status of a link just before its failover, as far as its checkpoint shows it. */
    LinkStatus lastCheckpoint(Link link) {
        Link before = link.withState(Link.State.PAUSED, link.stateSinceMs(), link.epoch());
        return LinkStatusRule.status(
                LinkLayout.of(broker.image(), before, Long.MAX_VALUE), Map.of(), link.stateSinceMs());
    }

    LinkStatus status(Link link) {
        return AdminException.await(new LinkSurvey(broker).status(link), TIMEOUT, "the status of the link");
    }

    List<TopicPartition> partitions(Link link) {
        return MirrorLeaders.partitions(broker.image(), link);
    }

    Map<TopicPartition, LedMirror> findLeaders(Link link) {
        List<TopicPartition> all = partitions(link);
        return leaders.gather(link, (led, waited) -> led.keySet().containsAll(all) || waited.compareTo(ELECTION) > 0);
    }

    static Map<TopicPartition, Long> ends(Map<TopicPartition, LedMirror> led) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        led.forEach((id, leader) -> ends.put(id, leader.end()));
        return ends;
    }

    static Map<TopicPartition, Long> starts(Map<TopicPartition, LedMirror> led) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        led.forEach((id, leader) -> starts.put(id, leader.start()));
        return starts;
    }

    /** Opens the topics of a link, unless it has changed. */
    void commit(Link link, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {

        calls.propose(
                new LinkCommand.FailOverLink(link.ref(), byTopic(link, ends), broker.nowMs(), byTopic(link, starts)));
    }

    private Map<UUID, List<Long>> byTopic(Link link, Map<TopicPartition, Long> offsets) {
        Map<UUID, List<Long>> byTopic = new HashMap<>();
        for (TopicInfo topic : MirrorLeaders.topics(broker.image(), link)) {
            byTopic.put(
                    topic.id(),
                    IntStream.range(0, topic.partitions().size())
                            .mapToObj(number -> offsets.getOrDefault(
                                    new TopicPartition(topic.name(), number), MirrorTopic.UNKNOWN_FORK))
                            .toList());
        }
        return byTopic;
    }

    /** Waits until the leaders of a link that has failed over take the records of producers. */
    FailoverRule awaitWritable(Link link, LinkStatus before) {
        MetadataImage image = broker.image();
        Map<TopicPartition, Long> forks = new HashMap<>();
        for (TopicInfo topic : MirrorLeaders.topics(image, link)) {
            MirrorTopic mirror = link.mirror(topic.id()).orElseThrow();
            for (int number = 0; number < topic.partitions().size(); number++) {
                TopicPartition id = new TopicPartition(topic.name(), number);
                mirror.forkOffset(number).ifPresent(offset -> forks.put(id, offset));
            }
        }
        List<TopicPartition> all = MirrorLeaders.partitions(image, link);
        Set<TopicPartition> hadLeader = forks.keySet();
        Map<TopicPartition, LedMirror> led = leaders.gather(link, (now, waited) -> {
            boolean areOpen =
                    now.keySet().containsAll(hadLeader) && now.values().stream().allMatch(LedMirror::isOpen);
            return waited.compareTo(TIMEOUT) > 0
                    || (areOpen && (now.keySet().containsAll(all) || waited.compareTo(LATE_LEADER) > 0));
        });
        return new FailoverRule(before, link.definition().topics(), all, forks, led);
    }

    /** Logs a report, since the command that has asked for it may be gone. */
    static FailoverReport logged(FailoverReport report) {
        LOG.warn(
                "link {} has failed over. {}",
                report.link(),
                report.losses().isEmpty() ? "Nothing is lost." : String.join(" ", report.losses()));
        return report;
    }
}
