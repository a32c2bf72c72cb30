package io.barnabas.net.admin.health.rules;

import io.barnabas.log.FailureKind;
import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.metadata.rules.limit.StateUsage;
import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.admin.report.KeyOrderCondition;
import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.admin.report.SetAsideSummary;
import io.barnabas.net.common.text.CatchUp;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The answer of one node: the state of its log directories, of its replicas, and of the schedule topics that it leads.
 *
 * @param backlogs by node: the bytes that its replicas outside the ISR lack of the partitions that this node leads
 */
public record NodeReport(
        List<Disk> disks,
        Map<TopicPartition, Replica> replicas,
        Map<String, ScheduleCondition> schedules,
        SetAsideSummary setAside,
        CompactionBacklog compaction,
        List<StateUsage> usages,
        List<DeadLetterCondition> deadLetters,
        List<KeyOrderCondition> blockedQueues,
        List<IdleTransaction> idleTransactions,
        Map<Integer, CatchUp.Trend> backlogs) {

    /** Creates the answer of a node that has set nothing aside. */
    public NodeReport(
            List<Disk> disks, Map<TopicPartition, Replica> replicas, Map<String, ScheduleCondition> schedules) {
        this(
                disks,
                replicas,
                schedules,
                SetAsideSummary.NONE,
                CompactionBacklog.NONE,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of());
    }

    /** Creates the answer of a node that leads no schedule topic. */
    public NodeReport(List<Disk> disks, Map<TopicPartition, Replica> replicas) {
        this(disks, replicas, Map.of());
    }

    /**
     * One replica.
     *
     * @param directory its log directory; empty when that is not known
     * @param failure why it has stopped; empty when it runs
     * @param leadership present when it leads and serves clients
     * @param refusesProducers whether it refuses writes because too much waits for its upload
     */
    public record Replica(
            String directory,
            long sizeInBytes,
            Optional<String> failure,
            FailureKind failureKind,
            Optional<Leadership> leadership,
            boolean refusesProducers) {}

    /**
     * The state of a leader.
     *
     * @param reached the nodes of the voters that answer the leader; empty when its release does not report them
     * @param required the number of voters that must hold a record; 0 when its release does not report it
     * @param isStalled whether records wait and none has been committed for a long time
     * @param writeFailure the last error, while writes keep failing
     * @param delayRemovals the nodes for which compaction keeps expired tombstones or markers
     */
    public record Leadership(
            int epoch,
            Set<Integer> reached,
            int required,
            boolean isStalled,
            Optional<String> writeFailure,
            Set<Integer> delayRemovals) {

        /** Creates the state of a leader whose writes succeed. */
        public Leadership(int epoch, Set<Integer> reached, int required, boolean isStalled) {
            this(epoch, reached, required, isStalled, Optional.empty(), Set.of());
        }
    }

    /** Whether the replica of a partition is on a disk for which producers are refused. */
    boolean isOnFullDisk(TopicPartition partition) {
        Replica replica = replicas.get(partition);
        return replica != null
                && disks.stream().anyMatch(disk -> disk.path().equals(replica.directory()) && disk.refusesProducers());
    }

    /** Whether a replica has stopped for lack of disk space. */
    boolean isOutOfSpace(Replica replica) {
        return replica.failure().isPresent()
                && disks.stream()
                        .anyMatch(disk ->
                                disk.path().equals(replica.directory()) && disk.explains(replica.failureKind()));
    }
}
