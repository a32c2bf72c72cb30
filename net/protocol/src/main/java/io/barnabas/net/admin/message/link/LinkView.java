package io.barnabas.net.admin.message.link;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A link as it is shown outside the nodes, without its secret settings.
 *
 * @param state {@code active}, {@code paused}, {@code failed_over} or {@code reversing}
 * @param security the protocol and the SASL mechanism, such as {@code SASL_SSL SCRAM-SHA-512}
 * @param selection the values of {@code --topic}; none for all topics
 * @param topics the mirror topics, sorted by name; none in a list of links
 */
public record LinkView(
        UUID id,
        String name,
        String state,
        long stateSinceMs,
        String sourceClusterId,
        List<String> addresses,
        String security,
        List<String> selection,
        @Nullable Integer replicationFactor,
        int topicCount,
        int partitionCount,
        List<Topic> topics) {

    public static final String FAILED_OVER = "failed_over";
    public static final String REVERSING = "reversing";

    /**
     * A mirror topic.
     *
     * @param id in this cluster
     * @param sourceTopicId as Kafka prints it; empty if the source has no topic ids
     * @param forkOffsets by partition number, after a failover; -1 where it is unknown
     * @param diverged the partitions that are stored as diverged
     * @param sharedStarts by partition number, the log start offsets at the failover; -1 or missing where they are unknown
     */
    public record Topic(
            String name,
            UUID id,
            String sourceTopicId,
            int partitions,
            List<Long> forkOffsets,
            List<Integer> diverged,
            List<Long> sharedStarts) {

        /** Earlier releases do not send all fields. */
        public Topic {
            diverged = Objects.requireNonNullElse(diverged, List.of());
            sharedStarts = Objects.requireNonNullElse(sharedStarts, List.of());
        }
    }

    /** All links of a cluster, sorted by name. */
    public record All(String clusterId, List<LinkView> links) {}
}
