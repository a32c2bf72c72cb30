package io.barnabas.chaos.rules.history;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * A failover at which all clients are replaced, so that none repeats a record, and the reverse after it.
 *
 * @param drained whether the switch was planned
 * @param lastWrite the highest number of a record that was sent to the old source; no key is used in two rounds
 * @param forks the end of each partition that the failover reported
 * @param lag the samples from before the failover
 * @param lagToleranceMs the amount by which the reported lag may be below the real one
 */
public record Round(
        int number,
        boolean drained,
        long lastWrite,
        Map<TopicPartition, Long> forks,
        List<Group> groups,
        List<LagSample> lag,
        long lagToleranceMs)
        implements Fact {

    /**
     * The progress of a group in one partition.
     *
     * @param floor an offset that the group must not fall below: one that the standby had before the faults, or in a
     *     drain one that the source had when the command began
     * @param start the group's offset after the failover, or -1
     * @param end the end of the partition after the failover
     * @param reached the offset up to which the group has read on the new primary since then
     */
    public record Group(String name, TopicPartition partition, long floor, long start, long end, long reached) {}

    /** Whether a record may be at or above the reported end. A partition that was not reported counts as empty. */
    public boolean isBeyondFork(Write write) {
        return !write.hasOffset() || write.offset() >= forks.getOrDefault(write.topicPartition(), 0L);
    }
}
