package io.barnabas.net.feature.undelete;

import io.barnabas.metadata.rules.KeptTopicCommand;
import io.barnabas.metadata.rules.KeptTopicRules;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.KeptTopics.Kept;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.DeletedTopicMessages;
import io.barnabas.net.admin.message.DeletedTopicMessages.Order;
import io.barnabas.net.admin.message.DeletedTopicMessages.Replicas;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.security.access.Access;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Lists, undeletes and erases deleted topics, after asking the nodes for their replicas. All methods block. */
final class DeletedTopicRequests {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The time for nodes to stop, start or erase replicas. */
    private static final Duration SETTLING = Duration.ofSeconds(15);

    private static final Duration POLL = Duration.ofMillis(100);

    private final ReplicaAccess broker;
    private final Proposals proposals;

    DeletedTopicRequests(ReplicaAccess broker, Proposals proposals) {
        this.broker = broker;
        this.proposals = proposals;
    }

    DeletedTopicMessages.All list(Access access) {
        require(proposals.catchUp());
        boolean seesAll = access.quietly().allowsCluster(Operation.ALTER);
        List<Kept> topics = broker.image().keptTopics().byId().values().stream()
                .filter(kept -> seesAll
                        || access.quietly()
                                .allowsTopic(Operation.DESCRIBE, kept.topic().name()))
                .filter(kept -> !ScheduleTopics.isSchedule(kept.topic()))
                .sorted(Comparator.comparingLong(Kept::index).reversed())
                .toList();
        Map<Integer, Replicas> survey = surveyStopped(topics);
        return new DeletedTopicMessages.All(topics.stream()
                .map(kept -> new DeletedTopicMessages.Deleted(
                        kept.topic().name(),
                        kept.topic().id(),
                        kept.topic().partitions().size(),
                        kept.deletedMs(),
                        kept.untilMs(),
                        survey.values().stream()
                                .flatMap(node -> kept.partitionIds().stream()
                                        .flatMap(id ->
                                                Stream.ofNullable(node.stopped().get(id))))
                                .mapToLong(DeletedTopicMessages.Replica::bytes)
                                .sum(),
                        obstacle(kept, survey).orElse(null)))
                .toList());
    }

    int undelete(Order order) {
        if (order.ids().size() != 1) {
            throw AdminException.invalid("name one topic");
        }
        UUID id = order.ids().getFirst();
        require(proposals.catchUp());
        KeptTopics all = broker.image().keptTopics();
        List<Kept> topics = all.topic(id).map(all::deletedWith).orElse(List.of());
        Map<Integer, Replicas> survey = surveyStopped(topics);
        topics.stream()
                .flatMap(kept -> obstacle(kept, survey).stream())
                .findFirst()
                .ifPresent(obstacle -> {
                    throw AdminException.refused("topic '" + order.name() + "' cannot be undeleted: " + obstacle);
                });
        MetadataCommand command = new KeptTopicCommand.Undelete(id);
        if (order.dryRun()) {
            require(CompletableFuture.completedFuture(proposals.rehearse(command)));
            return 0;
        }
        require(proposals.propose(command));
        AdminException.WAITS.until(SETTLING, POLL, () -> unready(id) == 0);
        return unready(id);
    }

    /** Counts the partitions whose leader does not answer, or has markers to write. */
    private int unready(UUID topicId) {
        MetadataImage image = broker.image();
        List<TopicPartition> partitions = image.topic(topicId).stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
        Map<TopicPartition, Long> ends =
                new PartitionEnds(broker).atLeaders(partitions).join();
        return (int) partitions.stream()
                .filter(partition -> !ends.containsKey(partition)
                        || image.keptTopics().markers().containsKey(PartitionIds.of(topicId, partition.partition())))
                .count();
    }

    DeletedTopicMessages.Erased erase(Order order) {
        if (order.dryRun()) {
            return new DeletedTopicMessages.Erased(List.of());
        }
        require(proposals.catchUp());
        KeptTopics all = broker.image().keptTopics();
        if (order.ids().stream().anyMatch(id -> broker.image().topic(id).isPresent())) {
            throw AdminException.refused("topic '" + order.name() + "' has been undeleted");
        }
        List<UUID> ids = Stream.concat(
                        order.ids().stream(),
                        order.ids().stream()
                                .flatMap(id -> all.topic(id).stream())
                                .flatMap(kept -> all.deletedWith(kept).stream())
                                .map(kept -> kept.topic().id()))
                .distinct()
                .toList();
        if (broker.image().has(FeatureLevels.Feature.UNDELETE)) {
            require(proposals.propose(new KeptTopicCommand.Erase(ids)));
        }
        Predicate<Replicas> isEmpty = node -> node.stopped().isEmpty() && node.running() == 0;
        Map<Integer, Replicas> survey = surveyUntil(ids, isEmpty);
        return new DeletedTopicMessages.Erased(broker.image().nodes().keySet().stream()
                .filter(node ->
                        Optional.ofNullable(survey.get(node)).filter(isEmpty).isEmpty())
                .toList());
    }

    private Optional<String> obstacle(Kept kept, Map<Integer, Replicas> survey) {
        return KeptTopicRules.obstacle(
                broker.image(),
                kept,
                (id, name) -> Optional.ofNullable(survey.get(name.node()))
                        .map(node -> node.stopped().get(id))
                        .filter(replica -> replica.isIntact() && replica.incarnation() == name.incarnation())
                        .isPresent());
    }

    private Map<Integer, Replicas> surveyStopped(List<Kept> topics) {
        return topics.isEmpty()
                ? Map.of()
                : surveyUntil(topics.stream().map(kept -> kept.topic().id()).toList(), node -> node.running() == 0);
    }

    /** Returns the answers of the live nodes, when all meet a condition or the time is up. */
    private Map<Integer, Replicas> surveyUntil(List<UUID> topicIds, Predicate<Replicas> isSettled) {
        Map<Integer, Replicas> answers = new HashMap<>();
        AdminException.WAITS.until(SETTLING, POLL, () -> {
            answers.clear();
            answers.putAll(broker.peers()
                    .askAll(
                            broker.image(),
                            AdminApis.KEPT_REPLICAS,
                            new DeletedTopicMessages.Question(topicIds),
                            TIMEOUT)
                    .join());
            return answers.values().stream().allMatch(isSettled);
        });
        return answers;
    }

    private static void require(CompletableFuture<Proposals.Answer> answer) {
        answer.join().require();
    }
}
