package io.barnabas.net.admin.health;

import io.barnabas.log.FailureKind;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateUsage;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.health.rules.Disk;
import io.barnabas.net.admin.health.rules.IdleTransaction;
import io.barnabas.net.admin.health.rules.NodeReport;
import io.barnabas.net.admin.health.rules.NodeReport.Leadership;
import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.admin.report.KeyOrderCondition;
import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.ScheduleCondition;
import io.barnabas.net.admin.report.SetAsideSummary;
import io.barnabas.net.common.text.CatchUp;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;

/** Writes and reads the parts of a {@link NodeReport} that a DescribeLogDirs response carries in {@link Tags}. */
public final class NodeReports {

    private static final int FIXED_NUMBERS = 3;
    private static final int USAGE_NUMBERS = 3;
    private static final int BACKLOG_NUMBERS = 4;

    private NodeReports() {}

    /** Adds the stage of a log directory's volume, and whether its disk is slow. */
    public static void addDisk(
            DescribeLogDirsResult described, LogDirectoryStatus directory, boolean isSlow, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION) {
            Tags.DISK.put(
                    described,
                    directory.stage().ordinal(),
                    directory.limits().resumeBytes(),
                    isSlow ? 1 : 0,
                    directory.lacksFiles() ? 1 : 0);
        }
    }

    private static Disk disk(DescribeLogDirsResult directory) {
        Optional<LongBuffer> space = Tags.DISK.numbers(directory, 2);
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

    public static void addFailureKind(DescribeLogDirsPartition described, FailureKind kind, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION && kind != FailureKind.OTHER) {
            Tags.REPLICA_FAILURE_KIND.put(described, kind.name());
        }
    }

    private static FailureKind failureKind(DescribeLogDirsPartition described) {
        return Tags.REPLICA_FAILURE_KIND
                .text(described)
                .flatMap(name -> Stream.of(FailureKind.values())
                        .filter(kind -> kind.name().equals(name))
                        .findAny())
                .orElse(FailureKind.OTHER);
    }

    /** Marks a replica as the leader if it is. */
    public static void addLeadership(
            DescribeLogDirsPartition described, PartitionReplica replica, Optional<String> writeFailure, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION) {
            replica.commitStatus().ifPresent(status -> {
                Tags.LEADERSHIP.put(
                        described,
                        LongStream.concat(
                                        LongStream.of(status.epoch(), status.required(), status.isStalled() ? 1 : 0),
                                        status.reached().stream().mapToLong(Integer::longValue))
                                .toArray());
                Tags.LEADER_HOLDERS.put(
                        described,
                        status.holders().stream().mapToLong(Integer::longValue).toArray());
                if (!status.delayRemovals().isEmpty()) {
                    Tags.LEADER_DELAYED_REMOVALS.put(
                            described,
                            status.delayRemovals().stream()
                                    .mapToLong(Integer::longValue)
                                    .toArray());
                }
                writeFailure.ifPresent(reason -> Tags.LEADER_WRITE_FAILURE.put(described, reason));
            });
        }
    }

    /** Completes a response with the replicas that are in no log directory, as when theirs was removed from {@code log.dirs}. */
    public static void complete(DescribeLogDirsResponseData response, List<PartitionReplica> unplaced, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION) {
            Tags.UNPLACED_REPLICAS.put(
                    response,
                    unplaced.stream()
                            .flatMap(replica -> replica.status().failure().stream()
                                    .map(reason -> replica.topic() + " " + replica.partition() + " "
                                            + reason.replaceAll("\\R", " ")))
                            .collect(Collectors.joining("\n")));
        }
    }

    /** Adds the compaction that is under way. */
    public static void addCompaction(DescribeLogDirsResponseData response, CompactionBacklog backlog, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION && backlog.dirtyBytes() > 0) {
            Tags.COMPACTION_BACKLOG.put(
                    response, backlog.dirtyBytes(), backlog.elapsedMs(), backlog.earlierBytes(), backlog.earlierMs());
        }
    }

    private static CompactionBacklog compaction(DescribeLogDirsResponseData response) {
        return Tags.COMPACTION_BACKLOG
                .numbers(response, 4)
                .map(numbers -> new CompactionBacklog(numbers.get(), numbers.get(), numbers.get(), numbers.get()))
                .orElse(CompactionBacklog.NONE);
    }

    /** Adds the usage of the node's limits. */
    public static void addUsages(DescribeLogDirsResponseData response, List<StateUsage> usages, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION) {
            Tags.STATE_USAGES.put(
                    response,
                    usages.stream()
                            .flatMapToLong(
                                    usage -> LongStream.of(usage.kind().ordinal(), usage.bytes(), usage.limitBytes()))
                            .toArray());
        }
    }

    private static List<StateUsage> usages(DescribeLogDirsResponseData response) {
        LongBuffer numbers = Tags.STATE_USAGES.numbers(response, 0).orElse(LongBuffer.allocate(0));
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

    public static NodeReport read(DescribeLogDirsResponseData response) {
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
                                        failureKind(described),
                                        leadership(described),
                                        remote.containsKey(id)
                                                && remote.get(id).status().refusesProducers()));
                    }
                }
            }
        }
        Tags.UNPLACED_REPLICAS.text(response).orElse("").lines().forEach(line -> {
            String[] words = line.split(" ", 3);
            replicas.put(
                    new TopicPartition(words[0], Integer.parseInt(words[1])),
                    new NodeReport.Replica("", 0, Optional.of(words[2]), FailureKind.OTHER, Optional.empty(), false));
        });
        return new NodeReport(
                disks,
                replicas,
                schedules,
                SetAsideSummary.in(response),
                compaction(response),
                usages(response),
                DeadLetterCondition.in(response),
                KeyOrderCondition.in(Tags.BLOCKED_QUEUES, response),
                idleTransactions(response),
                backlogs(response));
    }

    /** Returns the nodes that have every committed record, as a replica knows them. An earlier release reports all it reaches. */
    public static Set<Integer> holders(DescribeLogDirsPartition described) {
        return leadership(described)
                .filter(leader -> !leader.isStalled())
                .map(leader -> Tags.LEADER_HOLDERS
                        .numbers(described, 0)
                        .map(numbers -> nodes(numbers, 0))
                        .orElse(leader.reached()))
                .orElse(Set.of());
    }

    private static Optional<Leadership> leadership(DescribeLogDirsPartition described) {
        return Tags.LEADERSHIP
                .numbers(described, FIXED_NUMBERS)
                .map(numbers -> new Leadership(
                        (int) numbers.get(0),
                        nodes(numbers, FIXED_NUMBERS),
                        (int) numbers.get(1),
                        numbers.get(2) != 0,
                        Tags.LEADER_WRITE_FAILURE.text(described),
                        Tags.LEADER_DELAYED_REMOVALS
                                .numbers(described, 0)
                                .map(ids -> nodes(ids, 0))
                                .orElse(Set.of())));
    }

    private static Set<Integer> nodes(LongBuffer numbers, int from) {
        return IntStream.range(from, numbers.limit())
                .mapToObj(i -> (int) numbers.get(i))
                .collect(Collectors.toSet());
    }

    /** Adds {@link NodeReport#backlogs}. */
    public static void addBacklogs(
            DescribeLogDirsResponseData response, Map<Integer, CatchUp.Trend> backlogs, int version) {
        if (version >= ReplicaCondition.FIRST_VERSION && !backlogs.isEmpty()) {
            LongStream.Builder numbers = LongStream.builder();
            backlogs.forEach((node, trend) ->
                    numbers.add(node).add(trend.gap()).add(trend.gained()).add(trend.elapsedMs()));
            Tags.REPLICA_BACKLOGS.put(response, numbers.build().toArray());
        }
    }

    private static Map<Integer, CatchUp.Trend> backlogs(DescribeLogDirsResponseData response) {
        LongBuffer numbers = Tags.REPLICA_BACKLOGS.numbers(response, 0).orElse(LongBuffer.allocate(0));
        Map<Integer, CatchUp.Trend> backlogs = new HashMap<>();
        for (int at = 0; at + BACKLOG_NUMBERS <= numbers.limit(); at += BACKLOG_NUMBERS) {
            backlogs.put(
                    (int) numbers.get(at),
                    new CatchUp.Trend(numbers.get(at + 1), numbers.get(at + 2), numbers.get(at + 3)));
        }
        return backlogs;
    }

    public static void addIdleTransactions(DescribeLogDirsResponseData response, List<IdleTransaction> idle) {
        if (!idle.isEmpty()) {
            Tags.IDLE_TRANSACTIONS.put(response, ReportJson.write(idle));
        }
    }

    public static List<IdleTransaction> idleTransactions(DescribeLogDirsResponseData response) {
        String json = Tags.IDLE_TRANSACTIONS.text(response).orElse("[]");
        try {
            return List.of(ReportJson.read(json, IdleTransaction[].class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
