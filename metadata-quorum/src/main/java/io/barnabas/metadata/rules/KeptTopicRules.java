package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.CoordinatorPlacement;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.KeptTopics.Kept;
import io.barnabas.metadata.rules.image.KeptTopics.Marker;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.SchemasTopic;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.PMap;

/**
 * Applies the {@link KeptTopicCommand}s. For Raft, a deletion and an undelete are a restart of all replicas. A node erases a kept
 * replica only after it has a new name here, so no empty replica ever votes under the name of one that had records.
 */
public final class KeptTopicRules {

    /** A node opens all its replicas when it starts, so they are bounded. The last deletion is kept whatever its size. */
    public static final int MAX_PARTITIONS = 5_000;

    static final int MAX_MARKERS = 20_000;

    private KeptTopicRules() {}

    /** Returns the command for a client's deletion of a topic. */
    public static MetadataCommand deletion(MetadataImage image, TopicInfo topic, long nowMs) {
        return keeps(image, topic)
                ? new KeptTopicCommand.DeleteAndKeep(topic.id(), nowMs)
                : new MetadataCommand.DeleteTopic(topic.id());
    }

    /** Whether the deletion of a topic can be undone. The cluster's own topics are deleted only after a change of a setting. */
    public static boolean keeps(MetadataImage image, TopicInfo topic) {
        return image.has(FeatureLevels.Feature.UNDELETE)
                && !SchemasTopic.is(topic)
                && !ScheduleTopics.isSchedule(topic);
    }

    static Outcome apply(MetadataImage image, KeptTopicCommand command, long index) {
        if (!image.has(FeatureLevels.Feature.UNDELETE)) {
            return LinkRules.invalid("the cluster's feature level does not support keeping deleted topics");
        }
        KeptTopics kept = image.keptTopics();
        return switch (command) {
            case KeptTopicCommand.DeleteAndKeep delete -> delete(image, delete, index);
            case KeptTopicCommand.Undelete(UUID id) ->
                image.topic(id).isPresent()
                        ? LinkRules.done(image)
                        : kept.topic(id)
                                .map(one -> undelete(image, kept.deletedWith(one), index))
                                .orElse(new Outcome.Refused(Refusal.UNKNOWN_TOPIC, "the topic has been erased"));
            case KeptTopicCommand.Erase(List<UUID> ids) -> LinkRules.done(erase(image, ids));
            case KeptTopicCommand.GiveUpReplicas giveUp -> {
                Set<UUID> gone = Set.copyOf(giveUp.partitionIds());
                yield LinkRules.done(renew(image, giveUp.node(), (id, _) -> gone.contains(id), index));
            }
            case KeptTopicCommand.KeepMarker keep -> keepMarker(image, keep);
            case KeptTopicCommand.MarkersWritten(Map<UUID, List<Marker>> written) ->
                LinkRules.done(image.withKeptTopics(kept.withMarkers(kept.markers()
                        .minusAll(written.keySet().stream()
                                .filter(id -> Objects.equals(
                                        written.get(id), kept.markers().get(id)))
                                .toList()))));
        };
    }

    private static Outcome delete(MetadataImage image, KeptTopicCommand.DeleteAndKeep delete, long index) {
        Outcome outcome = MetadataRules.deleteTopic(image, delete.topicId(), index);
        if (!(outcome instanceof Outcome.Changed(MetadataImage without, CommandReply _))) {
            return outcome;
        }
        TopicInfo topic = image.topic(delete.topicId()).orElseThrow();
        KeptTopics kept = without.keptTopics();
        for (TopicInfo gone : Stream.concat(Stream.of(topic), ScheduleTopics.scheduleOf(image, topic.name()).stream())
                .filter(one -> without.topic(one.id()).isEmpty())
                .toList()) {
            kept = kept.with(new Kept(gone, delete.nowMs(), index, storageUrl(image)));
        }
        return LinkRules.done(bounded(without.withKeptTopics(kept), index));
    }

    private static String storageUrl(MetadataImage image) {
        return NodeOverrides.ofAll(image).getOrDefault("storage.url", "");
    }

    /** Erases the oldest topics of the space that keeps the most, so that one team does not displace the topics of the others. */
    private static MetadataImage bounded(MetadataImage image, long index) {
        MetadataImage next = image;
        while (partitions(next.keptTopics().byId().values()) > MAX_PARTITIONS) {
            Optional<Kept> oldest = next.keptTopics().byId().values().stream()
                    .collect(Collectors.groupingBy(
                            kept -> image.spaces()
                                    .ofTopic(kept.topic().name())
                                    .map(Space::prefix)
                                    .orElse(""),
                            TreeMap::new,
                            Collectors.toList()))
                    .values()
                    .stream()
                    .max(Comparator.comparingInt(KeptTopicRules::partitions))
                    .flatMap(most -> most.stream()
                            .filter(kept -> kept.index() != index)
                            .min(Comparator.comparingLong(Kept::index)));
            if (oldest.isEmpty()) {
                break;
            }
            next = erase(next, List.of(oldest.get().topic().id()));
        }
        return next;
    }

    private static int partitions(Collection<Kept> topics) {
        return topics.stream()
                .mapToInt(kept -> kept.topic().partitions().size())
                .sum();
    }

    private static MetadataImage erase(MetadataImage image, List<UUID> topicIds) {
        KeptTopics all = image.keptTopics();
        Set<Long> deletions = topicIds.stream()
                .flatMap(id -> all.topic(id).stream())
                .map(Kept::index)
                .collect(Collectors.toSet());
        KeptTopics rest = all;
        for (Kept kept : all.byId().values()) {
            if (deletions.contains(kept.index())) {
                rest = rest.without(kept.topic().id());
            }
        }
        return withoutOrphanedMarkers(image.withKeptTopics(rest));
    }

    /** Forgets the markers of the topics that are neither kept nor there. */
    private static MetadataImage withoutOrphanedMarkers(MetadataImage image) {
        KeptTopics kept = image.keptTopics();
        List<UUID> orphaned = kept.markers().keySet().stream()
                .filter(id -> kept.topicOf(id).isEmpty() && image.topicOf(id).isEmpty())
                .toList();
        return orphaned.isEmpty()
                ? image
                : image.withKeptTopics(kept.withMarkers(kept.markers().minusAll(orphaned)));
    }

    private static Outcome keepMarker(MetadataImage image, KeptTopicCommand.KeepMarker keep) {
        KeptTopics kept = image.keptTopics();
        PMap<UUID, List<Marker>> markers = kept.markers();
        Set<UUID> topics = new TreeSet<>();
        for (UUID id : keep.partitionIds()) {
            if (image.topicOf(id).isPresent()) {
                return LinkRules.invalid("a topic of the transaction has been undeleted");
            }
            Optional<Kept> topic = kept.topicOf(id);
            if (topic.isPresent()) {
                topics.add(topic.get().topic().id());
                markers = markers.plus(
                        id,
                        Stream.concat(markers.getOrDefault(id, List.of()).stream(), Stream.of(keep.marker()))
                                .distinct()
                                .toList());
            }
        }
        boolean fits = markers.values().stream().mapToInt(List::size).sum() <= MAX_MARKERS;
        return LinkRules.done(
                fits ? image.withKeptTopics(kept.withMarkers(markers)) : erase(image, List.copyOf(topics)));
    }

    /** Gives new names to the kept replicas that a node no longer has. */
    static MetadataImage renew(MetadataImage image, int node, BiPredicate<UUID, ReplicaName> isGone, long index) {
        KeptTopics all = image.keptTopics();
        for (Kept kept : image.keptTopics().byId().values()) {
            TopicInfo topic = kept.topic();
            for (PartitionInfo partition : kept.topic().partitions()) {
                UUID id = PartitionIds.of(topic.id(), partition.partition());
                if (all.replicaOn(node, id)
                        .filter(name -> isGone.test(id, name))
                        .isPresent()) {
                    topic = topic.withPartition(
                            partition.withMembers(partition.members().renewed(index, node)));
                    all = all.with(new Kept(topic, kept.deletedMs(), kept.index(), kept.storageUrl()));
                }
            }
        }
        return image.withKeptTopics(all);
    }

    /**
     * A recovery of the quorum may have lost an undelete, and the records that were written afterwards. So the topics count as
     * neither kept nor deleted, and their files are set aside.
     */
    static MetadataImage afterRecovery(MetadataImage image) {
        return withoutOrphanedMarkers(image.withDeletedTopics(
                        image.deletedTopics().without(image.keptTopics().byId().keySet()))
                .withKeptTopics(KeptTopics.NONE.withMarkers(image.keptTopics().markers())));
    }

    /**
     * Returns why a deleted topic cannot be brought back; empty if it can.
     *
     * @param holds whether a node has an intact replica, by the partition's id and the replica's name
     */
    public static Optional<String> obstacle(MetadataImage image, Kept kept, BiPredicate<UUID, ReplicaName> holds) {
        TopicInfo topic = kept.topic();
        if (TieredLogRules.mayBeUploaded(topic) && !kept.storageUrl().equals(storageUrl(image))) {
            return Optional.of(
                    "storage.url has changed since the deletion, and the topic has records in the earlier store");
        }
        for (PartitionInfo partition : topic.partitions()) {
            UUID id = PartitionIds.of(topic.id(), partition.partition());
            PartitionMembers members = partition.members();
            Predicate<ReplicaName> isThere = name -> members.nameOn(name.node()).equals(Optional.of(name))
                    && image.isLive(name.node())
                    && holds.test(id, name);
            if (!isComplete(members, isThere) || !canDropLeftNodes(image, partition)) {
                return Optional.of("no replica of " + topic.name() + ":" + partition.partition()
                        + " is known to have all records: of those on nodes "
                        + new TreeSet<>(PartitionMembers.nodes(members.current()))
                        + ", only "
                        + members.current().stream()
                                .filter(isThere)
                                .map(ReplicaName::node)
                                .sorted()
                                .toList()
                        + " are on running nodes and intact");
            }
        }
        return image.twin(topic.name())
                .map(twin -> "the name is taken by topic '" + twin + "'; delete that topic first");
    }

    /** Any majority of the members has a replica with all committed records, and Raft elects only such a one. Both of two have them. */
    private static boolean isComplete(PartitionMembers members, Predicate<ReplicaName> isThere) {
        long current = members.current().stream().filter(isThere).count();
        return members.next().isEmpty()
                ? MembershipRules.canContinue(members, current)
                : 2 * current > members.current().size()
                        && 2 * members.next().stream().filter(isThere).count()
                                > members.next().size();
    }

    /** The majorities before and after the removal of a single member overlap. */
    private static boolean canDropLeftNodes(MetadataImage image, PartitionInfo partition) {
        PartitionMembers members = partition.members();
        long left = Stream.concat(members.current().stream(), members.next().stream())
                .filter(name -> image.node(name.node()).isEmpty())
                .count();
        return left <= (members.next().isEmpty() ? 1 : 0);
    }

    /** All shards get a new epoch, so that they load the positions that the group store brings back. */
    private static Outcome undelete(MetadataImage image, List<Kept> topics, long index) {
        MetadataImage next = image;
        for (Kept kept : topics) {
            Optional<String> obstacle = obstacle(image, kept, (_, _) -> true);
            if (obstacle.isPresent()) {
                return LinkRules.invalid(obstacle.get());
            }
            next = withTopic(next, kept.topic(), index)
                    .withKeptTopics(next.keptTopics().without(kept.topic().id()))
                    .withDeletedTopics(
                            next.deletedTopics().without(List.of(kept.topic().id())));
        }
        for (int node : image.nodes().keySet()) {
            next = next.withCoordinators(CoordinatorPlacement.renew(next.coordinators(), node, _ -> true, index));
        }
        return SpaceRules.withinTotal(image, topics.getFirst().topic().name(), LinkRules.done(next));
    }

    /** Adds a topic without the replicas of nodes that have left, which the balancer replaces. */
    private static MetadataImage withTopic(MetadataImage image, TopicInfo kept, long index) {
        TopicInfo topic = kept;
        Map<UUID, Integer> factors = new HashMap<>(image.balance().replicationFactors());
        for (PartitionInfo partition : kept.partitions()) {
            List<Integer> replicas = ReassignmentRules.registered(image, partition.replicas());
            if (replicas.size() < partition.replicas().size()) {
                PartitionMembers members = partition.members();
                List<ReplicaName> current = members.current().stream()
                        .filter(name -> replicas.contains(name.node()))
                        .toList();
                PartitionInfo rest = partition
                        .withReplicas(replicas, Optional.empty())
                        .withMembers(members.with(index, current, members.next(), replicas));
                topic = topic.withPartition(
                        replicas.contains(rest.leader())
                                ? rest
                                : rest.withLeader(PartitionInfo.NO_LEADER, rest.leaderEpoch()));
                factors.merge(topic.id(), partition.wanted().size(), Math::max);
            }
        }
        return image.withTopic(topic).withBalance(image.balance().withReplicationFactors(factors));
    }
}
