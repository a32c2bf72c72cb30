package io.barnabas.net.feature.undelete;

import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.KeptTopicCommand;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.transaction.LedPartitions;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Writes the markers of the transactions that ended while their topic was deleted, to the partitions that this node leads. */
final class StoredMarkers {

    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;

    StoredMarkers(ReplicaAccess broker, MetadataQuorum quorum) {
        this.broker = broker;
        this.quorum = quorum;
    }

    Task task() {
        return new Task("ending the transactions of undeleted topics", PAUSE, this::write)
                .onlyWhile(() -> !led().isEmpty());
    }

    private List<PartitionReplica> led() {
        MetadataImage image = broker.image();
        return image.keptTopics().markers().keySet().stream()
                .flatMap(id ->
                        image
                                .topicOf(id)
                                .flatMap(topic -> broker.replica(topic.id(), PartitionIds.partition(id)))
                                .stream())
                .filter(replica -> replica.leadership().local())
                .toList();
    }

    private void write() throws InterruptedException, ExecutionException {
        // An earlier leader may have written a marker, and then accepted the producer's next transaction.
        quorum.catchUp().get();
        Map<UUID, List<KeptTopics.Marker>> written = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (PartitionReplica leader : led()) {
            List<KeptTopics.Marker> markers =
                    broker.image().keptTopics().markers().getOrDefault(leader.partitionId(), List.of());
            CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
            for (KeptTopics.Marker marker : markers) {
                all = all.thenCombine(LedPartitions.end(leader, marker), Boolean::logicalAnd);
            }
            writes.add(all.completeOnTimeout(false, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .thenAccept(isWritten -> {
                        if (isWritten) {
                            written.put(leader.partitionId(), markers);
                        }
                    }));
        }
        CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)).get();
        if (!written.isEmpty()) {
            quorum.propose(new KeptTopicCommand.MarkersWritten(Map.copyOf(written)))
                    .get();
        }
    }
}
