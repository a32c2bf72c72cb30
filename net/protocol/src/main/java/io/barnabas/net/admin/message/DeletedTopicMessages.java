package io.barnabas.net.admin.message;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The admin requests about the deleted topics whose replicas are kept. */
public final class DeletedTopicMessages {

    private DeletedTopicMessages() {}

    /**
     * A deleted topic.
     *
     * @param bytes the size of its replicas on the nodes that have answered
     * @param obstacle why it cannot be undeleted now; null if it can
     */
    public record Deleted(
            String name,
            UUID id,
            int partitions,
            long deletedMs,
            long keptUntilMs,
            long bytes,
            @Nullable String obstacle) {}

    /** @param topics the newest first */
    public record All(List<Deleted> topics) {}

    /** Names deleted topics by their ids. The name is for the audit log. */
    public record Order(String name, List<UUID> ids, boolean dryRun) {}

    /** @param nodes those that may still have replicas, and erase them when they can */
    public record Erased(List<Integer> nodes) {}

    /** A replica that a node keeps. */
    public record Replica(long incarnation, long bytes, boolean isIntact) {}

    /** Asks a node for its replicas of these topics. */
    public record Question(List<UUID> topicIds) {}

    /**
     * The answer of a node.
     *
     * @param stopped by partition id
     * @param running the number of replicas that it has yet to stop
     */
    public record Replicas(Map<UUID, Replica> stopped, int running) {}
}
