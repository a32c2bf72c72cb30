package io.barnabas.chaos.rules.everything;

import java.util.Set;

/**
 * A reason for which the manual allows a topic to lose records that were sent before a time.
 *
 * @param topic a name, or {@link #ALL_TOPICS}
 */
public record Excuse(Kind kind, String topic, long untilMs) {

    public static final String ALL_TOPICS = "*";

    public enum Kind {
        /** The operator deleted the topic. */
        DELETED,
        /** The operator chose a recovery, which announced a loss. */
        CHOSEN_RECOVERY,
        /** {@code status} advised a recovery, which announced a loss. It covers only records that have lost a copy. */
        ADVISED_RECOVERY,
        /** A node runs on an old copy of its disk, which the cluster cannot detect. It covers the same records. */
        OUTDATED_DISK
    }

    /**
     * Whether this allows the loss of a record.
     *
     * @param reduced the keys of the records that have lost a copy
     */
    public boolean allowsLossOf(Write write, Set<String> reduced) {
        return covers(write.topic(), write.sentMs())
                && (kind == Kind.DELETED || kind == Kind.CHOSEN_RECOVERY || reduced.contains(write.key()));
    }

    boolean covers(String name, long atMs) {
        return (topic.equals(ALL_TOPICS) || topic.equals(name)) && atMs <= untilMs;
    }
}
