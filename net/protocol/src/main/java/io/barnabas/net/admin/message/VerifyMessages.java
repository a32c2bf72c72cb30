package io.barnabas.net.admin.message;

import io.barnabas.log.rules.DigestPage;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The admin requests that compare and replace replicas. */
public final class VerifyMessages {
    private VerifyMessages() {}

    /** Begins a comparison, or asks for the progress of the one with the same id. */
    public record Verify(UUID id, String topic, int partition) {
        public Verify {
            Objects.requireNonNull(id);
            Objects.requireNonNull(topic);
        }
    }

    /**
     * The progress of a comparison, which may pass over the log several times.
     *
     * @param doneOffsets the offsets that the present pass has read, of {@code totalOffsets}
     * @param result null while the comparison runs
     */
    public record Status(
            long doneOffsets, long totalOffsets, @Nullable Verification result) {}

    /** Asks another node for digests of its replica. */
    public record Read(UUID partitionId, DigestPage.Query query, boolean isThrottled) {}

    /** Replaces the replica on {@code node} by a copy of the one on {@code source}. The incarnations are those that were compared. */
    public record Replace(String topic, int partition, int node, long incarnation, int source, long sourceIncarnation) {
        public Replace {
            Objects.requireNonNull(topic);
        }
    }
}
