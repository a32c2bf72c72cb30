package io.barnabas.chaos.rules.standby;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The facts of one round: clients write to the source, the standby takes over, and the old source follows it.
 *
 * @param drained whether the switch was planned
 * @param writes all that clients sent to the source in this round
 * @param forks the end of each partition that the failover reported
 * @param lag the samples from before the failover
 */
public record Round(
        int number,
        boolean drained,
        List<Write> writes,
        Map<TopicPartition, Long> forks,
        Readings readings,
        List<Group> groups,
        List<LagSample> lag) {

    /**
     * The readings of the logs. The last three are from after the reverse, when the next round's clients already write.
     *
     * @param before the standby, before the faults of this round
     * @param primary the same cluster as the new primary, up to some last stable offsets
     * @param follower the old source, up to the same offsets
     * @param lost the topics {@code lost.TOPIC}, under the name {@code TOPIC}
     */
    public record Readings(Logs before, Logs primary, Logs follower, Logs lost) {}

    /**
     * The progress of a group in one partition.
     *
     * @param floor an offset that the group must not fall below: one that the standby had before the faults, or in a
     *     drain one that the source had when the command began
     * @param start the group's offset after the failover, or -1
     * @param end the end of the partition after the failover
     * @param reached the offset up to which the group has read on the new primary since then
     * @param read the records that the group has read in any round
     */
    public record Group(
            String name,
            TopicPartition partition,
            long floor,
            long start,
            long end,
            long reached,
            Set<RecordId> read) {}

    /** Returns the reported end of a partition. A partition that the failover did not report counts as empty. */
    long fork(TopicPartition partition) {
        return forks.getOrDefault(partition, 0L);
    }

    public List<Write> committed() {
        return writes.stream().filter(Write::isCommitted).toList();
    }

    /** Returns the acknowledged records at or above the reported ends. */
    public List<Write> beyondFork() {
        return committed().stream()
                .filter(write -> write.offset() >= fork(write.partition()))
                .toList();
    }

    /** Returns whether the source may have compacted a record away because of a later one that the standby lacks. */
    boolean isReplacedBeyondFork(Write write) {
        return readings.primary().isCompacted(write.partition())
                && writes.stream()
                        .anyMatch(later -> later.id().sequence() > write.id().sequence()
                                && later.key().equals(write.key())
                                && later.partition().equals(write.partition())
                                && (later.offset() < 0 || later.offset() >= fork(later.partition())));
    }

    /** Returns a sentence about this round. */
    String says(String what) {
        return "round " + number + ": " + what;
    }
}
