package io.barnabas.net.feature.copy.link.reverse.rules;

/**
 * The end of a partition of the old cluster, in which it differs from the new primary.
 *
 * @param from the offset below which both logs agree
 * @param to the end of the log
 * @param records the number of committed records in between
 * @param lost the number of those that the new primary does not have at the same offset
 */
public record DivergentTail(long from, long to, long records, long lost, Agreement belowFork) {

    /** The result of comparing the two logs below the fork offset. */
    public enum Agreement {
        EQUAL,
        /** They differ or may differ, so the tail begins below the fork offset. */
        DIFFERENT,
        /** Retention has deleted those records on the new primary. */
        UNKNOWN
    }

    public boolean isEmpty() {
        return from >= to;
    }
}
