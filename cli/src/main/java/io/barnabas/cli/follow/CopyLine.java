package io.barnabas.cli.follow;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.Causes;
import io.barnabas.net.client.CopiedBatches;
import io.barnabas.net.client.KafkaConnection;
import io.barnabas.net.compare.ClusterAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Copies the partitions that one node of the other cluster leads: it fetches a piece of each partition, sends the pieces to
 * the leaders of the copies, and begins again. A copy accepts only batches that follow its last record, so that no record is
 * lost or doubled when a step has to be repeated.
 */
final class CopyLine implements Runnable {

    /** The version of Kafka 2.1 and later; the first that returns zstd. */
    private static final short FETCH_VERSION = 10;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int WAIT_MS = 500;
    private static final int REQUEST_BYTES = 16 << 20;
    private static final int PARTITION_BYTES = 4 << 20;

    private final Node node;
    private final ClusterAccess source;
    private final ClusterAccess here;
    private final Admin admin;
    private final Supplier<Collection<FollowedPartition>> partitions;
    private final Map<Node, KafkaConnection> connections = new HashMap<>();

    /**
     * Creates the copier for one node.
     *
     * @param admin the client of this cluster
     * @param partitions all followed partitions, of which the node may lead some
     */
    CopyLine(
            Node node,
            ClusterAccess source,
            ClusterAccess here,
            Admin admin,
            Supplier<Collection<FollowedPartition>> partitions) {
        this.node = node;
        this.source = source;
        this.here = here;
        this.admin = admin;
        this.partitions = partitions;
    }

    /** The batches that were fetched of one partition. */
    private record Piece(FollowedPartition partition, CopiedBatches copied) {}

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Map<TopicPartition, FollowedPartition> mine = partitions.get().stream()
                        .filter(partition -> node.equals(partition.place().leader())
                                && partition.isVerified()
                                && !partition.isResting())
                        .collect(Collectors.toMap(FollowedPartition::id, partition -> partition));
                try {
                    mine.values().retainAll(certain(mine.values()));
                    copy(mine);
                } catch (RuntimeException e) {
                    // The other partitions go on after any error, without a restart of this command.
                    mine.values().forEach(partition -> partition.failed(e.toString()));
                }
                if (mine.isEmpty()) {
                    TimeUnit.MILLISECONDS.sleep(WAIT_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            connections.values().forEach(KafkaConnection::close);
        }
    }

    /**
     * Asks for the end offsets of copies that have failed, since it is unknown how much they received. Returns the
     * partitions whose end is known.
     */
    private List<FollowedPartition> certain(Collection<FollowedPartition> mine) {
        Map<TopicPartition, OffsetSpec> unknown = mine.stream()
                .filter(partition -> partition.trouble().isPresent())
                .collect(Collectors.toMap(FollowedPartition::id, partition -> OffsetSpec.latest()));
        if (unknown.isEmpty()) {
            return List.copyOf(mine);
        }
        ListOffsetsResult ends = admin.listOffsets(unknown, new ListOffsetsOptions().timeoutMs(WAIT_MS));
        List<FollowedPartition> certain = new ArrayList<>();
        for (FollowedPartition partition : mine) {
            try {
                if (unknown.containsKey(partition.id())) {
                    partition.beginAt(
                            here.get(ends.partitionResult(partition.id())).offset());
                }
                certain.add(partition);
            } catch (CommandFailedException e) {
                partition.failed(Causes.message(e));
            }
        }
        return certain;
    }

    private void copy(Map<TopicPartition, FollowedPartition> mine) {
        if (mine.isEmpty()) {
            return;
        }
        Map<Node, List<Piece>> pieces = new HashMap<>();
        Optional<FetchResponseData> answer = ask(
                node,
                source,
                ApiKeys.FETCH,
                FETCH_VERSION,
                request(mine.values()),
                FetchResponseData.class,
                reason -> mine.values().forEach(partition -> partition.lostSource(reason)));
        for (FetchResponseData.FetchableTopicResponse topic :
                answer.map(FetchResponseData::responses).orElse(List.of())) {
            for (FetchResponseData.PartitionData data : topic.partitions()) {
                FollowedPartition partition =
                        Objects.requireNonNull(mine.get(new TopicPartition(topic.topic(), data.partitionIndex())));
                piece(partition, data)
                        .ifPresent(piece -> pieces.computeIfAbsent(
                                        partition.place().copyLeader(), leader -> new ArrayList<>())
                                .add(piece));
            }
        }
        pieces.forEach(this::give);
    }

    private static FetchRequestData request(Collection<FollowedPartition> mine) {
        List<FollowedPartition> order = new ArrayList<>(mine);
        // The first partitions of a request get the most bytes.
        Collections.shuffle(order);
        FetchRequestData request = new FetchRequestData()
                .setMaxWaitMs(WAIT_MS)
                .setMinBytes(1)
                .setMaxBytes(REQUEST_BYTES)
                .setIsolationLevel(IsolationLevel.READ_COMMITTED.id())
                .setSessionEpoch(-1);
        for (FollowedPartition partition : order) {
            request.topics()
                    .add(new FetchRequestData.FetchTopic()
                            .setTopic(partition.id().topic())
                            .setPartitions(List.of(new FetchRequestData.FetchPartition()
                                    .setPartition(partition.id().partition())
                                    // Records that retention has deleted in the other cluster are skipped here.
                                    .setFetchOffset(Math.max(
                                            partition.end(), partition.place().start()))
                                    .setPartitionMaxBytes(PARTITION_BYTES))));
        }
        return request;
    }

    private static Optional<Piece> piece(FollowedPartition partition, FetchResponseData.PartitionData data) {
        Errors error = Errors.forCode(data.errorCode());
        if (error != Errors.NONE) {
            partition.lostSource(error.message());
            return Optional.empty();
        }
        if (partition.place().copyLeader() == null) {
            partition.failed("the copy has no leader");
            return Optional.empty();
        }
        try {
            CopiedBatches copied = CopiedBatches.of(
                    ((MemoryRecords) data.records()).buffer(),
                    Optional.ofNullable(data.abortedTransactions()).orElse(List.of()),
                    partition.end());
            long start = partition.place().start();
            if (copied.endOffset() < start) {
                // The other cluster has deleted all its records, among them some that were never copied.
                copied = CopiedBatches.gap(partition.end(), start);
            }
            if (copied.endOffset() == partition.end()) {
                partition.copiedTo(partition.end(), 0);
                return Optional.empty();
            }
            return Optional.of(new Piece(partition, copied));
        } catch (IllegalArgumentException e) {
            partition.failed(Causes.message(e));
            return Optional.empty();
        }
    }

    private void give(Node leader, List<Piece> pieces) {
        Map<TopicPartition, Piece> given = new HashMap<>();
        Map<TopicPartition, CopiedBatches> batches = new HashMap<>();
        for (Piece piece : pieces) {
            given.put(piece.partition().id(), piece);
            batches.put(piece.partition().id(), piece.copied());
        }
        ProduceRequestData request = Copies.produce(batches, TIMEOUT);
        Consumer<String> unanswered =
                reason -> pieces.forEach(piece -> piece.partition().failed(reason));
        ask(leader, here, ApiKeys.PRODUCE, Copies.PRODUCE_VERSION, request, ProduceResponseData.class, unanswered)
                .ifPresent(answer -> answer.responses()
                        .forEach(topic -> topic.partitionResponses().forEach(partition -> {
                            Piece piece = Objects.requireNonNull(
                                    given.get(new TopicPartition(topic.name(), partition.index())));
                            Errors error = Errors.forCode(partition.errorCode());
                            if (error == Errors.NONE) {
                                piece.partition()
                                        .copiedTo(
                                                piece.copied().endOffset(),
                                                piece.copied().batches().remaining());
                            } else {
                                piece.partition()
                                        .failed(Optional.ofNullable(partition.errorMessage())
                                                .orElse(error.message()));
                            }
                        })));
    }

    /** @param unanswered receives the reason when the node does not answer */
    private <A extends ApiMessage> Optional<A> ask(
            Node asked,
            ClusterAccess cluster,
            ApiKeys api,
            short version,
            ApiMessage request,
            Class<A> answer,
            Consumer<String> unanswered) {
        try {
            KafkaConnection connection = connections.get(asked);
            if (connection == null) {
                connection = cluster.connect(asked, TIMEOUT);
                connections.put(asked, connection);
            }
            return Optional.of(connection.call(api, version, request, answer));
        } catch (IOException e) {
            Optional.ofNullable(connections.remove(asked)).ifPresent(KafkaConnection::close);
            unanswered.accept(asked.host() + ":" + asked.port() + " does not answer: " + Failures.line(e));
            return Optional.empty();
        }
    }
}
