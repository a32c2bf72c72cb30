package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkCheckpoint;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Applies the commands that create links and change their state. */
public final class LinkRules {

    /** Each link has its own clients and threads in every node. */
    static final int MOST_LINKS = 32;

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._-]{0,63}");

    private LinkRules() {}

    static Outcome apply(MetadataImage image, LinkCommand command, long index) {
        Optional<String> tooEarly = levelError(image);
        if (tooEarly.isPresent()) {
            return invalid(tooEarly.get());
        }
        return switch (command) {
            case LinkCommand.CreateLink create -> create(image, create, Link.State.ACTIVE, Map.of(), index);
            case LinkCommand.CreateReversingLink reversing ->
                create(image, reversing.create(), Link.State.REVERSING, reversing.topics(), index);
            case LinkCommand.OfLink change ->
                image.links()
                        .withId(change.link().id())
                        .filter(link -> link.epoch() == change.link().epoch())
                        .map(link -> change(image, link, change, index))
                        .orElseGet(() -> new Outcome.Refused(
                                Refusal.STALE_LINK_EPOCH, "the link was changed or deleted concurrently; try again"));
        };
    }

    private static Outcome change(MetadataImage image, Link link, LinkCommand.OfLink command, long index) {
        return switch (command) {
            case LinkCommand.UpdateLink update -> update(image, link, update.definition(), index);
            case LinkCommand.SetLinkPaused set -> setPaused(image, link, set, index);
            case LinkCommand.DeleteLink _ -> done(image.withLinks(image.links().without(link)));
            case LinkCommand.AddMirrorTopic add -> MirrorTopicRules.add(image, link, add, index);
            case LinkCommand.UpdateMirrorTopic update -> MirrorTopicRules.update(image, link, update, index);
            case LinkCommand.MirrorItems items -> MirrorItemRules.apply(image, link, items, index);
            case LinkCommand.ReleaseMirrorTopics release -> MirrorTopicRules.release(image, link, release.topicIds());
            case LinkCommand.RecordMirrorGap gap -> LinkProblemRules.recordGap(image, link, gap);
            case LinkCommand.ResolveMirrorGap gap -> LinkProblemRules.resolveGap(image, link, gap);
            case LinkCommand.StoreLinkProblems problems -> LinkProblemRules.store(image, link, problems);
            case LinkCommand.ClearMirrorGaps _ -> LinkProblemRules.clear(image, link);
            case LinkCommand.CheckpointLink stored -> checkpoint(image, link, stored.checkpoint());
            case LinkCommand.TruncatePartitions truncate -> TruncationRules.truncate(image, link, truncate, index);
            case LinkCommand.ReplaceMirrorTopic replace -> TruncationRules.replace(image, link, replace, index);
            case LinkCommand.ConfirmMirroredBack confirm -> TruncationRules.confirm(image, link, confirm.topicIds());
            case LinkCommand.FinishReverse finish ->
                link.state() == Link.State.REVERSING
                        ? done(image.withLink(link.withState(Link.State.ACTIVE, finish.nowMs(), index)))
                        : wrongState(link, "reversed");
            case LinkCommand.ForgetForkOffsets _ -> forgetForkOffsets(image, link);
            case LinkCommand.FailOverLink failOver -> failOver(image, link, failOver, index);
        };
    }

    /** Returns the reason why the cluster cannot have links yet. */
    private static Optional<String> levelError(MetadataImage image) {
        return image.has(FeatureLevels.Feature.LINKS)
                ? Optional.empty()
                : Optional.of("the cluster is at feature level " + image.featureLevel() + ", and links need level "
                        + FeatureLevels.Feature.LINKS.level()
                        + "; run 'barnabas upgrade finish' when all nodes run this release");
    }

    /** Returns the reason why no link of that name can be created in that state, whatever its source. */
    public static Optional<String> creationError(MetadataImage image, String name, Link.State state) {
        if (!NAME.matcher(name).matches()) {
            return Optional.of("'" + name
                    + "' is not a valid link name; expected at most 64 letters, digits, '.', '_' and '-', starting"
                    + " with a letter or a digit");
        }
        Optional<Link> present = image.links().named(name);
        if (present.isEmpty()) {
            return image.links().all().size() < MOST_LINKS
                    ? Optional.empty()
                    : Optional.of("a cluster can have at most " + MOST_LINKS + " links");
        }
        return state == Link.State.REVERSING && !present.get().ownsTopics()
                ? Optional.empty()
                : Optional.of("link '" + name + "' already exists and is " + words(present.get())
                        + "; choose another name, or run 'barnabas link "
                        + (present.get().ownsTopics() ? "update " : "delete ") + name + "'");
    }

    private static Outcome create(
            MetadataImage image,
            LinkCommand.CreateLink create,
            Link.State state,
            Map<UUID, MirrorTopic> topics,
            long index) {
        if (image.links().withId(create.id()).isPresent()) {
            // The proposer repeats the command because the first answer was lost.
            return done(image);
        }
        Optional<String> error =
                creationError(image, create.name(), state).or(() -> definitionError(image, create.definition()));
        if (error.isPresent()) {
            return invalid(error.get());
        }
        Link link = new Link(
                create.id(),
                create.name(),
                index,
                create.definition(),
                state,
                create.nowMs(),
                Map.of(),
                LinkCheckpoint.NONE,
                Set.of(),
                List.of());
        return MirrorTopicRules.close(image.withLink(link), link, topics, index);
    }

    private static Optional<String> definitionError(MetadataImage image, Link.Definition definition) {
        if (definition.source().clusterId().equals(image.clusterId())) {
            return Optional.of("the source, " + definition.source()
                    + ", is this cluster itself; specify the address of the other cluster");
        }
        if (definition.source().clusterId().isEmpty()
                || definition.source().addresses().isEmpty()) {
            return Optional.of("a link needs the id and an address of its source");
        }
        return definition
                .replicationFactor()
                .filter(factor -> factor < 1)
                .map(_ -> "the replication factor must be at least 1");
    }

    private static Outcome update(MetadataImage image, Link link, Link.Definition definition, long index) {
        if (!link.ownsTopics()) {
            return wrongState(link, "updated");
        }
        if (!definition.source().clusterId().equals(link.source().clusterId())) {
            return invalid("link '" + link.name() + "' mirrors cluster "
                    + link.source().clusterId() + ", not " + definition.source()
                    + "; check the addresses, or create a new link for that cluster");
        }
        return definitionError(image, definition)
                .map(LinkRules::invalid)
                .orElseGet(() -> done(image.withLink(link.withDefinition(definition, index))));
    }

    private static Outcome setPaused(MetadataImage image, Link link, LinkCommand.SetLinkPaused set, long index) {
        if (!isActiveOrPaused(link)) {
            return wrongState(link, set.isPaused() ? "paused" : "resumed");
        }
        Link.State next = set.isPaused() ? Link.State.PAUSED : Link.State.ACTIVE;
        return done(next == link.state() ? image : image.withLink(link.withState(next, set.nowMs(), index)));
    }

    private static Outcome checkpoint(MetadataImage image, Link link, LinkCheckpoint checkpoint) {
        if (checkpoint.behind().size() > LinkCheckpoint.MOST_TOPICS_BEHIND) {
            return invalid("a checkpoint can list at most " + LinkCheckpoint.MOST_TOPICS_BEHIND + " topics");
        }
        boolean isOlder = checkpoint.index() < link.checkpoint().index();
        return done(isOlder ? image : image.withLink(link.withCheckpoint(checkpoint)));
    }

    private static Outcome failOver(MetadataImage image, Link link, LinkCommand.FailOverLink failOver, long index) {
        if (!isActiveOrPaused(link)) {
            return wrongState(link, "failed over");
        }
        MetadataImage next = image;
        Link failedOver = link.withState(Link.State.FAILED_OVER, failOver.nowMs(), index);
        for (Map.Entry<UUID, MirrorTopic> mirror : link.mirrors().entrySet()) {
            TopicInfo topic = image.topic(mirror.getKey()).orElseThrow();
            List<Long> reported = failOver.forkOffsets().getOrDefault(topic.id(), List.of());
            List<Long> forkOffsets = IntStream.range(0, topic.partitions().size())
                    .mapToObj(number -> number < reported.size() ? reported.get(number) : -1L)
                    .map(offset -> Math.max(offset, MirrorTopic.UNKNOWN_FORK))
                    .toList();
            List<Long> starts = failOver.startOffsets().getOrDefault(topic.id(), List.of());
            failedOver = failedOver.withMirror(topic.id(), mirror.getValue().withFork(starts, forkOffsets));
            next = next.withTopic(topic.withConfigs(Map.of(), List.of(Link.FOLLOWS)));
        }
        for (UUID id : link.mirrors().keySet()) {
            next = ScheduleTopicRules.reconcile(
                    next, next.topic(id).orElseThrow().name(), index);
        }
        return done(next.withLink(failedOver));
    }

    private static Outcome forgetForkOffsets(MetadataImage image, Link link) {
        if (link.ownsTopics()) {
            return wrongState(link, "marked as reversed");
        }
        Link spent = link.withProblems(List.of());
        for (UUID topicId : link.mirrors().keySet()) {
            spent = spent.withoutMirror(topicId);
        }
        return done(image.withLink(spent));
    }

    static boolean isActiveOrPaused(Link link) {
        return link.state() == Link.State.ACTIVE || link.state() == Link.State.PAUSED;
    }

    static Outcome wrongState(Link link, String participle) {
        return invalid("link '" + link.name() + "' is " + words(link) + ", so it cannot be " + participle);
    }

    private static String words(Link link) {
        return link.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static Outcome done(MetadataImage image) {
        return new Outcome.Changed(image, new CommandReply.Done());
    }

    static Outcome invalid(String message) {
        return new Outcome.Refused(Refusal.INVALID_REQUEST, message);
    }
}
