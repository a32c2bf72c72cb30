package io.barnabas.net.broker.api.topic;

import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.PlannedMove;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.health.HealthCheck;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * AlterReplicaLogDirs (KIP-113): moves replicas of this node to other log directories. The response says that a move has
 * begun, not that it is done; DescribeLogDirs shows its progress. A failed replica is deleted and copied anew instead,
 * unless its partition has lost the majority: then its files may have the last copy of some records.
 */
public final class AlterReplicaLogDirsHandler
        implements ApiHandler<AlterReplicaLogDirsRequestData, AlterReplicaLogDirsResponseData> {

    private static final Logger LOG = LoggerFactory.getLogger(AlterReplicaLogDirsHandler.class);

    private final Broker broker;
    private final HealthCheck health;

    public AlterReplicaLogDirsHandler(Broker broker) {
        this.broker = broker;
        this.health = new HealthCheck(broker);
    }

    @Override
    public CompletionStage<AlterReplicaLogDirsResponseData> handle(
            RequestContext context, AlterReplicaLogDirsRequestData request) {
        Map<String, Map<Integer, Optional<LogDirectoryStatus>>> wanted = wanted(request);
        boolean repairs = wanted.entrySet().stream()
                .anyMatch(topic ->
                        topic.getValue().keySet().stream().anyMatch(partition -> hasFailed(topic.getKey(), partition)));
        if (!repairs && !PeerRequests.isFromPeer(context)) {
            AlterReplicaLogDirsResponseData response = moveAll(wanted, (topic, partition) -> false);
            return holdInPlace(wanted, response).thenApply(_ -> response);
        }
        if (!repairs) {
            return CompletableFuture.completedFuture(moveAll(wanted, (topic, partition) -> false));
        }
        return health.verdict(context.access())
                .thenApplyAsync(
                        verdict -> moveAll(
                                wanted,
                                (topic, partition) -> verdict.unavailable(topic, partition)
                                        .filter(offline -> offline.cause().lacksMajority())
                                        .isEmpty()),
                        context.eventLoop());
    }

    private AlterReplicaLogDirsResponseData moveAll(
            Map<String, Map<Integer, Optional<LogDirectoryStatus>>> wanted, BiPredicate<String, Integer> mayRepair) {
        AlterReplicaLogDirsResponseData response = new AlterReplicaLogDirsResponseData();
        wanted.forEach((topic, directories) -> {
            AlterReplicaLogDirTopicResult result = new AlterReplicaLogDirTopicResult().setTopicName(topic);
            response.results().add(result);
            directories.forEach((partition, directory) -> {
                Errors error = hasFailed(topic, partition) && !mayRepair.test(topic, partition)
                        ? Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE
                        : move(topic, partition, directory);
                result.partitions()
                        .add(new AlterReplicaLogDirPartitionResult()
                                .setPartitionIndex(partition)
                                .setErrorCode(error.code()));
            });
        });
        return response;
    }

    /** Notes an operator's moves in the metadata, so that the balancer does not undo them. They go on if that fails. */
    private CompletableFuture<?> holdInPlace(
            Map<String, Map<Integer, Optional<LogDirectoryStatus>>> wanted, AlterReplicaLogDirsResponseData response) {
        MetadataImage image = broker.image();
        List<PlannedMove> moves = new ArrayList<>();
        for (AlterReplicaLogDirTopicResult result : response.results()) {
            Optional<TopicInfo> topic = image.topic(result.topicName());
            for (AlterReplicaLogDirPartitionResult begun : result.partitions()) {
                Optional<PartitionInfo> partition = topic.flatMap(known -> known.partition(begun.partitionIndex()));
                if (begun.errorCode() == Errors.NONE.code() && partition.isPresent()) {
                    Path path = wanted.getOrDefault(result.topicName(), Map.of())
                            .getOrDefault(begun.partitionIndex(), Optional.empty())
                            .orElseThrow()
                            .path();
                    List<Integer> replicas = partition.get().replicas();
                    Move move = Move.manual(
                                    PartitionIds.of(topic.orElseThrow().id(), begun.partitionIndex()),
                                    result.topicName(),
                                    replicas,
                                    replicas)
                            .to(new Move.Directory(broker.nodeId(), path.toString()));
                    moves.add(new PlannedMove(move, partition.get().members().generation()));
                }
            }
        }
        return moves.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : new Proposals(broker).propose(new MetadataCommand.StartMoves(moves));
    }

    private boolean hasFailed(String topic, int partition) {
        return broker.image()
                .topic(topic)
                .filter(known ->
                        partition >= 0 && partition < known.partitions().size())
                .flatMap(known -> broker.replica(known.id(), partition))
                .flatMap(replica -> replica.status().failure())
                .isPresent();
    }

    /**
     * Returns the wanted directory of each partition, if it exists. When a request names a partition several times, the last
     * directory counts, as in Kafka.
     */
    private Map<String, Map<Integer, Optional<LogDirectoryStatus>>> wanted(AlterReplicaLogDirsRequestData request) {
        Map<String, Map<Integer, Optional<LogDirectoryStatus>>> wanted = new LinkedHashMap<>();
        for (AlterReplicaLogDir asked : request.dirs()) {
            Optional<LogDirectoryStatus> directory = directory(asked.path());
            for (AlterReplicaLogDirTopic topic : asked.topics()) {
                Map<Integer, Optional<LogDirectoryStatus>> ofTopic =
                        wanted.computeIfAbsent(topic.name(), name -> new LinkedHashMap<>());
                topic.partitions().forEach(partition -> ofTopic.put(partition, directory));
            }
        }
        return wanted;
    }

    private Errors move(String topicName, int partition, Optional<LogDirectoryStatus> directory) {
        if (directory.isEmpty()) {
            return Errors.LOG_DIR_NOT_FOUND;
        }
        if (directory.get().offline().isPresent()) {
            return Errors.KAFKA_STORAGE_ERROR;
        }
        Optional<TopicInfo> topic = broker.image().topic(topicName);
        if (topic.isEmpty()
                || partition < 0
                || partition >= topic.get().partitions().size()) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        UUID id = PartitionIds.of(topic.get().id(), partition);
        if (broker.replica(topic.get().id(), partition).isEmpty()) {
            // As in Kafka, the directory is noted for a replica that a reassignment brings later.
            broker.partitions().prefer(id, directory.get().path());
            return Errors.REPLICA_NOT_AVAILABLE;
        }
        return move(id, directory.get().path());
    }

    private Optional<LogDirectoryStatus> directory(String path) {
        try {
            Path wanted = Path.of(path).normalize();
            return broker.partitions().directories().stream()
                    .filter(directory -> directory.path().equals(wanted))
                    .findFirst();
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private Errors move(UUID groupId, Path directory) {
        CompletableFuture<Void> placed = broker.partitions().place(groupId, directory);
        if (placed.isCompletedExceptionally()) {
            LOG.warn(
                    "cannot move {} to {}: {}",
                    groupId,
                    directory,
                    placed.exceptionNow().getMessage());
            return Errors.KAFKA_STORAGE_ERROR;
        }
        return Errors.NONE;
    }
}
