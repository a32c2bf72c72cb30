package io.barnabas.net.admin.message.link;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a mirror partition, as its leader knows it.
 *
 * @param topicId the id of the mirror topic in this cluster
 * @param end the high watermark in this cluster, or {@link #UNKNOWN}
 * @param sourceEnd the source's high watermark when it last answered, or {@link #UNKNOWN}
 * @param lagMs the time since the last moment at which the source had nothing beyond {@code end}, or {@link #UNKNOWN}
 * @param contactAgeMs the time since the source last answered for this partition, or {@link #UNKNOWN}
 */
public record PartitionReport(
        UUID topicId,
        int partition,
        int leaderEpoch,
        long end,
        long sourceEnd,
        long lagMs,
        long contactAgeMs,
        @Nullable LinkProblem problem) {

    public static final long UNKNOWN = -1;
}
