package io.barnabas.net.schema.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The fields by which Redpanda settles concurrent writes to {@code _schemas}. Each of its nodes puts the offset that it expects
 * into the key. A record that gets another offset has lost, but stays in the topic.
 *
 * <p>A copy by MirrorMaker has other offsets, and nothing in a topic tells how it was copied. Records are therefore compared
 * with each other, not with their offsets.
 */
record WriteSequence(long seq, int node) {
    static final WriteSequence NONE = new WriteSequence(-1, -1);

    /** Returns empty for the key of another registry. */
    static Optional<WriteSequence> of(JsonNode key) {
        return key.path("seq").isIntegralNumber()
                ? Optional.of(new WriteSequence(
                        key.path("seq").asLong(), key.path("node").asInt()))
                : Optional.empty();
    }

    /** Whether the writer had not seen an earlier record. A node does not compete with itself. */
    boolean hasLostTo(WriteSequence earlier) {
        return seq < earlier.seq || (seq == earlier.seq && node != earlier.node);
    }
}
