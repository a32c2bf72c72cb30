package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkCheckpoint;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.StoredProblem;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

/** Draws commands of links, most of them for links and topics that an image has. */
final class RandomLinkCommands {

    private final SplittableRandom random;

    RandomLinkCommands(SplittableRandom random) {
        this.random = random;
    }

    LinkCommand next(MetadataImage image) {
        Link.Ref link = any(image.links().all()).map(Link::ref).orElseGet(() -> new Link.Ref(id(), 3));
        UUID topic = any(image.topicNames().keySet()).orElseGet(this::id);
        return switch (random.nextInt(16)) {
            case 0, 1 -> create();
            case 2 -> new LinkCommand.CreateReversingLink(create(), Map.of(topic, new MirrorTopic("t", 0, offsets())));
            case 3 -> new LinkCommand.UpdateLink(link, definition());
            case 4 -> new LinkCommand.SetLinkPaused(link, random.nextInt(3) == 0, random.nextInt(100));
            case 5 ->
                switch (random.nextInt(4)) {
                    case 0 -> new LinkCommand.FinishReverse(link, random.nextInt(100));
                    case 1 -> new LinkCommand.ForgetForkOffsets(link);
                    case 2 -> new LinkCommand.ConfirmMirroredBack(link, List.of(topic));
                    default -> new LinkCommand.DeleteLink(link);
                };
            case 6 ->
                new LinkCommand.UpdateMirrorTopic(
                        link, topic, random.nextInt(6), Map.of(key(), "other"), List.of(key()));
            case 7 ->
                switch (random.nextInt(3)) {
                    case 0 ->
                        new LinkCommand.RecordMirrorGap(
                                link,
                                topic,
                                new MirrorGap(random.nextInt(3), cause(), random.nextInt(50), random.nextInt(100)));
                    case 1 -> new LinkCommand.ClearMirrorGaps(link);
                    default -> new LinkCommand.ReleaseMirrorTopics(link, List.of(topic));
                };
            case 8 ->
                new LinkCommand.CheckpointLink(
                        link, LinkCheckpoint.of(random.nextInt(100), Map.of(topic, 5L, id(), 9L), Map.of("users", 7L)));
            case 9 -> new LinkCommand.FailOverLink(link, Map.of(topic, offsets()), random.nextInt(100));
            case 12 ->
                new LinkCommand.TruncatePartitions(
                        link,
                        List.of(new PartitionTruncation(
                                topic, 0, generations(image, topic).getFirst(), random.nextInt(-1, 100))),
                        Map.of(topic, offsets()));
            case 13 -> new LinkCommand.ReplaceMirrorTopic(link, topic, id(), generations(image, topic), offsets());
            case 14 ->
                new LinkCommand.MirrorItems(
                        link,
                        List.of("user:" + random.nextInt(3)),
                        List.of("user:" + random.nextInt(3)),
                        LinkCommand.ItemChanges.ofUsers(
                                List.of(new MetadataCommand.UserChange("anna", "SCRAM-SHA-256", Optional.of(key())))));
            case 15 ->
                random.nextBoolean()
                        ? new LinkCommand.ResolveMirrorGap(link, topic, random.nextInt(3), cause())
                        : new LinkCommand.StoreLinkProblems(
                                link, key(), List.of(new StoredProblem(key(), "GAP", "text", "")));
            default ->
                new LinkCommand.AddMirrorTopic(
                        link,
                        new MetadataCommand.CreateTopic(
                                random.nextBoolean() ? topic : id(),
                                "topic-" + random.nextInt(20),
                                random.nextInt(1, 4),
                                1,
                                List.of(),
                                Map.of(key(), "value")),
                        random.nextBoolean() ? "t" : "");
        };
    }

    private LinkCommand.CreateLink create() {
        return new LinkCommand.CreateLink(id(), "link-" + random.nextInt(3), definition(), random.nextInt(100));
    }

    private Link.Definition definition() {
        return new Link.Definition(
                new LinkSource("source-" + random.nextInt(2), List.of("host:9092"), Map.of(key(), "secret")),
                random.nextBoolean() ? List.of() : List.of("^topic"),
                random.nextBoolean() ? Optional.empty() : Optional.of(random.nextInt(4)));
    }

    private static List<Long> generations(MetadataImage image, UUID topicId) {
        return image.topic(topicId)
                .map(topic -> topic.partitions().stream()
                        .map(partition -> partition.members().generation())
                        .toList())
                .orElse(List.of(1L));
    }

    private List<Long> offsets() {
        return random.longs(random.nextInt(4), -2, 1_000).boxed().toList();
    }

    private MirrorGap.Cause cause() {
        return MirrorGap.Cause.values()[random.nextInt(MirrorGap.Cause.values().length)];
    }

    private String key() {
        return random.nextBoolean() ? Link.FOLLOWS : "retention.ms";
    }

    private UUID id() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private <T> Optional<T> any(Collection<T> all) {
        return all.isEmpty() || random.nextInt(8) == 0
                ? Optional.empty()
                : all.stream().skip(random.nextInt(all.size())).findFirst();
    }
}
