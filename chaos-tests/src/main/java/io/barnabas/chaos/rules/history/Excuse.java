package io.barnabas.chaos.rules.history;

import java.util.Set;

/**
 * A reason for which the manual allows a topic to lose records that were sent before a time.
 *
 * @param topic a name, or {@link #ALL_TOPICS}
 * @param kept the keys of the records that the cluster has promised to keep all the same
 */
public record Excuse(Kind kind, String topic, long untilMs, Set<String> kept) implements Fact {

    public static final String ALL_TOPICS = "*";

    public enum Kind {
        /** The operator deleted the topic. */
        DELETED,
        /** The records are older than the topic's retention. */
        EXPIRED,
        /** An application has committed nothing for so long that its offsets may have expired. The topic is {@link #groupOf}. */
        OFFSETS_EXPIRED,
        /** The operator chose to recover partitions, and the command announced a loss. */
        CHOSEN_RECOVERY,
        /** {@code status} advised that recovery. It covers only records that have lost a copy. */
        ADVISED_RECOVERY,
        /** The quorum was recovered, and the command announced a loss. */
        QUORUM_RECOVERY,
        /** A node runs on an old copy of its disk, which the cluster cannot detect. It covers records that have lost a copy or a commit. */
        OUTDATED_DISK,
        /** The standby has taken over without a drain. It may lack the records that it has announced, but the reverse must save them. */
        FAILOVER;

        /** Whether a log may have lost its end, so that transactions may be incomplete and offsets are used again. */
        public boolean isDamage() {
            return this != DELETED && this != EXPIRED && this != OFFSETS_EXPIRED && this != FAILOVER;
        }
    }

    public Excuse {
        kept = Set.copyOf(kept);
    }

    public Excuse(Kind kind, String topic, long untilMs) {
        this(kind, topic, untilMs, Set.of());
    }

    /**
     * Whether this allows the loss of a record.
     *
     * @param reduced the keys of the records that have lost a copy
     */
    public boolean allowsLossOf(Write write, Set<String> reduced) {
        return covers(write.topic(), write.sentMs())
                && switch (kind) {
                    case DELETED, EXPIRED, CHOSEN_RECOVERY -> true;
                    case ADVISED_RECOVERY -> reduced.contains(write.key());
                    // A disk can have a scheduled record without its commit. It is then aborted, and never delivered.
                    case OUTDATED_DISK ->
                        reduced.contains(write.key())
                                || (write.is(Write.Kind.SCHEDULED)
                                        && write.origin().transaction() != 0);
                    case QUORUM_RECOVERY -> !kept.contains(write.key()) || reduced.contains(write.key());
                    case FAILOVER, OFFSETS_EXPIRED -> false;
                };
    }

    /** Returns the name under which the group that reads a topic is excused, which no topic has. */
    public static String groupOf(String input) {
        return "the group of " + input;
    }

    boolean covers(String name, long atMs) {
        return (topic.equals(ALL_TOPICS) || topic.equals(name)) && atMs <= untilMs;
    }
}
