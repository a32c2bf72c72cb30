package io.barnabas.net.admin.message;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The admin requests that say what a trim, a deletion or a reset would do. They change nothing. */
public final class LossMessages {

    private LossMessages() {}

    public enum Action {
        /** Deletes the records of one topic below the targets. */
        TRIM,
        /** Lets a setting of one topic delete records, at most those below the targets. Without targets, the number is unknown. */
        EXPIRE,
        DELETE_TOPIC,
        /** Deletes a topic, and does not keep its replicas. */
        ERASE_TOPIC,
        RESET_OFFSETS,
        DELETE_OFFSETS,
        /** Takes no selections. */
        DELETE_GROUP
    }

    /** @param group null for the actions on topics */
    public record Query(Action action, @Nullable String group, List<Selection> selections) {

        public Query {
            Objects.requireNonNull(action);
            selections = List.copyOf(selections);
        }
    }

    /**
     * Partitions that an action applies to.
     *
     * @param partition null for all of the topic
     * @param target null for a deletion
     */
    public record Selection(
            String topic,
            @Nullable Integer partition,
            @Nullable OffsetTarget target) {

        public Selection {
            Objects.requireNonNull(topic);
        }
    }

    /**
     * The prediction.
     *
     * @param refusal why the action would be refused; null if no reason is known
     * @param hasLoss false if the action is known to delete, skip and repeat nothing
     * @param sentences what happens, what remains, and what is not known
     */
    public record Preview(@Nullable String refusal, boolean hasLoss, List<String> sentences, List<Move> moves) {

        public static Preview refused(String reason) {
            return new Preview(reason, false, List.of(), List.of());
        }
    }

    /**
     * The change of a log start offset, or of a group's position.
     *
     * @param from null if the group has no position, or the log start offset is not known
     * @param to null for a deletion, and if the partition's leader has not answered
     */
    public record Move(
            String topic,
            int partition,
            @Nullable Long from,
            @Nullable Long to) {}

    /** Asks a node about its replicas of a topic, if they lost the records below these offsets. */
    public record SpaceQuery(UUID topicId, Map<Integer, Long> cuts) {}

    /**
     * The disk space that a node would get back.
     *
     * @param freeingOffsets for each partition that has records and frees nothing, the lowest offset that would
     * @param stoppedReplicas the number of replicas that have failed, and are not counted
     */
    public record Space(long freedBytes, Map<Integer, Long> freeingOffsets, int stoppedReplicas) {}
}
