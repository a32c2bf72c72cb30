package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.DeletionProtection;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.Map;
import java.util.Optional;

/** Checks the settings of a new or changed topic before they are proposed, whether a client or a link asks for them. */
public final class TopicSettings {

    private TopicSettings() {}

    /**
     * Returns why this cluster does not accept a change; empty when it does.
     *
     * @param set the overrides that the change sets
     * @param before all overrides before the change, none for a new topic
     * @param after all overrides after it
     * @param node this node's settings
     */
    public static Optional<String> validationError(
            MetadataImage image,
            String topic,
            Map<String, String> set,
            Map<String, String> before,
            Map<String, String> after,
            Map<String, String> node) {
        return TopicConfigs.validationError(set, after, node)
                .or(() -> StorageLayout.validationError(image, topic, before, after))
                .or(() -> DeletionProtection.validationError(image, set));
    }
}
