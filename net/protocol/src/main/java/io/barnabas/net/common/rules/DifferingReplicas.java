package io.barnabas.net.common.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The partitions whose replicas are known to differ, each with a description. */
public final class DifferingReplicas {

    private DifferingReplicas() {}

    public static Optional<String> of(MetadataImage image, UUID partitionId) {
        return Optional.ofNullable(image.safety().differingReplicas().get(partitionId));
    }

    /** Returns the partitions that differ and still exist. */
    public static List<UUID> partitions(MetadataImage image) {
        return image.safety().differingReplicas().keySet().stream()
                .filter(id -> image.partitionOf(id).isPresent())
                .toList();
    }
}
