package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.Tags;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;

/**
 * The condition of a schedule topic, as its leader reports it in tagged fields (KIP-482) of a DescribeLogDirs response.
 *
 * @param waiting the records that are not delivered yet
 * @param refused those of them that the topic has refused
 * @param delivered the records that this leader has delivered
 * @param overdueMs for how long a record has been due, or the leader has been unable to tell
 * @param backlog the records that are due, up to {@link #MAX_BACKLOG}; 0 unless delivery is {@link #BACKLOG_AGE_MS} behind
 * @param hasFailed whether the leader could not build or use its index; the numbers are unknown then
 * @param obstacle what delivery waits for; empty when nothing is known
 */
public record ScheduleCondition(
        long waiting, long refused, long delivered, long overdueMs, long backlog, boolean hasFailed, String obstacle) {

    public static final long BACKLOG_AGE_MS = 10_000;

    /** The number of records from which a backlog is a warning. Counting ends there. */
    public static final int MAX_BACKLOG = 1_000;

    /** Returns the condition of a schedule topic whose delivery has stopped. */
    public static ScheduleCondition failed(long delivered, String obstacle) {
        return new ScheduleCondition(0, 0, delivered, 0, 0, true, obstacle);
    }

    /** Adds the condition to the description of the leader's replica. */
    public void addTo(DescribeLogDirsPartition described, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION) {
            Tags.SCHEDULE_NUMBERS.put(described, waiting, refused, delivered, overdueMs, hasFailed ? 1 : 0, backlog);
            Tags.SCHEDULE_OBSTACLE.put(described, obstacle);
        }
    }

    /** Returns the condition; empty unless the replica leads a schedule topic. */
    public static Optional<ScheduleCondition> of(DescribeLogDirsPartition described) {
        return Tags.SCHEDULE_NUMBERS
                .numbers(described, 5)
                .map(numbers -> new ScheduleCondition(
                        numbers.get(0),
                        numbers.get(1),
                        numbers.get(2),
                        numbers.get(3),
                        numbers.limit() > 5 ? numbers.get(5) : 0,
                        numbers.get(4) != 0,
                        Tags.SCHEDULE_OBSTACLE.text(described).orElse("")));
    }
}
