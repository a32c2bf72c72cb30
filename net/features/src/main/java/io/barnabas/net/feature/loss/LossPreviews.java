package io.barnabas.net.feature.loss;

import static java.util.Objects.requireNonNull;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.KeptTopicRules;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.LossMessages.Action;
import io.barnabas.net.admin.message.LossMessages.Preview;
import io.barnabas.net.admin.message.LossMessages.Query;
import io.barnabas.net.admin.message.LossMessages.Selection;
import io.barnabas.net.admin.message.OffsetTarget;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.api.record.TrimPolicy;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.loss.rules.Copies;
import io.barnabas.net.feature.loss.rules.Cut;
import io.barnabas.net.feature.loss.rules.Cuts;
import io.barnabas.net.feature.loss.rules.PositionLosses;
import io.barnabas.net.feature.loss.rules.Positions;
import io.barnabas.net.feature.loss.rules.RecordLosses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Gathers the facts for a preview, as far as its user may see them. A fact that does not come in time is reported as unknown. */
final class LossPreviews {

    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration TABLES_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(10);

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final LossFeature.TableNames tables;

    /** A preview reads the offsets of all groups, and any user may ask for one. */
    private final Semaphore turns = new Semaphore(2, true);

    /** Bounds the requests that wait for a store that hangs. */
    private final Semaphore listings = new Semaphore(4);

    LossPreviews(ReplicaAccess broker, MetadataQuorum quorum, LossFeature.TableNames tables) {
        this.broker = broker;
        this.quorum = quorum;
        this.tables = tables;
    }

    /**
     * Blocks for some seconds.
     *
     * @throws AdminException if the query is invalid, or names something that the user may not describe
     */
    Preview of(Access access, Query query) {
        try {
            if (!turns.tryAcquire(TURN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw AdminException.unavailable("node " + broker.nodeId() + " is busy with other previews");
            }
        } catch (InterruptedException e) {
            throw AdminException.WAITS.interrupted(e);
        }
        try {
            boolean isCurrent = quorum.catchUp()
                    .handle((_, failure) -> failure == null)
                    .completeOnTimeout(false, METADATA_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            Preview preview = predict(new StoredPositions(broker.image(), quorum.groupRecords(), access), query);
            return isCurrent ? preview : outdated(preview);
        } catch (UncheckedIOException e) {
            throw AdminException.unavailable(
                    "node " + broker.nodeId() + " cannot read the groups: " + Causes.message(e));
        } finally {
            turns.release();
        }
    }

    private Preview outdated(Preview preview) {
        List<String> sentences = new ArrayList<>(preview.sentences());
        sentences.add("Node " + broker.nodeId()
                + " cannot reach the metadata quorum, so its settings and group offsets may be out of date.");
        return new Preview(preview.refusal(), true, sentences, preview.moves());
    }

    private Preview predict(StoredPositions stored, Query query) {
        Map<TopicPartition, OffsetTarget> targets = targets(stored.image(), stored.access(), query);
        return switch (query.action()) {
            case TRIM -> ofTrim(stored, onlyTopic(stored.image(), query), targets);
            case EXPIRE ->
                losses(stored, onlyTopic(stored.image(), query), cuts(targets), Map.of())
                        .ofExpiry(query.selections().getFirst().target() != null);
            case DELETE_TOPIC, ERASE_TOPIC ->
                ofDeletion(stored, onlyTopic(stored.image(), query), query.action() == Action.ERASE_TOPIC);
            case RESET_OFFSETS -> ofReset(positions(stored, query), targets);
            case DELETE_OFFSETS -> {
                Positions positions = positions(stored, query);
                targets.keySet().retainAll(positions.visible().keySet());
                yield new PositionLosses(positions, cuts(toEnds(targets.keySet()))).ofDeletion(false);
            }
            case DELETE_GROUP -> {
                Positions positions = positions(stored, query);
                yield new PositionLosses(
                                positions, cuts(toEnds(positions.visible().keySet())))
                        .ofDeletion(true);
            }
        };
    }

    /** Returns the selected partitions in order. Without a target, a cut takes no records. */
    private static Map<TopicPartition, OffsetTarget> targets(MetadataImage image, Access access, Query query) {
        boolean isReset = query.action() == Action.RESET_OFFSETS;
        if (query.selections().isEmpty() != (query.action() == Action.DELETE_GROUP)) {
            throw AdminException.invalid("every action except delete_group needs selections, and that takes none");
        }
        Map<TopicPartition, OffsetTarget> targets = new LinkedHashMap<>();
        for (Selection selection : query.selections()) {
            OffsetTarget target = selection.target();
            if (target == null && (isReset || query.action() == Action.TRIM)) {
                throw AdminException.invalid("a trim or a reset needs a target");
            } else if (target != null && target.kind() == OffsetTarget.Kind.SHIFT && !isReset) {
                throw AdminException.invalid("only a reset can shift");
            }
            for (TopicPartition partition : partitions(image, access, selection)) {
                if (targets.put(partition, target == null ? OffsetTarget.EARLIEST : target) != null) {
                    throw AdminException.invalid(Cuts.name(partition) + " is selected twice");
                }
            }
        }
        return targets;
    }

    private static List<TopicPartition> partitions(MetadataImage image, Access access, Selection selection) {
        String name = selection.topic();
        if (!access.allowsTopic(Operation.DESCRIBE, name)) {
            throw AdminException.denied("you may not describe topic '" + name + "'");
        }
        TopicInfo topic = image.readableTopic(name)
                .orElseThrow(() -> AdminException.notFound("there is no topic '" + name + "'"));
        Integer only = selection.partition();
        if (only != null && topic.partition(only).isEmpty()) {
            throw AdminException.notFound("topic '" + name + "' has no partition " + only);
        }
        return only == null ? partitions(topic) : List.of(new TopicPartition(name, only));
    }

    private static List<TopicPartition> partitions(TopicInfo topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> new TopicPartition(topic.name(), partition))
                .toList();
    }

    private static TopicInfo onlyTopic(MetadataImage image, Query query) {
        if (query.selections().stream().map(Selection::topic).distinct().count() > 1) {
            throw AdminException.invalid("this action takes one topic");
        }
        return image.topic(query.selections().getFirst().topic())
                .orElseThrow(() -> AdminException.refused(OffsetsTopic.READ_ONLY));
    }

    private static Positions positions(StoredPositions stored, Query query) {
        String group = query.group();
        if (group == null) {
            throw AdminException.invalid("this action needs a group");
        } else if (!stored.access().allowsGroup(Operation.DESCRIBE, group)) {
            throw AdminException.denied("you may not describe group '" + group + "'");
        }
        return stored.of(group);
    }

    private static Map<TopicPartition, OffsetTarget> toEnds(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetTarget> targets = new LinkedHashMap<>();
        partitions.forEach(partition -> targets.put(partition, OffsetTarget.LATEST));
        return targets;
    }

    private Cuts cuts(Map<TopicPartition, OffsetTarget> targets) {
        return new LeaderCuts(broker).find(targets, Map.of());
    }

    private Preview ofReset(Positions positions, Map<TopicPartition, OffsetTarget> targets) {
        return targets.entrySet().stream()
                .filter(one -> one.getValue().kind() == OffsetTarget.Kind.SHIFT
                        && !positions.visible().containsKey(one.getKey()))
                .findFirst()
                .map(one -> Preview.refused("the group has no offset on " + Cuts.name(one.getKey()) + " to shift"))
                .orElseGet(() -> new PositionLosses(
                                positions, new LeaderCuts(broker).find(targets, positions.visible()))
                        .ofReset());
    }

    private Preview ofTrim(StoredPositions stored, TopicInfo topic, Map<TopicPartition, OffsetTarget> targets) {
        Cuts cuts = cuts(targets);
        Map<Integer, Long> offsets = new HashMap<>();
        for (TopicPartition partition : cuts.selected()) {
            if (cuts.known().get(partition) instanceof Cut cut) {
                Optional<String> refusal =
                        trimRefusal(stored.access(), topic, partition, requireNonNull(targets.get(partition)), cut);
                if (refusal.isPresent()) {
                    return Preview.refused(refusal.get());
                } else if (cut.offset() > cut.start()) {
                    offsets.put(partition.partition(), cut.offset());
                }
            }
        }
        Cuts others = cuts(toEnds(partitions(topic).stream()
                .filter(partition -> !targets.containsKey(partition))
                .toList()));
        return losses(stored, topic, cuts, offsets).ofTrim(others.offsetsBelow());
    }

    private Optional<String> trimRefusal(
            Access access, TopicInfo topic, TopicPartition partition, OffsetTarget target, Cut cut) {
        if (target.kind() == OffsetTarget.Kind.OFFSET && target.value() > cut.end()) {
            return Optional.of(Cuts.name(partition) + " ends at offset " + cut.end() + ", before " + target.value());
        }
        // As in the trim itself, only a user who may trim learns of the topic's policy.
        return access.quietly().allowsTopic(Operation.DELETE, topic.name())
                ? TrimPolicy.refusal(broker, access, topic, partition.partition(), cut.offset())
                : Optional.empty();
    }

    private Preview ofDeletion(StoredPositions stored, TopicInfo topic, boolean erases) {
        MetadataImage image = stored.image();
        boolean mayDelete = stored.access().quietly().allowsTopic(Operation.DELETE, topic.name());
        if (mayDelete && !broker.nodeSettings().allowsDeletingTopics()) {
            return Preview.refused(NodeSettings.DELETION_DISABLED);
        }
        if (mayDelete
                && MetadataRules.apply(image, new MetadataCommand.DeleteTopic(topic.id()), image.index() + 1)
                        instanceof Outcome.Refused refused) {
            return Preview.refused(refused.message());
        }
        Map<Integer, Long> everything = new HashMap<>();
        topic.partitions().forEach(partition -> everything.put(partition.partition(), Long.MAX_VALUE));
        return losses(stored, topic, cuts(toEnds(partitions(topic))), everything)
                .ofDeletion(
                        ScheduleTopics.isSchedule(topic)
                                || ScheduleTopics.scheduleOf(image, topic.name())
                                        .isPresent(),
                        !erases && KeptTopicRules.keeps(image, topic));
    }

    /** @param erasedBelow the offsets below which the disks lose the records at once, by partition */
    private RecordLosses losses(StoredPositions stored, TopicInfo topic, Cuts cuts, Map<Integer, Long> erasedBelow) {
        CompletableFuture<Optional<List<String>>> names = tablesOf(topic);
        MetadataImage image = stored.image();
        Optional<Duration> backup = StorageLayout.directoryOf(image, topic)
                .map(_ -> Duration.ofMillis(DynamicKeys.STORAGE_BACKUP_RETENTION_MS.in(NodeSettings.ofCluster(image))));
        return new RecordLosses(
                topic.name(),
                cuts,
                new FreedSpace(broker).ofCluster(topic, erasedBelow),
                stored.readersOf(topic.name(), cuts.known()),
                new Copies(names.join(), backup, StorageLayout.wasTiered(topic)));
    }

    private CompletableFuture<Optional<List<String>>> tablesOf(TopicInfo topic) {
        if (!listings.tryAcquire()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return Optional.of(tables.of(topic));
                            } catch (IOException _) {
                                return Optional.<List<String>>empty();
                            } finally {
                                listings.release();
                            }
                        },
                        Thread::startVirtualThread)
                .completeOnTimeout(Optional.empty(), TABLES_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
