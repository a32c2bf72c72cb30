package io.barnabas.net.feature.balance;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReplicaStatus;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.segment.VolumeSize;
import io.barnabas.metadata.rules.codec.RecordCodec;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.feature.balance.rules.NodeLoad;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the {@link NodeLoad} of each node. It is asked for by a DescribeLogDirs request without topics and with the tagged
 * field 10070 (KIP-482), and comes in the same field of the response.
 */
public final class Loads {

    private static final Logger LOG = LoggerFactory.getLogger(Loads.class);
    private static final int TAG = 10_070;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final RecordCodec<NodeLoad> CODEC = new RecordCodec<>(NodeLoad.class, List.of());

    /** Moves stay this many reserves away from a full disk, so that they never make it refuse producers. */
    private static final int RESERVES = 2;

    private Loads() {}

    /** Asks all live nodes at the same time, and leaves out those that do not answer. Blocks the calling thread. */
    static Map<Integer, NodeLoad> collect(Broker broker, MetadataImage image) {
        Map<Integer, CompletableFuture<Optional<NodeLoad>>> asked = new TreeMap<>();
        for (NodeInfo node : image.nodes().values()) {
            if (!node.fenced()) {
                DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
                request.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[0]));
                asked.put(
                        node.id(),
                        broker.peers()
                                .ask(node, ReplicaCondition.FIRST_VERSION, request, TIMEOUT)
                                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                                .thenApplyAsync(Loads::read, Thread::startVirtualThread)
                                .exceptionally(error -> {
                                    LOG.debug("node {} does not report its load", node.id(), error);
                                    return Optional.empty();
                                }));
            }
        }
        Map<Integer, NodeLoad> loads = new TreeMap<>();
        asked.forEach((node, answer) -> answer.join().ifPresent(load -> loads.put(node, load)));
        return loads;
    }

    private static Optional<NodeLoad> read(ApiMessage response) {
        for (RawTaggedField field : response.unknownTaggedFields()) {
            if (field.tag() == TAG) {
                try {
                    return Optional.of(CODEC.decode(field.data()));
                } catch (InvalidProtocolBufferException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return Optional.empty();
    }

    public static boolean isAskedFor(DescribeLogDirsRequestData request) {
        return request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == TAG);
    }

    /** Returns the response with this node's load. It visits all replicas, and must not run on an event loop. */
    public static DescribeLogDirsResponseData answer(Broker broker) {
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        response.unknownTaggedFields().add(new RawTaggedField(TAG, CODEC.encode(measure(broker))));
        return response;
    }

    private static NodeLoad measure(Broker broker) {
        PartitionHost host = broker.partitions();
        // Read first, so that a copy which ends meanwhile is reported as under way or as arrived, and not as neither.
        List<NodeLoad.Copy> copies = host.moves().stream()
                .map(move -> new NodeLoad.Copy(move.partitionId(), move.copiedBytes()))
                .toList();
        List<NodeLoad.Volume> volumes = new ArrayList<>();
        Map<Object, Integer> byDevice = new HashMap<>();
        Map<Path, Integer> byDirectory = new HashMap<>();
        for (LogDirectoryStatus directory : host.directories()) {
            if (directory.offline().isEmpty() && directory.totalBytes() > 0) {
                int volume = byDevice.computeIfAbsent(VolumeSize.idOf(directory.path()), _ -> volumes.size());
                byDirectory.put(directory.path(), volume);
                if (volume == volumes.size()) {
                    volumes.add(new NodeLoad.Volume(
                            directory.path().toString(),
                            directory.totalBytes(),
                            directory.usableBytes(),
                            RESERVES * directory.limits().reserveBytes()));
                }
            }
        }
        List<NodeLoad.Replica> replicas = new ArrayList<>();
        Map<UUID, Move> moves = broker.quorum().image().balance().moves();
        for (PartitionReplica replica : host.replicas()) {
            ReplicaStatus status = replica.status();
            Move move = moves.get(replica.partitionId());
            if (status.sizeInBytes() > 0 || status.failure().isPresent() || move != null && move.isUnderWay()) {
                replicas.add(new NodeLoad.Replica(
                        replica.partitionId(),
                        host.directoryOf(replica.partitionId())
                                .map(byDirectory::get)
                                .orElse(-1),
                        status.sizeInBytes(),
                        status.failure().isPresent()));
            }
        }
        List<NodeLoad.Traffic> traffic = new ArrayList<>();
        broker.traffic().partitions().forEachRate((id, in, out) -> traffic.add(new NodeLoad.Traffic(id, in, out)));
        return new NodeLoad(
                volumes,
                replicas,
                traffic,
                copies,
                NodeKeys.REPLICA_CATCHUP_BYTES_PER_SECOND.in(
                        broker.nodeSettings().inForce()));
    }
}
