package io.barnabas.net.feature.backup.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.StorageGenerations;
import java.util.UUID;

/** Decides whether the records in a directory that no topic uses were given up on purpose. Only then is it ever purged. */
public final class PurgeRule {

    private PurgeRule() {}

    /** A topic's directory in the bucket. */
    public record Directory(String topic, UUID topicId, long generation) {

        /** @param path {@code topics/NAME/TOPIC_ID.GENERATION/} */
        public static Directory parse(String path) {
            String[] names = path.split("/", -1);
            String[] id = names[2].split("\\.", -1);
            return new Directory(names[1], UUID.fromString(id[0]), Long.parseLong(id[1]));
        }
    }

    /** Whether the topic was deleted for good, was replaced by a reversal and mirrored back, or had its tiering disabled. */
    public static boolean isGivenUp(MetadataImage image, Directory directory) {
        return image.topic(directory.topicId())
                .map(topic -> StorageGenerations.hasGivenUp(topic.configs(), directory.generation()))
                .orElseGet(() -> image.deletedTopics().contains(directory.topicId())
                        && image.keptTopics().topic(directory.topicId()).isEmpty());
    }
}
