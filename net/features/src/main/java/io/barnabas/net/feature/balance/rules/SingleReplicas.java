package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.common.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Points out topics with a single replica in a cluster that has grown enough to replicate them. This is advice and no
 * obstacle, since the operator may want it so.
 */
final class SingleReplicas {

    private static final int ADVISED = 3;

    private SingleReplicas() {}

    static Optional<String> advice(MetadataImage image) {
        long nodes = image.nodes().keySet().stream()
                .filter(node -> !NodeOverrides.isDecommissioned(image, node))
                .count();
        if (nodes < ADVISED || !image.has(FeatureLevels.Feature.BALANCING)) {
            return Optional.empty();
        }
        // The health verdict reports the internal topic.
        List<String> names = image.topics().values().stream()
                .filter(topic -> !topic.name().equals(TopicNames.SCHEMAS))
                .filter(topic -> factors(image, topic).anyMatch(factor -> factor == 1))
                .map(TopicInfo::name)
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        // With --all, a topic that has more replicas would lose some.
        boolean hasLarger = image.topics().values().stream()
                .flatMapToInt(topic -> factors(image, topic))
                .anyMatch(factor -> factor > ADVISED);
        return Optional.of(Words.count(names.size(), "topic") + (names.size() == 1 ? " has" : " have")
                + " a single replica, and would not survive the loss of a disk: " + Words.some(names)
                + ". Add replicas with 'barnabas topic alter " + (hasLarger ? "NAME" : "--all")
                + " --replication-factor " + ADVISED + "'");
    }

    /** Returns the numbers of replicas that the partitions of a topic have or will get. */
    private static IntStream factors(MetadataImage image, TopicInfo topic) {
        Integer asked = image.balance().replicationFactors().get(topic.id());
        return asked != null
                ? IntStream.of(asked)
                : topic.partitions().stream()
                        .mapToInt(partition -> partition.wanted().size());
    }
}
