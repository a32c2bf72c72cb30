package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.log.TruncationPoint;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.LinkView;
import io.barnabas.net.admin.message.link.LinkWords;
import io.barnabas.net.admin.message.link.ReverseMessages.Lost;
import io.barnabas.net.admin.message.link.ReverseMessages.Order;
import io.barnabas.net.admin.message.link.ReverseMessages.Plan;
import io.barnabas.net.admin.message.link.ReverseMessages.Point;
import io.barnabas.net.admin.message.link.ReverseMessages.PointQuestion;
import io.barnabas.net.admin.message.link.ReverseMessages.Progress;
import io.barnabas.net.admin.message.link.ReverseMessages.Stage;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.config.LostTopic;
import io.barnabas.net.common.rules.HistoryNotes;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import io.barnabas.net.feature.copy.link.control.LinkControl;
import io.barnabas.net.feature.copy.link.control.LinkViews;
import io.barnabas.net.feature.copy.link.control.SourceCheck;
import io.barnabas.net.feature.copy.link.reverse.rules.CompletionRule;
import io.barnabas.net.feature.copy.link.reverse.rules.ReversePlan;
import io.barnabas.net.feature.copy.link.status.LinkCheckpoints;
import io.barnabas.net.feature.copy.link.status.LinkSurvey;
import io.barnabas.net.feature.copy.link.status.rules.MirroredBackRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Answers the requests of {@code barnabas link reverse}. Its methods block, and fail with a {@link AdminException}. */
public record ReverseRequests(
        ReplicaAccess broker, MetadataQuorum quorum, LinkCalls calls, LinkCheckpoints checkpoints) {

    /** Begins a reverse on the old cluster, or rehearses it. */
    public Plan begin(String name, Order order) {
        MetadataImage image = calls.propose(MetadataCommand.NOTHING);
        if (ReversePlan.begun(image, order.link()).isPresent()) {
            return new Plan(true, List.of(), List.of());
        }
        ReversePlan.linkError(image, order.link()).ifPresent(error -> {
            throw AdminException.refused(error);
        });
        LinkControl.requireValid(image, order.primary());
        SourceCheck.Checked checked = SourceCheck.check(broker, name, order.primary());
        Link.Definition definition = checked.definition();
        if (!definition.source().clusterId().equals(order.primaryClusterId())) {
            throw AdminException.refused("the old cluster finds " + definition.source()
                    + ", but the new primary is cluster " + order.primaryClusterId()
                    + "; use --from to specify an address at which the old cluster can reach the new primary");
        }
        try (NewPrimary primary = new NewPrimary(name, definition.source(), ReversePlan.selection(definition))) {
            ReversePlan plan = ReversePlan.of(image, definition, order.link(), primary.topics(), order.overwritten());
            if (!plan.refusals().isEmpty()) {
                throw AdminException.refused("nothing was changed: " + String.join(". Also, ", plan.refusals()));
            }
            List<String> notes = Stream.concat(
                            Stream.concat(plan.notes().stream(), Stream.of(HistoryNotes.ACCESS)),
                            checked.warnings().stream().map(warning -> "Warning: " + warning + "."))
                    .toList();
            UUID id = ReversePlan.reversingId(order.link().id());
            LinkCommand create = new LinkCommand.CreateReversingLink(
                    new LinkCommand.CreateLink(id, name, definition, broker.nowMs()), plan.topics());
            MetadataImage planned = LinkControl.rehearse(image, create);
            Link link = LinkCalls.named(planned, name);
            if (order.dryRun()) {
                NodeSteps steps = new NodeSteps(broker, quorum, planned, link, primary, new NodeSteps.Meter());
                return Rehearsal.of(broker, planned, link, steps, notes);
            }
            calls.propose(create);
            return new Plan(false, List.of(), notes);
        } catch (IOException e) {
            throw AdminException.refused(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the progress on the old cluster. */
    public Progress progress(String name, Reverser reverser) {
        MetadataImage image = broker.image();
        if (image.links().named(name).filter(Link::ownsTopics).isEmpty()) {
            // A new leader of the quorum may not have applied the link's creation yet.
            image = calls.propose(MetadataCommand.NOTHING);
        }
        Link link = LinkCalls.named(image, name);
        List<TopicInfo> topics = image.topics().values().stream()
                .filter(topic -> link.mirror(topic.id()).isPresent())
                .toList();
        return switch (link.state()) {
            case REVERSING ->
                reverser.progress(
                        link,
                        topics.stream()
                                .mapToInt(topic -> topic.partitions().size())
                                .sum());
            case ACTIVE -> verification(link, topics);
            case PAUSED ->
                throw AdminException.refused("link '" + name
                        + "' is paused on the old cluster; run 'barnabas link resume " + name + "' there");
            case FAILED_OVER ->
                throw AdminException.refused("link '" + name + "' has since failed over to the old cluster");
        };
    }

    /** Returns the earliest stage that a partition of an active link is in. */
    private Progress verification(Link link, List<TopicInfo> topics) {
        LinkStatus status = new LinkSurvey(broker).status(link).join();
        List<String> problems = new ArrayList<>();
        for (LinkStatus.Problem problem : status.problems()) {
            String text = LinkWords.ofOldCluster(problem);
            if (problem.kind() == LinkProblem.Kind.DIVERGED) {
                throw AdminException.refused("the old cluster cannot mirror the new primary. " + text);
            }
            if (!problem.kind().isNote()) {
                problems.add(text);
            }
        }
        checkpoints.confirmMirroredBack(link, status).join();
        Map<String, MirrorTopic> mirrors = new HashMap<>();
        topics.forEach(topic -> link.mirror(topic.id()).ifPresent(mirror -> mirrors.put(topic.name(), mirror)));
        List<Stage> stages = new ArrayList<>();
        for (LinkStatus.Topic topic : status.topics()) {
            MirrorTopic mirror = mirrors.get(topic.name());
            for (LinkStatus.Partition partition : topic.partitions()) {
                long fork = mirror == null
                        ? 0
                        : mirror.forkOffset(partition.partition()).orElse(0);
                Stage reached = CompletionRule.stage(partition, fork);
                boolean lacksTail = mirror != null && !MirroredBackRule.hasSharedTail(partition, mirror);
                stages.add(reached == Stage.FOLLOWING && lacksTail ? Stage.COPYING : reached);
            }
        }
        Stage stage = stages.stream().min(Comparator.naturalOrder()).orElse(Stage.FOLLOWING);
        int all = stages.size();
        return stage == Stage.FOLLOWING
                ? new Progress(stage, all, all, 0, problems, lostTopics(topics))
                : new Progress(stage, all - Collections.frequency(stages, stage), all, 0, problems, List.of());
    }

    private List<Lost> lostTopics(List<TopicInfo> originals) {
        List<Lost> all = new ArrayList<>();
        for (TopicInfo original : originals) {
            LostTopic.find(broker.image(), original.name()).ifPresent(lost -> {
                List<TopicPartition> partitions = lost.partitions().stream()
                        .map(partition -> new TopicPartition(lost.name(), partition.partition()))
                        .toList();
                Map<TopicPartition, Long> ends =
                        new PartitionEnds(broker).atLeaders(partitions).join();
                long records = ends.values().stream().mapToLong(Long::longValue).sum();
                all.add(new Lost(original.name(), lost.name(), ends.size() == partitions.size() ? records : null));
            });
        }
        return all;
    }

    /** Asks the replica on this node. */
    public Point point(PointQuestion question) {
        TruncationPoint point = broker.replica(question.topicId(), question.partition())
                .map(replica -> replica.truncationPoint(question.offset()).join())
                .orElseGet(() ->
                        new TruncationPoint.NotReady("its replica on node " + broker.nodeId() + " is not running"));
        return switch (point) {
            case TruncationPoint.Found(long generation, long end, long offset) ->
                new Point(generation, end, offset, null);
            case TruncationPoint.NotReady(String reason) -> new Point(-1, -1, -1, reason);
        };
    }

    /** Removes the fork offsets of a link on the new primary, unless that link is gone. */
    public LinkView.All forgetForkOffsets(UUID id) {
        MetadataImage image = calls.propose(MetadataCommand.NOTHING);
        return LinkViews.all(image.links()
                .withId(id)
                .map(link -> calls.propose(new LinkCommand.ForgetForkOffsets(link.ref())))
                .orElse(image));
    }
}
