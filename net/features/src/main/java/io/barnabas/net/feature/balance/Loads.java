package io.barnabas.net.feature.balance;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReplicaStatus;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.segment.VolumeSize;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.PartitionTraffic;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.config.NodeKeys;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the {@link NodeLoad} of this node, and collects those of all nodes. */
public final class Loads {

    private static final Logger LOG = LoggerFactory.getLogger(Loads.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Moves stay this many reserves away from a full disk, so that they never make it refuse producers. */
    private static final int RESERVES = 2;

    private Loads() {}

    /** Asks all live nodes at the same time, and leaves out those that do not answer. Blocks the calling thread. */
    static Map<Integer, NodeLoad> collect(PeerAccess broker, MetadataImage image) {
        Map<Integer, CompletableFuture<Optional<NodeLoad>>> asked = new TreeMap<>();
        for (NodeInfo node : image.nodes().values()) {
            if (!node.fenced()) {
                asked.put(
                        node.id(),
                        broker.peers()
                                .ask(node, AdminApis.NODE_LOAD, Nothing.INSTANCE, TIMEOUT)
                                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                                .thenApply(Optional::of)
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

    /** Returns this node's load. It reads all replicas, and must not run on an event loop. */
    static NodeLoad measure(BrokerView broker, PartitionHost host, PartitionTraffic rates) {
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
        Map<UUID, Move> moves = broker.image().balance().moves();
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
        rates.forEachRate((id, in, out) -> traffic.add(new NodeLoad.Traffic(id, in, out)));
        return new NodeLoad(
                volumes,
                replicas,
                traffic,
                copies,
                NodeKeys.REPLICA_CATCHUP_BYTES_PER_SECOND.in(
                        broker.nodeSettings().inForce()));
    }
}
