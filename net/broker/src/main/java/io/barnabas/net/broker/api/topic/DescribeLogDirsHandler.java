package io.barnabas.net.broker.api.topic;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReplicaStatus;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.directory.ReplicaMoveStatus;
import io.barnabas.net.admin.health.NodeReports;
import io.barnabas.net.admin.report.HeldReplica;
import io.barnabas.net.admin.report.RemoteCondition;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.ReplicaRemains;
import io.barnabas.net.admin.report.SetAsideSummary;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.NamedPartitions;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.health.IdleTransactions;
import io.barnabas.net.broker.security.access.Access;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.Errors;

/** DescribeLogDirs: returns the node's log directories and the sizes of the replicas in them. */
public final class DescribeLogDirsHandler
        implements ApiHandler<DescribeLogDirsRequestData, DescribeLogDirsResponseData> {

    private final Broker broker;

    private final List<Addition> additions;

    /** Adds the condition of a feature to a response that describes the replicas already. */
    @FunctionalInterface
    public interface Addition {
        void addTo(DescribeLogDirsResponseData response, int version, Access user);
    }

    public DescribeLogDirsHandler(Broker broker, List<Addition> additions) {
        this.additions = additions;
        this.broker = broker;
    }

    @Override
    public CompletionStage<DescribeLogDirsResponseData> handle(
            RequestContext context, DescribeLogDirsRequestData request) {
        Map<Path, DescribeLogDirsResult> results = new LinkedHashMap<>();
        for (LogDirectoryStatus directory : broker.partitions().directories()) {
            DescribeLogDirsResult result = new DescribeLogDirsResult()
                    .setErrorCode(errorOf(directory).code())
                    .setLogDir(directory.path().toString())
                    .setTotalBytes(directory.totalBytes())
                    .setUsableBytes(directory.usableBytes());
            NodeReports.addDisk(result, directory, broker.partitions().isSlow(directory.path()), context.apiVersion());
            results.put(directory.path(), result);
        }
        Predicate<PartitionReplica> wanted = wanted(request);
        IdentityHashMap<DescribeLogDirsResult, Map<String, DescribeLogDirsTopic>> topics = new IdentityHashMap<>();
        boolean isSurvey = ReplicaRemains.isAskedFor(request);
        Map<UUID, Long> incarnations = isSurvey ? broker.partitions().incarnations() : Map.of();
        List<PartitionReplica> unplaced = new ArrayList<>();
        for (PartitionReplica replica : broker.partitions().replicas()) {
            if (wanted.test(replica)) {
                broker.partitions()
                        .directoryOf(replica.partitionId())
                        // A recovery has to know of a replica whose directory was taken out of log.dirs, too.
                        .or(() -> isSurvey && replica.status().failure().isPresent()
                                ? results.keySet().stream().findFirst()
                                : Optional.empty())
                        .map(results::get)
                        .ifPresentOrElse(
                                result -> {
                                    DescribeLogDirsPartition described = describe(replica, context.apiVersion());
                                    if (isSurvey) {
                                        UUID id = replica.partitionId();
                                        HeldReplica.addTo(
                                                described,
                                                id,
                                                incarnations.getOrDefault(id, -1L),
                                                replica.offsets().localStartOffset());
                                    }
                                    topic(topics, result, replica).partitions().add(described);
                                },
                                () -> unplaced.add(replica));
            }
        }
        for (ReplicaMoveStatus move : broker.partitions().moves()) {
            broker.partitions()
                    .replica(move.partitionId())
                    .filter(wanted)
                    .ifPresent(replica -> topic(topics, Objects.requireNonNull(results.get(move.target())), replica)
                            .partitions()
                            .add(describe(replica, move)));
        }
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        response.results().addAll(results.values());
        additions.forEach(addition -> addition.addTo(response, context.apiVersion(), context.access()));
        NodeReports.complete(response, unplaced, context.apiVersion());

        SetAsideSummary.of(
                        SetAsideRequests.reported(broker),
                        log -> broker.partitions()
                                .replica(log.partitionId())
                                .filter(PartitionReplica::isCopyPaused)
                                .isPresent())
                .addTo(response, context.apiVersion());
        NodeReports.addCompaction(response, broker.partitions().compactionBacklog(), context.apiVersion());
        NodeReports.addUsages(response, broker.budget().usages(), context.apiVersion());
        return isSurvey
                ? FailedReplicaSurvey.addTo(response, broker)
                : IdleTransactions.addTo(
                        response,
                        broker.partitions().replicas().stream().filter(wanted).toList(),
                        context.access().quietly(),
                        broker.nowMs(),
                        context.apiVersion());
    }

    private static Errors errorOf(LogDirectoryStatus directory) {
        return directory.offline().isPresent() ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE;
    }

    /** Returns the replica's topic in the result for a directory, and adds it there when it is missing. */
    private static DescribeLogDirsTopic topic(
            Map<DescribeLogDirsResult, Map<String, DescribeLogDirsTopic>> topics,
            DescribeLogDirsResult result,
            PartitionReplica replica) {
        return topics.computeIfAbsent(result, directory -> new HashMap<>()).computeIfAbsent(replica.topic(), name -> {
            DescribeLogDirsTopic added = new DescribeLogDirsTopic().setName(name);
            result.topics().add(added);
            return added;
        });
    }

    private static Predicate<PartitionReplica> wanted(DescribeLogDirsRequestData request) {
        if (request.topics() == null) {
            return replica -> true;
        }
        NamedPartitions named = new NamedPartitions();
        request.topics().forEach(topic -> named.addAll(topic.topic(), topic.partitions()));
        return replica -> named.contains(replica.topic(), replica.partition());
    }

    /**
     * Describes a replica. Its lag is the part of its log that is not known to be committed: its log end offset less the
     * high watermark that it knows. Only the leader knows which records the replica has not received at all, and no response
     * of Kafka's has room for that.
     */
    private DescribeLogDirsPartition describe(PartitionReplica replica, int version) {
        PartitionReplica.Offsets offsets = replica.offsets();
        ReplicaStatus status = replica.status();
        DescribeLogDirsPartition described = new DescribeLogDirsPartition()
                .setPartitionIndex(replica.partition())
                .setPartitionSize(status.sizeInBytes())
                .setOffsetLag(offsets.logEndOffset() - offsets.highWatermark());
        new ReplicaCondition(
                        status.failure(),
                        status.catchUp()
                                .map(copy -> new ReplicaCondition.Copy(
                                        copy.fromOffset(), copy.offset(), copy.targetOffset(), copy.bytes())),
                        end(replica),
                        status.scrub().scrubbedAtMs())
                .addTo(described, version);
        NodeReports.addFailureKind(described, status.failureKind(), version);
        RemoteCondition.of(replica).ifPresent(remote -> remote.addTo(described, version));
        NodeReports.addLeadership(described, replica, broker.traffic().failing().of(replica), version);

        return described;
    }

    private static Optional<ReplicaCondition.End> end(PartitionReplica replica) {
        OptionalInt epoch = replica.latestEpoch();
        return epoch.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReplicaCondition.End(
                        epoch.getAsInt(), replica.offsets().logEndOffset()));
    }

    /**
     * Describes the copy of a replica that moves to another directory (KIP-113). Its lag is how far it is behind the
     * replica.
     */
    private static DescribeLogDirsPartition describe(PartitionReplica replica, ReplicaMoveStatus move) {
        return new DescribeLogDirsPartition()
                .setPartitionIndex(replica.partition())
                .setPartitionSize(move.copiedBytes())
                .setOffsetLag(Math.max(0, replica.offsets().logEndOffset() - move.copiedOffset()))
                .setIsFutureKey(true);
    }
}
