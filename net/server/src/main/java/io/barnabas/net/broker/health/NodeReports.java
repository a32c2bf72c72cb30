package io.barnabas.net.broker.health;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateUsage;
import io.barnabas.net.admin.field.TaggedFields;
import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.admin.report.SetAsideSummary;
import io.barnabas.net.broker.FailingWrites;
import io.barnabas.net.broker.health.rules.Disk;
import io.barnabas.net.broker.health.rules.NodeReport;
import io.barnabas.net.broker.health.rules.NodeReport.Leadership;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;

/**
 * Writes and reads the part of a {@link NodeReport} that a DescribeLogDirs response carries in tagged fields (KIP-482), beside
 * the {@link ReplicaCondition}.
 *
 * <pre>
 *   of a replica, tag 10050    on a leader: its epoch, the voters that a record needs, 1 if commits are stalled, and the
 *                              nodes of the voters that it reaches (8 each, big-endian)
 *   of a replica, tag 10051    on a leader: those of these nodes that have every committed record (8 each)
 *   of a replica, tag 10052    on a leader whose writes keep failing: the last error, UTF-8
 *   of a directory, tag 10050  the stage of its volume, the free space at which a full one takes records again, 1 if the
 *                              disk is slow, and 1 if it lacks inodes or quota (8 each); earlier releases omit the last two
 *   of the response, tag 10050 the replicas that have stopped and are in no log directory, a line "TOPIC PARTITION REASON"
 *                              for each, UTF-8. A response without this field is from a release that marks no leaders
 *   of the response, tag 10140 for each limit on the state of clients: its ordinal, the bytes used and the limit (8 each)
 * </pre>
 */
public final class NodeReports {

    private static final int TAG = 10_050;
    private static final int HOLDERS_TAG = 10_051;
    private static final int WRITE_FAILURE_TAG = 10_052;
    private static final int USAGES_TAG = 10_140;
    private static final int FIXED_NUMBERS = 3;
    private static final int USAGE_NUMBERS = 3;

    private NodeReports() {}

    /** Adds the stage of a log directory's volume, and whether its disk is slow. */
    public static void addDisk(
            DescribeLogDirsResult described, LogDirectoryStatus directory, boolean isSlow, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION) {
            new TaggedFields(described.unknownTaggedFields())
                    .add(
                            TAG,
                            directory.stage().ordinal(),
                            directory.limits().resumeBytes(),
                            isSlow ? 1 : 0,
                            directory.lacksFiles() ? 1 : 0);
        }
    }

    private static Disk disk(DescribeLogDirsResult directory) {
        Optional<LongBuffer> space = new TaggedFields(directory.unknownTaggedFields()).numbers(TAG, 2);
        SpaceStage[] stages = SpaceStage.values();
        return Disk.of(
                        directory.logDir(),
                        directory.errorCode() != 0,
                        directory.totalBytes(),
                        directory.usableBytes(),
                        stages[
                                space.map(numbers -> Math.clamp(numbers.get(0), 0, stages.length - 1))
                                        .orElse(0)],
                        space.map(numbers -> numbers.get(1)).orElse(0L))
                .withSlow(space.filter(numbers -> numbers.limit() > 2 && numbers.get(2) != 0)
                        .isPresent())
                .withLackOfFiles(space.filter(numbers -> numbers.limit() > 3 && numbers.get(3) != 0)
                        .isPresent());
    }

    /** Marks a replica as the leader if it is. The description must have all its other fields already. */
    public static void addLeadership(
            DescribeLogDirsPartition described, PartitionReplica replica, FailingWrites failing, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION) {
            replica.commitStatus().ifPresent(status -> {
                TaggedFields fields = new TaggedFields(described.unknownTaggedFields());
                fields.add(
                        TAG,
                        LongStream.concat(
                                        LongStream.of(status.epoch(), status.required(), status.isStalled() ? 1 : 0),
                                        status.reached().stream().mapToLong(Integer::longValue))
                                .toArray());
                fields.add(
                        HOLDERS_TAG,
                        status.holders().stream().mapToLong(Integer::longValue).toArray());
                failing.of(replica).ifPresent(reason -> fields.add(WRITE_FAILURE_TAG, reason));
            });
        }
    }

    /** Completes a response with the replicas that are in no log directory, as when theirs was removed from {@code log.dirs}. */
    public static void complete(DescribeLogDirsResponseData response, List<PartitionReplica> unplaced, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION) {
            new TaggedFields(response.unknownTaggedFields())
                    .add(
                            TAG,
                            unplaced.stream()
                                    .flatMap(replica -> replica.status().failure().stream()
                                            .map(reason -> replica.topic() + " " + replica.partition() + " "
                                                    + reason.replaceAll("\\R", " ")))
                                    .collect(Collectors.joining("\n")));
        }
    }

    /** Adds the usage of the node's limits, after the other tagged fields. */
    public static void addUsages(DescribeLogDirsResponseData response, List<StateUsage> usages, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION) {
            new TaggedFields(response.unknownTaggedFields())
                    .add(
                            USAGES_TAG,
                            usages.stream()
                                    .flatMapToLong(usage ->
                                            LongStream.of(usage.kind().ordinal(), usage.bytes(), usage.limitBytes()))
                                    .toArray());
        }
    }

    private static List<StateUsage> usages(DescribeLogDirsResponseData response) {
        LongBuffer numbers = new TaggedFields(response.unknownTaggedFields())
                .numbers(USAGES_TAG, 0)
                .orElse(LongBuffer.allocate(0));
        StateLimit[] kinds = StateLimit.values();
        List<StateUsage> usages = new ArrayList<>();
        for (int at = 0; at + USAGE_NUMBERS <= numbers.limit(); at += USAGE_NUMBERS) {
            long kind = numbers.get(at);
            if (kind >= 0 && kind < kinds.length) {
                usages.add(new StateUsage(kinds[(int) kind], numbers.get(at + 1), numbers.get(at + 2)));
            }
        }
        return usages;
    }

    /** Whether a response marks the replicas that lead. */
    static boolean marksLeaders(DescribeLogDirsResponseData response) {
        return new TaggedFields(response.unknownTaggedFields()).text(TAG).isPresent();
    }

    /** @param leaders the leaders among the replicas, for a response that does not mark them */
    static NodeReport read(DescribeLogDirsResponseData response, Map<TopicPartition, Leadership> leaders) {
        List<Disk> disks = new ArrayList<>();
        Map<TopicPartition, NodeReport.Replica> replicas = new HashMap<>();
        Map<String, ScheduleCondition> schedules = new HashMap<>();
        Map<TopicPartition, RemoteCondition> remote = RemoteCondition.in(response);
        for (DescribeLogDirsResult directory : response.results()) {
            disks.add(disk(directory));
            for (DescribeLogDirsTopic topic : directory.topics()) {
                for (DescribeLogDirsPartition described : topic.partitions()) {
                    if (!described.isFutureKey()) {
                        TopicPartition id = new TopicPartition(topic.name(), described.partitionIndex());
                        ScheduleCondition.of(described).ifPresent(condition -> schedules.put(topic.name(), condition));
                        replicas.put(
                                id,
                                new NodeReport.Replica(
                                        directory.logDir(),
                                        described.partitionSize(),
                                        ReplicaCondition.of(described).failure(),
                                        leadership(described).or(() -> Optional.ofNullable(leaders.get(id))),
                                        remote.containsKey(id)
                                                && remote.get(id).status().refusesProducers()));
                    }
                }
            }
        }
        new TaggedFields(response.unknownTaggedFields())
                .text(TAG)
                .orElse("")
                .lines()
                .forEach(line -> {
                    String[] words = line.split(" ", 3);
                    replicas.put(
                            new TopicPartition(words[0], Integer.parseInt(words[1])),
                            new NodeReport.Replica("", 0, Optional.of(words[2]), Optional.empty(), false));
                });
        return new NodeReport(
                disks,
                replicas,
                schedules,
                SetAsideSummary.in(response),
                usages(response),
                DeadLetterCondition.in(response),
                IdleTransactions.in(response));
    }

    /** Returns the nodes that have every committed record, as a replica knows them. An earlier release reports all it reaches. */
    public static Set<Integer> holders(DescribeLogDirsPartition described) {
        return leadership(described)
                .filter(leader -> !leader.isStalled())
                .map(leader -> new TaggedFields(described.unknownTaggedFields())
                        .numbers(HOLDERS_TAG, 0)
                        .map(numbers -> nodes(numbers, 0))
                        .orElse(leader.reached()))
                .orElse(Set.of());
    }

    private static Optional<Leadership> leadership(DescribeLogDirsPartition described) {
        return new TaggedFields(described.unknownTaggedFields())
                .numbers(TAG, FIXED_NUMBERS)
                .map(numbers -> new Leadership(
                        (int) numbers.get(0),
                        nodes(numbers, FIXED_NUMBERS),
                        (int) numbers.get(1),
                        numbers.get(2) != 0,
                        new TaggedFields(described.unknownTaggedFields()).text(WRITE_FAILURE_TAG)));
    }

    private static Set<Integer> nodes(LongBuffer numbers, int from) {
        return IntStream.range(from, numbers.limit())
                .mapToObj(i -> (int) numbers.get(i))
                .collect(Collectors.toSet());
    }
}
