package io.barnabas.net.node;

import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.health.NodeReports;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.broker.Peers;
import io.barnabas.net.node.rules.ErasureRule.LeaderReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Asks the leaders of partitions whether they have the records of set-aside logs. */
final class SetAsideSurvey {
    private static final short EPOCH_REQUEST_VERSION = 4;
    private static final short OFFSETS_REQUEST_VERSION = 7;

    private final Peers peers;
    private final MetadataImage image;
    private final Duration timeout;
    private final Map<SetAsideLog, LeaderReport> reports = new ConcurrentHashMap<>();

    SetAsideSurvey(Peers peers, MetadataImage image, Duration timeout) {
        this.peers = peers;
        this.image = image;
        this.timeout = timeout;
    }

    /** Completes when all leaders have answered, and fails if one has not. */
    CompletableFuture<Void> ask(List<SetAsideLog> logs) {
        Map<NodeInfo, List<SetAsideLog>> byLeader = new HashMap<>();
        for (SetAsideLog log : logs) {
            image.partitionOf(log.partitionId())
                    .flatMap(partition -> image.node(partition.leader()))
                    .filter(leader -> !leader.fenced())
                    .ifPresent(leader -> byLeader.computeIfAbsent(leader, _ -> new ArrayList<>())
                            .add(log));
        }
        return CompletableFuture.allOf(byLeader.entrySet().stream()
                .map(led -> askLeader(led.getKey(), led.getValue()))
                .toArray(CompletableFuture[]::new));
    }

    /** Returns the reports that have arrived. */
    Map<SetAsideLog, LeaderReport> received() {
        return Map.copyOf(reports);
    }

    /** The start offsets come first: the leader of a tiered log knows its older epochs only when it knows its start. */
    private CompletableFuture<Void> askLeader(NodeInfo leader, List<SetAsideLog> logs) {
        return startOffsets(leader, logs)
                .thenCompose(starts -> holders(leader, logs)
                        .thenAcceptBoth(epochEnds(leader, logs), (holders, ends) -> {
                            for (SetAsideLog log : logs) {
                                TopicPartition name = nameOf(log);
                                reports.put(
                                        log,
                                        new LeaderReport(
                                                holders.getOrDefault(name, Set.of()),
                                                starts.getOrDefault(name, -1L),
                                                Optional.ofNullable(ends.get(log))));
                            }
                        }));
    }

    private CompletableFuture<Map<TopicPartition, Long>> startOffsets(NodeInfo leader, List<SetAsideLog> logs) {
        Map<TopicPartition, ListOffsetsPartition> queries = new HashMap<>();
        logs.forEach(log -> queries.put(
                nameOf(log),
                new ListOffsetsPartition()
                        .setPartitionIndex(log.partition())
                        .setTimestamp(ListOffsetsRequest.EARLIEST_TIMESTAMP)));
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(ListOffsetsRequest.toListOffsetsTopics(queries));
        return peers.ask(leader, OFFSETS_REQUEST_VERSION, request, timeout).thenApply(answer -> {
            Map<TopicPartition, Long> starts = new HashMap<>();
            for (var topic : ((ListOffsetsResponseData) answer).topics()) {
                topic.partitions().stream()
                        .filter(found -> found.errorCode() == Errors.NONE.code())
                        .forEach(found ->
                                starts.put(new TopicPartition(topic.name(), found.partitionIndex()), found.offset()));
            }
            return starts;
        });
    }

    private CompletableFuture<Map<TopicPartition, Set<Integer>>> holders(NodeInfo leader, List<SetAsideLog> logs) {
        List<TopicPartition> partitions =
                logs.stream().map(this::nameOf).distinct().toList();
        return peers.ask(leader, ReplicaCondition.FIRST_VERSION, ReplicaCondition.request(partitions), timeout)
                .thenApply(answer -> {
                    Map<TopicPartition, Set<Integer>> holders = new HashMap<>();
                    for (var directory : ((DescribeLogDirsResponseData) answer).results()) {
                        for (var topic : directory.topics()) {
                            topic.partitions().stream()
                                    .filter(replica -> !replica.isFutureKey())
                                    .forEach(replica -> holders.put(
                                            new TopicPartition(topic.name(), replica.partitionIndex()),
                                            NodeReports.holders(replica)));
                        }
                    }
                    return holders;
                });
    }

    /** A partition can have several logs. The leader answers the entries of a topic in their order. */
    private CompletableFuture<Map<SetAsideLog, EpochEnd>> epochEnds(NodeInfo leader, List<SetAsideLog> logs) {
        Map<String, List<SetAsideLog>> byTopic = logs.stream()
                .filter(log -> log.committed().isPresent())
                .collect(Collectors.groupingBy(log -> nameOf(log).topic()));
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
        byTopic.forEach((topic, asked) -> request.topics()
                .add(new OffsetForLeaderTopic()
                        .setTopic(topic)
                        .setPartitions(asked.stream().map(this::epochQuery).toList())));
        return peers.ask(leader, EPOCH_REQUEST_VERSION, request, timeout).thenApply(answer -> {
            Map<SetAsideLog, EpochEnd> ends = new HashMap<>();
            for (var topic : ((OffsetForLeaderEpochResponseData) answer).topics()) {
                Iterator<SetAsideLog> asked =
                        byTopic.getOrDefault(topic.topic(), List.of()).iterator();
                for (var end : topic.partitions()) {
                    SetAsideLog log = asked.next();
                    if (end.errorCode() == Errors.NONE.code()) {
                        ends.put(log, new EpochEnd(end.leaderEpoch(), end.endOffset()));
                    }
                }
            }
            return ends;
        });
    }

    /** A leader whose epoch is not the one in the metadata answers with an error. */
    private OffsetForLeaderPartition epochQuery(SetAsideLog log) {
        return new OffsetForLeaderPartition()
                .setPartition(log.partition())
                .setCurrentLeaderEpoch(
                        image.partitionOf(log.partitionId()).orElseThrow().leaderEpoch())
                .setLeaderEpoch(log.committed().orElseThrow().leaderEpoch());
    }

    private TopicPartition nameOf(SetAsideLog log) {
        return new TopicPartition(image.topicOf(log.partitionId()).orElseThrow().name(), log.partition());
    }
}
