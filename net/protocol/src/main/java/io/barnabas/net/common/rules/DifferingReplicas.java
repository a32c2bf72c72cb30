package io.barnabas.net.common.rules;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The partitions whose replicas are known to differ, each with a description. The metadata stores them as the settings of a
 * node that cannot exist. Earlier releases keep and ignore those, so damage can be recorded before an upgrade is finished.
 */
public final class DifferingReplicas {
    private static final ConfigResource RESOURCE = new ConfigResource.Node(-1);

    private DifferingReplicas() {}

    private static Map<String, String> stored(MetadataImage image) {
        return image.configs().getOrDefault(RESOURCE, Map.of());
    }

    public static Optional<String> of(MetadataImage image, UUID partitionId) {
        return Optional.ofNullable(stored(image).get(partitionId.toString()));
    }

    /** Returns the partitions that differ and still exist. */
    public static List<UUID> partitions(MetadataImage image) {
        return stored(image).keySet().stream()
                .map(UUID::fromString)
                .filter(id -> image.partitionOf(id).isPresent())
                .toList();
    }

    /** Returns the command that stores a difference. It also removes the entries of deleted topics. */
    public static MetadataCommand store(MetadataImage image, UUID partitionId, String description) {
        List<String> deleted = stored(image).keySet().stream()
                .filter(id -> image.partitionOf(UUID.fromString(id)).isEmpty())
                .toList();
        return new MetadataCommand.AlterConfigs(RESOURCE, Map.of(partitionId.toString(), description), deleted);
    }

    public static MetadataCommand resolve(UUID partitionId) {
        return new MetadataCommand.AlterConfigs(RESOURCE, Map.of(), List.of(partitionId.toString()));
    }
}
