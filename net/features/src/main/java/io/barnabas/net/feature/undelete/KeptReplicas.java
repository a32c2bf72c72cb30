package io.barnabas.net.feature.undelete;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.StoppedReplica;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.KeptTopicCommand;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.net.admin.message.DeletedTopicMessages.Question;
import io.barnabas.net.admin.message.DeletedTopicMessages.Replica;
import io.barnabas.net.admin.message.DeletedTopicMessages.Replicas;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.undelete.rules.RoomRule;
import io.barnabas.tasks.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports this node's replicas of deleted topics, and has the metadata release them when they expire or their disk fills. */
final class KeptReplicas {

    private static final Logger LOG = LoggerFactory.getLogger(KeptReplicas.class);

    private static final Duration PAUSE = Duration.ofMillis(250);

    private final BrokerView broker;
    private final MetadataQuorum quorum;
    private final PartitionHost host;

    KeptReplicas(BrokerView broker, MetadataQuorum quorum, PartitionHost host) {
        this.broker = broker;
        this.quorum = quorum;
        this.host = host;
    }

    Replicas of(Question question) {
        Set<UUID> topics =
                question.topicIds().stream().map(id -> PartitionIds.of(id, 0)).collect(Collectors.toSet());
        Predicate<UUID> isAsked = id -> topics.contains(PartitionIds.of(id, 0));
        // In this order, a replica that is being stopped is counted at least once.
        int running = (int) host.replicas().stream()
                .map(PartitionReplica::partitionId)
                .filter(isAsked)
                .count();
        return new Replicas(
                host.kept().values().stream()
                        .filter(replica -> isAsked.test(replica.partitionId()))
                        .collect(Collectors.toMap(
                                StoppedReplica::partitionId,
                                replica -> new Replica(
                                        replica.incarnation(),
                                        replica.sizeInBytes(),
                                        host.isIntact(replica.partitionId())))),
                running);
    }

    Task task() {
        return new Task("checking the replicas of deleted topics", PAUSE, this::check)
                .onlyWhile(() -> !broker.image().keptTopics().byId().isEmpty() && !broker.isCutOff());
    }

    private void check() throws InterruptedException, ExecutionException {
        if (broker.leadsQuorum()) {
            eraseExpired();
        }
        Map<Optional<Path>, List<StoppedReplica>> byDirectory = host.kept().values().stream()
                .collect(Collectors.groupingBy(replica -> host.directoryOf(replica.partitionId())));
        for (LogDirectoryStatus disk : host.directories()) {
            List<StoppedReplica> replicas = byDirectory.getOrDefault(Optional.of(disk.path()), List.of());
            // The free space does not show yet what is being erased.
            if (disk.offline().isEmpty() && replicas.stream().allMatch(this::isWanted)) {
                giveUp(disk, RoomRule.toGiveUp(disk, replicas));
            }
        }
    }

    private boolean isWanted(StoppedReplica replica) {
        return broker.image()
                .keptTopics()
                .replicaOn(broker.nodeId(), replica.partitionId())
                .filter(name -> name.incarnation() == replica.incarnation())
                .isPresent();
    }

    private void eraseExpired() throws InterruptedException, ExecutionException {
        MetadataImage image = broker.image();
        long expiryMs = broker.clock().expiryMs();
        List<UUID> expired = image.keptTopics().byId().values().stream()
                .filter(kept -> kept.untilMs() <= expiryMs)
                .map(kept -> kept.topic().id())
                .toList();
        if (!expired.isEmpty()) {
            quorum.propose(new KeptTopicCommand.Erase(expired)).get();
        }
    }

    private void giveUp(LogDirectoryStatus disk, List<UUID> ids) throws InterruptedException, ExecutionException {
        if (ids.isEmpty()) {
            return;
        }
        KeptTopics kept = broker.image().keptTopics();
        quorum.propose(new KeptTopicCommand.GiveUpReplicas(broker.nodeId(), ids))
                .get();
        LOG.warn(
                "erasing {} of the deleted topics {} from {}, because the disk is filling up or they have failed",
                Words.count(ids.size(), "replica"),
                Words.some(ids.stream()
                        .flatMap(id -> kept.topicOf(id).stream())
                        .map(one -> one.topic().name())
                        .distinct()
                        .toList()),
                disk.path());
    }
}
