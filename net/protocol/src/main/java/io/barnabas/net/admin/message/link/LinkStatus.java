package io.barnabas.net.admin.message.link;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The progress and the problems of a link. Its components are the fields of the JSON that nodes and {@code barnabas link
 * status} give out. A figure that is not known is null, never 0.
 *
 * @param stateSinceMs when the link entered its state, in milliseconds since 1970
 * @param source the addresses of the source cluster
 * @param lagMs this cluster has all records that the source had committed so long ago; the largest lag of a partition that the
 *     source has not deleted
 * @param recordsBehind the offsets that this cluster lacks of those that the source had when it last answered
 * @param contactAgeMs the time since the source last answered a fetch, for the fetched partition for which that is longest ago
 * @param ageMs the time since each subject was last synchronized, by its label, such as {@code groups}
 */
public record LinkStatus(
        String name,
        State state,
        long stateSinceMs,
        String source,
        Condition condition,
        @Nullable Long lagMs,
        @Nullable Long recordsBehind,
        @Nullable Long contactAgeMs,
        @JsonSetter(contentNulls = Nulls.SET) Map<String, @Nullable Long> ageMs,
        List<Problem> problems,
        List<Topic> topics) {

    /** @param topic asks only for the link that mirrors this topic now */
    public record Query(@Nullable String topic) {
        public static final Query ANY = new Query(null);
    }

    /** The answer to a {@link Query}, sorted by name. */
    public record All(List<LinkStatus> links) {}

    /** The state of the link in the metadata. */
    public enum State {
        ACTIVE,
        PAUSED,
        FAILED_OVER,
        REVERSING,
        /** A state of a later release. */
        @JsonEnumDefaultValue
        OTHER
    }

    /** The judgement of a link; the first that applies. */
    public enum Condition {
        /** The link has failed over, and has nothing more to do. */
        ENDED,
        /** The link has problems other than notes. */
        @JsonEnumDefaultValue
        TROUBLED,
        /** The link is paused, or does not mirror yet. */
        STOPPED,
        /** The lag is unknown, or it or the age of groups or topics is above {@code link.lag.max.ms}. */
        BEHIND,
        CURRENT;

        public boolean needsAttention() {
            return this != ENDED && this != CURRENT;
        }
    }

    /** @param partitions the partitions concerned, such as {@code orders:0}; empty for a problem of the whole link */
    public record Problem(LinkProblem.Kind kind, String text, String advice, List<String> partitions) {}

    /** A mirror topic. Its figures are those of the link, for its partitions alone. */
    public record Topic(
            String name, @Nullable Long lagMs, @Nullable Long recordsBehind, List<Partition> partitions) {}

    /**
     * A mirror partition.
     *
     * @param leader the node that has reported the partition; null when none has
     * @param end the high watermark in this cluster
     * @param sourceEnd the source's high watermark when it last answered
     * @param forkOffset where the partition ended at the failover; null unless the link has failed over or reverses
     */
    public record Partition(
            int partition,
            @Nullable Integer leader,
            @Nullable Long end,
            @Nullable Long sourceEnd,
            @Nullable Long lagMs,
            @Nullable Long recordsBehind,
            @Nullable Long contactAgeMs,
            @Nullable Long forkOffset) {}
}
