package io.barnabas.metadata.rules;

import static io.barnabas.metadata.rules.LinkRules.done;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Gives topics to links and takes them away, and keeps clients from changing a topic that a link owns. */
public final class MirrorTopicRules {

    private MirrorTopicRules() {}

    /**
     * Returns the message for a client that tries something which only the topic's link may do; empty for other topics.
     *
     * @param action completes "clients cannot", such as {@code write to it}
     */
    public static Optional<String> ownershipError(MetadataImage image, TopicInfo topic, String action) {
        return image.links()
                .owner(topic.id())
                .map(link -> "topic '" + topic.name() + "' is a mirror topic of link '" + link.name()
                        + "', so clients cannot " + action + "; do that at the source, or run 'barnabas link failover "
                        + link.name() + "' first");
    }

    /** Returns the refusal of a client's command that would interfere with a link. */
    static Optional<Outcome> protect(MetadataImage image, TopicInfo before, TopicInfo after) {
        Optional<String> error = Optional.empty();
        if (before.partitions().size() != after.partitions().size()) {
            error = ownershipError(image, before, "add partitions to it");
        } else if (!follows(before).equals(follows(after))) {
            error = ownershipError(image, before, "change its setting " + Link.FOLLOWS);
        }
        return error.map(message -> new Outcome.Refused(Refusal.POLICY_VIOLATION, message));
    }

    static Outcome add(MetadataImage image, Link link, LinkCommand.AddMirrorTopic add, long index) {
        if (link.state() != Link.State.ACTIVE) {
            return LinkRules.wrongState(link, "given a topic");
        }
        UUID id = add.topic().topicId();
        Optional<TopicInfo> present =
                image.topic(id).or(() -> image.topic(add.topic().name()));
        Map<UUID, MirrorTopic> mirror =
                Map.of(id, new MirrorTopic(add.sourceTopicId(), index, List.of()).withSharedStarts(add.sharedStarts()));
        if (present.isEmpty()) {
            Outcome created = MetadataRules.createTopic(image, add.topic(), index);
            return created instanceof Outcome.Changed changed ? close(changed.image(), link, mirror, index) : created;
        }
        TopicInfo topic = present.get();
        Optional<Link> owner = image.links().owner(topic.id());
        if (owner.isPresent() && !owner.get().id().equals(link.id())) {
            return ownedByAnother(topic, owner.get());
        }
        boolean isCopy = follows(topic).equals(link.source().follows(add.sourceTopicId()))
                || follows(topic).equals(link.source().clusterId());
        if (!topic.id().equals(id) || !isCopy) {
            return new Outcome.Refused(
                    Refusal.TOPIC_ALREADY_EXISTS,
                    "topic '" + topic.name()
                            + "' exists in this cluster, and is not a copy of the source topic of that name;"
                            + " delete it if its records are not needed, or exclude it with 'barnabas link update "
                            + link.name() + " --topic'");
        }
        return owner.isPresent() ? done(image) : close(image, link, mirror, index);
    }

    /** Makes existing topics mirror topics of a link that the image has. */
    static Outcome close(MetadataImage image, Link link, Map<UUID, MirrorTopic> mirrors, long index) {
        MetadataImage next = image;
        Link grown = link;
        // Sorted, so that all nodes refuse with the same message.
        for (Map.Entry<UUID, MirrorTopic> entry : new TreeMap<>(mirrors).entrySet()) {
            Optional<TopicInfo> topic = image.topic(entry.getKey());
            if (topic.isEmpty()) {
                return new Outcome.Refused(Refusal.UNKNOWN_TOPIC, "no topic has the id " + entry.getKey());
            }
            Optional<Link> owner = image.links().owner(entry.getKey());
            if (owner.isPresent()) {
                return ownedByAnother(topic.get(), owner.get());
            }
            MirrorTopic mirror = entry.getValue();
            Map<String, String> follows = Map.of(Link.FOLLOWS, link.source().follows(mirror.sourceTopicId()));
            // The fork offsets of an earlier failover say nothing about the topic from now on.
            next = next.withLinks(next.links().withoutTopic(entry.getKey()))
                    .withTopic(topic.get().withConfigs(follows, List.of()));
            if (link.state() == Link.State.REVERSING) {
                next = TruncationRules.seal(next, entry.getKey(), index);
            }
            grown = grown.withMirror(
                    entry.getKey(),
                    new MirrorTopic(mirror.sourceTopicId(), index, mirror.forkOffsets())
                            .withDivergedAtFork(mirror.divergedAtFork())
                            .withSharedStarts(mirror.sharedStarts()));
        }
        return done(next.withLink(grown));
    }

    static Outcome update(MetadataImage image, Link link, LinkCommand.UpdateMirrorTopic update, long index) {
        if (link.state() != Link.State.ACTIVE) {
            return LinkRules.wrongState(link, "synchronized");
        }
        Optional<MirrorTopic> mirror = link.mirror(update.topicId());
        if (mirror.isEmpty()) {
            return new Outcome.Refused(
                    Refusal.UNKNOWN_TOPIC, "link '" + link.name() + "' has no topic with the id " + update.topicId());
        }
        TopicInfo topic = image.topic(update.topicId()).orElseThrow();
        MetadataImage altered = image.withTopic(topic.withConfigs(update.set(), update.unset())
                .withConfigs(Map.of(Link.FOLLOWS, follows(topic)), List.of()));
        if (update.partitions() <= topic.partitions().size()) {
            return done(altered);
        }
        MirrorTopic grown = mirror.get().withIndex(index);
        return MetadataRules.createPartitions(
                altered.withLink(link.withMirror(topic.id(), grown)),
                new MetadataCommand.CreatePartitions(topic.name(), update.partitions(), update.assignments()),
                index);
    }

    static Outcome release(MetadataImage image, Link link, List<UUID> topicIds) {
        if (!LinkRules.isActiveOrPaused(link)) {
            return LinkRules.wrongState(link, "given other topics");
        }
        Link smaller = link;
        for (UUID id : topicIds) {
            smaller = smaller.withoutMirror(id);
        }
        return done(image.withLink(smaller));
    }

    private static Outcome ownedByAnother(TopicInfo topic, Link owner) {
        return new Outcome.Refused(
                Refusal.TOPIC_ALREADY_EXISTS,
                "topic '" + topic.name() + "' is already a mirror topic of link '" + owner.name()
                        + "', and two links cannot write to one topic; exclude it from one of the links with"
                        + " 'barnabas link update --topic'");
    }

    private static String follows(TopicInfo topic) {
        return topic.configs().getOrDefault(Link.FOLLOWS, "");
    }
}
