package io.barnabas.net.admin.health;

import io.barnabas.net.admin.health.rules.ClusterLayout;
import io.barnabas.net.admin.health.rules.NodeReport;
import io.barnabas.net.admin.health.rules.NodeReport.Leadership;
import io.barnabas.net.admin.health.rules.Observation;
import io.barnabas.net.admin.report.StorageReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Asks all live nodes at the same time what their replicas do. It costs each node one DescribeLogDirs request, and a node of an
 * earlier release one ListOffsets request as well, which only leaders answer.
 */
public final class Survey {

    /** The first version with the sizes of the volumes. */
    public static final short LOG_DIRS_VERSION = 4;

    private static final short LIST_OFFSETS_VERSION = 7;
    private static final long LATEST = -1;

    /** The time that partitions get to finish an election before they are reported as offline. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(4);

    private static final Duration PAUSE = Duration.ofMillis(400);

    /** A way to send a request to a node. */
    public interface Transport {
        /** Returns the response; fails when none arrives within a few seconds. */
        CompletableFuture<ApiMessage> ask(int node, short version, ApiMessage request);
    }

    private record Answer(DescribeLogDirsResponseData response, NodeReport report) {}

    private final Supplier<ClusterLayout> layouts;
    private final Transport transport;

    public Survey(Supplier<ClusterLayout> layouts, Transport transport) {
        this.layouts = layouts;
        this.transport = transport;
    }

    /** Observes the cluster, and again for a few seconds while partitions are in transition. Blocks the calling thread. */
    public Observation observe() throws InterruptedException {
        long deadline = System.nanoTime() + SETTLING_TIME.toNanos();
        Observation seen = look();
        while (!seen.inTransition().isEmpty() && System.nanoTime() - deadline < 0) {
            Thread.sleep(PAUSE);
            seen = look().after(seen);
        }
        return seen;
    }

    private Observation look() {
        ClusterLayout layout = layouts.get();
        Map<Integer, CompletableFuture<ApiMessage>> asked = new TreeMap<>();
        for (int node : layout.nodes()) {
            if (!layout.fenced().contains(node)) {
                asked.put(
                        node, transport.ask(node, LOG_DIRS_VERSION, new DescribeLogDirsRequestData().setTopics(null)));
            }
        }
        Map<Integer, DescribeLogDirsResponseData> responses = new TreeMap<>();
        Map<Integer, NodeReport> reports = new TreeMap<>();
        asked.forEach((node, future) -> await(future)
                .flatMap(response -> read(layout, node, (DescribeLogDirsResponseData) response))
                .ifPresent(answer -> {
                    responses.put(node, answer.response());
                    reports.put(node, answer.report());
                }));
        return Observation.of(layout, reports, StorageReport.of(responses));
    }

    private static Optional<ApiMessage> await(CompletableFuture<ApiMessage> response) {
        return response.thenApply(Optional::of)
                .exceptionally(error -> Optional.empty())
                .join();
    }

    private Optional<Answer> read(ClusterLayout layout, int node, DescribeLogDirsResponseData response) {
        boolean isDenied = response.errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code();
        if (!isDenied && response.results().isEmpty()) {
            // Every node has a log directory, so the request has failed.
            return Optional.empty();
        }
        if (NodeReports.marksLeaders(response)) {
            return Optional.of(new Answer(response, NodeReports.read(response, Map.of())));
        }
        return await(transport.ask(node, LIST_OFFSETS_VERSION, endOffsets(layout, node)))
                .map(ListOffsetsResponseData.class::cast)
                .map(offsets -> new Answer(
                        response, isDenied ? fromOffsetsAlone(offsets) : NodeReports.read(response, leaders(offsets))));
    }

    private static ListOffsetsRequestData endOffsets(ClusterLayout layout, int node) {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(-1);
        for (ClusterLayout.Topic topic : layout.topics()) {
            List<ListOffsetsPartition> partitions = topic.partitions().stream()
                    .filter(partition -> partition.replicas().contains(node))
                    .map(partition -> new ListOffsetsPartition()
                            .setPartitionIndex(partition.number())
                            .setTimestamp(LATEST))
                    .toList();
            if (!partitions.isEmpty()) {
                request.topics()
                        .add(new ListOffsetsTopic().setName(topic.name()).setPartitions(partitions));
            }
        }
        return request;
    }

    private static Map<TopicPartition, Leadership> leaders(ListOffsetsResponseData offsets) {
        Map<TopicPartition, Leadership> leaders = new HashMap<>();
        offsets.topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> partition.errorCode() == Errors.NONE.code())
                        .forEach(partition -> leaders.put(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                new Leadership(partition.leaderEpoch(), Set.of(), 0, false))));
        return leaders;
    }

    /** Returns the report of a node that does not describe its log directories to this user: only the leaders are known. */
    private static NodeReport fromOffsetsAlone(ListOffsetsResponseData offsets) {
        Map<TopicPartition, Leadership> leaders = leaders(offsets);
        Map<TopicPartition, NodeReport.Replica> replicas = new HashMap<>();
        offsets.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    TopicPartition id = new TopicPartition(topic.name(), partition.partitionIndex());
                    replicas.put(
                            id,
                            new NodeReport.Replica(
                                    "", 0, Optional.empty(), Optional.ofNullable(leaders.get(id)), false));
                }));
        return new NodeReport(List.of(), replicas);
    }
}
