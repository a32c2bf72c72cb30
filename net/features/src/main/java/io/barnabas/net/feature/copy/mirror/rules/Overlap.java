package io.barnabas.net.feature.copy.mirror.rules;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a copy and its original agree in the last offsets of the copy, before more records are appended to it. They
 * disagree when the original was truncated and written again, or replaced by a topic of the same name.
 */
public final class Overlap {

    /** The number of offsets that are compared. */
    public static final int OFFSETS = 100;

    private Overlap() {}

    /**
     * Returns the first offset at which the logs disagree.
     *
     * @param original the hashes of its records by offset
     * @param copy the same for the copy, in the same range of offsets
     * @param compacted whether either log may have dropped a record that the other one still has
     */
    public static Optional<Long> firstMismatch(Map<Long, Long> original, Map<Long, Long> copy, boolean compacted) {
        return Stream.concat(original.keySet().stream(), copy.keySet().stream())
                .filter(offset -> (original.containsKey(offset) && copy.containsKey(offset))
                        ? !original.get(offset).equals(copy.get(offset))
                        : !compacted)
                .min(Long::compare);
    }

    /**
     * Whether logs without a mismatch are proven to be the same, which ends a divergence. The absence of a mismatch is not
     * enough: retention or compaction may have removed the records that differed.
     *
     * @param copy the hashes of the last records of the copy, also of those below the original's start offset
     */
    public static boolean provesAgreement(Map<Long, Long> original, Map<Long, Long> copy, boolean compacted) {
        return copy.keySet().stream()
                .max(Long::compare)
                .map(original::containsKey)
                .orElse(!compacted);
    }
}
