package io.barnabas.net.admin.message.link;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a failover or of its rehearsal. Its components are the fields of the JSON that {@code barnabas link failover}
 * prints. A figure that is not known is null, never 0.
 *
 * @param source the addresses of the source cluster
 * @param lagMs this cluster has all records that the source had committed so long before the failover
 * @param missingOffsets the offsets that this cluster lacks of those that the source was known to have
 * @param ageMs the time from the last synchronization of each subject, such as {@code groups}, to the failover
 * @param losses a sentence for each thing that may be lost
 * @param notes further sentences for the operator
 */
public record FailoverReport(
        String link,
        String source,
        Outcome outcome,
        @Nullable Boolean sourceAnswers,
        @Nullable Long lagMs,
        @Nullable Long missingOffsets,
        @JsonSetter(contentNulls = Nulls.SET) Map<String, @Nullable Long> ageMs,
        List<String> losses,
        List<String> notes,
        List<Partition> partitions) {

    /** The effect of the request. */
    public enum Outcome {
        /** Nothing was changed: this is a rehearsal, or the source answers and the failover was not confirmed. */
        DRY_RUN,
        FAILED_OVER,
        /** The link has failed over with all that the source had. */
        DRAINED,
        /** An earlier request has failed the link over. */
        ALREADY_FAILED_OVER
    }

    /** The reason why clients cannot write to a partition after the failover. */
    public enum Obstacle {
        NO_LEADER,
        TOO_FEW_REPLICAS,
        /** The leader still takes only copied batches. */
        @JsonEnumDefaultValue
        NOT_OPEN
    }

    /**
     * A partition of the link.
     *
     * @param end the fork offset: below it this cluster has the source's records. In a dry run, the present end
     * @param sourceEnd the source's high watermark when it last answered
     * @param writable whether clients can write to it; in a dry run, whether they could after the failover
     */
    public record Partition(
            String topic,
            int partition,
            @Nullable Long end,
            @Nullable Long sourceEnd,
            @Nullable Long missingOffsets,
            @Nullable Long lagMs,
            boolean writable,
            @Nullable Obstacle obstacle) {

        public String name() {
            return topic + ":" + partition;
        }
    }

    /** Returns the names of the partitions that have an obstacle. */
    public List<String> blockedBy(Obstacle obstacle) {
        return partitions.stream()
                .filter(partition -> partition.obstacle() == obstacle)
                .map(Partition::name)
                .toList();
    }
}
