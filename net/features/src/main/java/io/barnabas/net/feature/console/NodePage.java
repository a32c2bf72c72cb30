package io.barnabas.net.feature.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.metrics.LatencySummary;
import io.barnabas.net.broker.metrics.NodeMetrics;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes a node from the metadata, so also one that is down. If it is this node, the answer has its disks and latencies
 * too.
 */
public final class NodePage implements Page {

    public static final String PATH = "/api/v1/node";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final PartitionHost host;
    private final NodeMetrics metrics;
    private final AccessControl control;

    /**
     * @param quorumRole {@code leader}, {@code voter}, {@code observer}, or {@code unknown} while this node is outside the quorum
     * @param local null if another node is described
     */
    record Answer(
            int id,
            List<String> addresses,
            @Nullable String rack,
            boolean live,
            boolean drained,
            boolean decommissioned,
            String quorumRole,
            NodeReplicas replicas,
            @Nullable Local local) {}

    /** @param sizes the bytes of the replicas in the answer's rows, by {@code topic:partition} */
    record Local(List<Disk> disks, List<LatencySummary> latencies, Map<String, Long> sizes) {}

    /** @param offline why the directory is not used; null while it is online */
    record Disk(String path, @Nullable String offline, long totalBytes, long usableBytes, long replicas, long bytes) {}

    public NodePage(
            ReplicaAccess broker,
            MetadataQuorum quorum,
            PartitionHost host,
            NodeMetrics metrics,
            AccessControl control) {
        this.broker = broker;
        this.quorum = quorum;
        this.host = host;
        this.metrics = metrics;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, IOException {
        if (!request.path().equals(PATH)) {
            throw new RefusedException(404, "there is nothing at " + request.path());
        }
        Access access = request.access(control);
        if (!access.allowsCluster(Operation.DESCRIBE)) {
            throw new RefusedException(403, request.principal() + " may not describe the cluster");
        }
        int id = (int) request.number("id", broker.nodeId(), 0, Integer.MAX_VALUE);
        MetadataImage image = broker.image();
        NodeInfo node = image.node(id).orElseThrow(() -> new RefusedException(404, "there is no node " + id));
        String text = request.query("topic").orElse("");
        NodeReplicas replicas = NodeReplicas.of(
                image,
                id,
                topic -> topic.contains(text) && access.quietly().allowsTopic(Operation.DESCRIBE, topic),
                (int) request.number("skip", 0, 0, Integer.MAX_VALUE));
        return Reply.json(JSON.writeValueAsString(new Answer(
                id,
                node.listeners().stream()
                        .map(endpoint -> endpoint.host() + ":" + endpoint.port())
                        .toList(),
                node.rack().orElse(null),
                !node.fenced(),
                NodeOverrides.isDrained(image, id),
                NodeOverrides.isDecommissioned(image, id),
                quorumRole(id),
                replicas,
                id == broker.nodeId() ? new Local(disks(), metrics.recentLatencies(), sizes(image, replicas)) : null)));
    }

    private String quorumRole(int id) {
        QuorumStatus status = quorum.status();
        if (status.voters().isEmpty()) {
            return "unknown";
        }
        if (status.leader() == id) {
            return "leader";
        }
        return status.voters().stream().anyMatch(voter -> voter.nodeId() == id) ? "voter" : "observer";
    }

    private List<Disk> disks() {
        Map<Path, LongSummaryStatistics> sizes = new HashMap<>();
        for (PartitionReplica replica : host.replicas()) {
            host.directoryOf(replica.partitionId())
                    .ifPresent(path -> sizes.computeIfAbsent(path, _ -> new LongSummaryStatistics())
                            .accept(replica.status().sizeInBytes()));
        }
        return host.directories().stream()
                .map(directory -> disk(directory, sizes.getOrDefault(directory.path(), new LongSummaryStatistics())))
                .toList();
    }

    private static Disk disk(LogDirectoryStatus directory, LongSummaryStatistics sizes) {
        return new Disk(
                directory.path().toString(),
                directory.offline().orElse(null),
                directory.totalBytes(),
                directory.usableBytes(),
                sizes.getCount(),
                sizes.getSum());
    }

    private Map<String, Long> sizes(MetadataImage image, NodeReplicas replicas) {
        Map<String, Long> sizes = new HashMap<>();
        for (NodeReplicas.Row row : replicas.rows()) {
            image.topic(row.topic())
                    .flatMap(topic -> broker.replica(topic.id(), row.partition()))
                    .ifPresent(replica -> sizes.put(
                            row.topic() + ":" + row.partition(),
                            replica.status().sizeInBytes()));
        }
        return sizes;
    }
}
