package io.barnabas.net.feature.copy.link.control;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.link.LinkView;
import io.barnabas.net.feature.copy.link.source.SourceSettings;
import java.util.Comparator;
import java.util.List;

/** Turns the links of the metadata into their views. */
public final class LinkViews {

    private LinkViews() {}

    public static LinkView.All all(MetadataImage image) {
        return new LinkView.All(
                image.clusterId(),
                image.links().all().stream().map(link -> brief(image, link)).toList());
    }

    /** Returns a view without the list of mirror topics. */
    public static LinkView brief(MetadataImage image, Link link) {
        return of(image, link, false);
    }

    public static LinkView full(MetadataImage image, Link link) {
        return of(image, link, true);
    }

    private static LinkView of(MetadataImage image, Link link, boolean listsTopics) {
        List<LinkView.Topic> topics = link.mirrors().entrySet().stream()
                .map(mirror -> {
                    TopicInfo topic = image.topic(mirror.getKey()).orElseThrow();
                    return new LinkView.Topic(
                            topic.name(),
                            topic.id(),
                            mirror.getValue().sourceTopicId(),
                            topic.partitions().size(),
                            mirror.getValue().forkOffsets(),
                            mirror.getValue().gaps().stream()
                                    .filter(gap -> gap.cause() == MirrorGap.Cause.DIVERGED)
                                    .map(MirrorGap::partition)
                                    .distinct()
                                    .toList(),
                            mirror.getValue().sharedStarts());
                })
                .sorted(Comparator.comparing(LinkView.Topic::name))
                .toList();
        return new LinkView(
                link.id(),
                link.name(),
                ReportJson.label(link.state()),
                link.stateSinceMs(),
                link.source().clusterId(),
                link.source().addresses(),
                SourceSettings.summary(link.source().secretSettings()),
                link.definition().topics(),
                link.definition().replicationFactor().orElse(null),
                topics.size(),
                topics.stream().mapToInt(LinkView.Topic::partitions).sum(),
                listsTopics ? topics : List.of());
    }
}
