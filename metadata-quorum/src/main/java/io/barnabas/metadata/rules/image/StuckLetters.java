package io.barnabas.metadata.rules.image;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A partition with records whose dead letters cannot be written, which puts its topic under the {@link DeletionHold}. The
 * metadata stores it as a setting of a node that cannot exist, which earlier releases keep and ignore.
 */
public record StuckLetters(UUID topicId, int partition) {

    public static final ConfigResource RESOURCE = new ConfigResource.Node(-161);

    public static Set<StuckLetters> all(MetadataImage image) {
        return image.configs().getOrDefault(RESOURCE, Map.of()).keySet().stream()
                .map(key -> key.split(":", 2))
                .map(parts -> new StuckLetters(UUID.fromString(parts[0]), Integer.parseInt(parts[1])))
                .collect(Collectors.toSet());
    }

    static boolean covers(MetadataImage image, UUID topicId) {
        Map<String, String> stored = image.configs().get(RESOURCE);
        return stored != null && stored.containsValue(topicId.toString());
    }

    public String key() {
        return topicId + ":" + partition;
    }

    public String value() {
        return topicId.toString();
    }
}
