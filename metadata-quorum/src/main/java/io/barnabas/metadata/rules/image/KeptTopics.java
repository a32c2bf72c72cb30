package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The deleted topics that can be undeleted. Their replicas are stopped, and stay on the disks with their Raft state. Each is also
 * among the {@link DeletedTopics}, so its replicas are erased when it leaves this list.
 *
 * @param markers by partition id, the ends of the transactions that were decided while the topic was deleted. They stay after an
 *     undelete until the partition's leader has written them.
 */
public record KeptTopics(PSortedMap<UUID, Kept> byId, PMap<UUID, List<Marker>> markers) {

    public static final KeptTopics NONE = new KeptTopics(TreePMap.empty(), HashTreePMap.empty());

    public static final Duration KEPT_FOR = Duration.ofDays(1);

    /**
     * A deleted topic.
     *
     * @param topic as it was at the deletion, except that a replica which is gone has a new name among the members
     * @param index the index of the deletion, which a topic shares with its schedule topic
     * @param storageUrl the cluster's {@code storage.url} at that time, or empty
     */
    public record Kept(
            @Tag(1) TopicInfo topic,
            @Tag(2) long deletedMs,
            @Tag(3) long index,
            @Tag(4) String storageUrl) {

        public long untilMs() {
            return deletedMs + KEPT_FOR.toMillis();
        }

        public List<UUID> partitionIds() {
            return IntStream.range(0, topic.partitions().size())
                    .mapToObj(partition -> PartitionIds.of(topic.id(), partition))
                    .toList();
        }
    }

    /** The end of a transaction in one partition; see {@code TransactionEnding}. */
    public record Marker(
            @Tag(1) long producerId,
            @Tag(2) short producerEpoch,
            @Tag(3) boolean isEpochNew,
            @Tag(4) int number,
            @Tag(5) boolean committed) {}

    public Optional<Kept> topic(UUID topicId) {
        return Optional.ofNullable(byId.get(topicId));
    }

    /** Returns the topic of a {@link PartitionIds partition id}. */
    public Optional<Kept> topicOf(UUID partitionId) {
        return Optional.ofNullable(byId.ceilingEntry(PartitionIds.of(partitionId, 0)))
                .filter(entry -> PartitionIds.belongs(partitionId, entry.getKey()))
                .map(Map.Entry::getValue);
    }

    /** Returns the name of the replica that a node keeps of a partition. */
    public Optional<ReplicaName> replicaOn(int node, UUID partitionId) {
        return topicOf(partitionId)
                .flatMap(kept -> kept.topic().partition(PartitionIds.partition(partitionId)))
                .filter(partition -> partition.replicas().contains(node))
                .flatMap(partition -> partition.members().nameOn(node));
    }

    /** Returns the topics that were deleted together with one, including it. */
    public List<Kept> deletedWith(Kept one) {
        return byId.values().stream()
                .filter(other -> other.index() == one.index())
                .toList();
    }

    /** Returns the ids of the partitions whose topics are listed differently in an earlier version. */
    @SuppressWarnings("ReferenceEquality") // What a command has not touched is shared.
    public List<UUID> changedSince(KeptTopics before) {
        return byId == before.byId
                ? List.of()
                : Stream.concat(byId.values().stream(), before.byId.values().stream())
                        .filter(kept -> byId.get(kept.topic().id())
                                != before.byId.get(kept.topic().id()))
                        .flatMap(kept -> kept.partitionIds().stream())
                        .toList();
    }

    public KeptTopics with(Kept kept) {
        return new KeptTopics(byId.plus(kept.topic().id(), kept), markers);
    }

    /** Leaves the topic's markers. */
    public KeptTopics without(UUID topicId) {
        return new KeptTopics(byId.minus(topicId), markers);
    }

    public KeptTopics withMarkers(PMap<UUID, List<Marker>> next) {
        return new KeptTopics(byId, next);
    }
}
