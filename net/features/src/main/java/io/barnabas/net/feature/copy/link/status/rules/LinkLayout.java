package io.barnabas.net.feature.copy.link.status.rules;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * The part of the metadata that the status of a link depends on.
 *
 * @param topics the mirror topics, by name
 * @param index the index of the metadata image
 * @param maxLagMs the value of {@code link.lag.max.ms}
 */
public record LinkLayout(Link link, List<Topic> topics, long index, long maxLagMs) {

    /** A mirror topic, with the number of its partitions. */
    public record Topic(String name, UUID id, int partitions) {}

    public static LinkLayout of(MetadataImage image, Link link, long maxLagMs) {
        return new LinkLayout(
                link,
                link.mirrors().keySet().stream()
                        .flatMap(id -> image.topic(id).stream())
                        .map(topic -> new Topic(
                                topic.name(), topic.id(), topic.partitions().size()))
                        .sorted(Comparator.comparing(Topic::name))
                        .toList(),
                image.index(),
                maxLagMs);
    }
}
