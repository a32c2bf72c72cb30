package io.barnabas.chaos.rules.history;

import java.util.List;

/**
 * The newest table of a topic in the primary cluster, after all faults have ended.
 *
 * @param keepsLatest whether it has one row for each key
 * @param problem why the table has not caught up, or cannot be read; empty if neither is the case
 */
public record TableContent(String topic, boolean keepsLatest, String problem, List<Partition> partitions)
        implements Fact {
    /**
     * The offsets that {@code table describe} reports for a partition, and the rows in the table's files.
     *
     * @param rows their values are as {@link LogContent.Entry#number}
     */
    public record Partition(int number, long firstOffset, long nextOffset, List<Gap> gaps, Records rows) {
        /** Whether the table admits that it may lack the record at an offset. */
        public boolean omits(long offset) {
            return offset < firstOffset
                    || gaps.stream().anyMatch(gap -> gap.fromOffset() <= offset && offset < gap.toOffset());
        }
    }

    /** A range of offsets, without {@code toOffset}. */
    public record Gap(long fromOffset, long toOffset) {}
}
