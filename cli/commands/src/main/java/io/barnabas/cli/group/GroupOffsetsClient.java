package io.barnabas.cli.group;

import io.barnabas.cli.group.rules.LagWindow;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.LogStarts;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.TrailingMarkers;
import io.barnabas.cli.shared.UnknownNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads and sets a group's committed offsets, and reads the end offsets and owners of its partitions. */
final class GroupOffsetsClient {

    private final ClusterClient cluster;
    private final Admin admin;
    private final String group;

    GroupOffsetsClient(ClusterClient cluster, Admin admin, String group) {
        this.cluster = cluster;
        this.admin = admin;
        this.group = group;
    }

    /**
     * The position of the group in one partition.
     *
     * @param committed the group's position, empty if it has none
     * @param deleted the number of records from that position on that are deleted, so that the group cannot read them
     * @param owner the member that the partition is assigned to, empty if there is none
     */
    record Position(OptionalLong committed, long deleted, long end, Optional<String> owner) {

        /** The number of offsets that follow the position, whether they are records or transaction markers. */
        long offsetsLeft() {
            return sample(0, false).lag();
        }

        TrailingMarkers.Unread unread(TopicPartition partition) {
            return new TrailingMarkers.Unread(partition, end - offsetsLeft(), end);
        }

        LagWindow.Sample sample(long timeMs, boolean onlyMarkersLeft) {
            return new LagWindow.Sample(timeMs, committed, onlyMarkersLeft ? deleted + offsetsLeft() : deleted, end);
        }
    }

    /** The group's description; empty for a group that does not exist. */
    Optional<ConsumerGroupDescription> description() {
        try {
            return Optional.of(cluster.consumerGroup(admin, group))
                    .filter(description -> description.groupState() != GroupState.DEAD);
        } catch (CommandFailedException e) {
            if (e.isCausedBy(GroupIdNotFoundException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether the group is a share group; then it has start offsets, and commits nothing. */
    boolean isShare() {
        return cluster.get(admin.listGroups(ListGroupsOptions.forShareGroups()).all()).stream()
                .anyMatch(listed -> listed.groupId().equals(group));
    }

    private boolean isStreams() {
        return cluster
                .get(admin.listGroups(ListGroupsOptions.forStreamsGroups()).all())
                .stream()
                .anyMatch(listed -> listed.groupId().equals(group));
    }

    /** Whether the group has members, which would go on from their own positions. */
    boolean hasMembers() {
        return isShare()
                ? !cluster.shareGroup(admin, group).members().isEmpty()
                : description()
                        .map(description -> !description.members().isEmpty())
                        .orElseGet(() -> isStreams()
                                && !cluster.streamsGroup(admin, group).members().isEmpty());
    }

    /** The group's type; empty for a group that does not exist. */
    Optional<GroupType> type() {
        return cluster.get(admin.listGroups().all()).stream()
                .filter(listed -> listed.groupId().equals(group))
                .map(listed -> listed.type().orElse(GroupType.CLASSIC))
                .findFirst();
    }

    /** Fails when the deletion of the group would be refused. */
    void requireDeletable() {
        try {
            // A request to delete no offsets takes the same permission.
            cluster.get(admin.deleteConsumerGroupOffsets(group, Set.of()).all());
        } catch (CommandFailedException e) {
            // Some kinds of groups refuse the request itself.
            if (!e.isCausedBy(GroupIdNotFoundException.class) && !e.isCausedBy(GroupNotEmptyException.class)) {
                throw e;
            }
        }
        if (type().isEmpty()) {
            throw unknown();
        }
        if (hasMembers()) {
            throw new CommandFailedException("group '" + group + "' has active members; stop them first");
        }
    }

    /** Fails when the deletion of the group's offsets on the partitions would be refused. */
    void requireDeletable(Set<TopicPartition> partitions) {
        Set<String> topics = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        for (String topic : topics) {
            try {
                // The node checks the group and the permissions before it finds that there is no such partition.
                cluster.get(
                        admin.deleteConsumerGroupOffsets(group, Set.of(new TopicPartition(topic, Integer.MAX_VALUE)))
                                .all());
            } catch (CommandFailedException e) {
                if (!e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                    throw e;
                }
            }
        }
        owners().keySet().stream()
                .map(TopicPartition::topic)
                .filter(topics::contains)
                .findFirst()
                .ifPresent(topic -> {
                    throw new CommandFailedException(
                            "members of group '" + group + "' are consuming topic " + topic + "; stop them first");
                });
    }

    private CommandFailedException unknown() {
        return new CommandFailedException(UnknownNames.group(cluster, admin, group));
    }

    /** Sets the group's committed offsets, or a share group's start offsets. This creates a group that does not exist. */
    void set(Map<TopicPartition, Long> offsets, boolean asShareGroup) {
        if (asShareGroup) {
            cluster.get(admin.alterShareGroupOffsets(group, offsets).all());
        } else {
            Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
            offsets.forEach((partition, offset) -> committed.put(partition, new OffsetAndMetadata(offset)));
            cluster.get(admin.alterConsumerGroupOffsets(group, committed).all());
        }
    }

    /** Returns the group's committed offsets, or a share group's start offsets. */
    SortedMap<TopicPartition, OffsetAndMetadata> committed() {
        SortedMap<TopicPartition, OffsetAndMetadata> committed = new TreeMap<>(PartitionRef.ORDER);
        if (isShare()) {
            cluster.get(admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo(group))
                    .forEach((partition, info) -> {
                        if (info != null) {
                            committed.put(partition, new OffsetAndMetadata(info.startOffset()));
                        }
                    });
            return committed;
        }
        cluster.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .forEach((partition, offset) -> {
                    if (offset != null) {
                        committed.put(partition, offset);
                    }
                });
        return committed;
    }

    /** Returns the positions in all partitions that the group has committed on or that a member has. */
    SortedMap<TopicPartition, Position> positions() {
        Map<TopicPartition, String> owners = owners();
        SortedMap<TopicPartition, OffsetAndMetadata> committed = committed();
        SortedMap<TopicPartition, Position> positions = new TreeMap<>(PartitionRef.ORDER);
        Set<TopicPartition> all = new HashSet<>(committed.keySet());
        all.addAll(owners.keySet());
        // The starts are read first, so that none of them is beyond its end.
        Map<TopicPartition, Long> starts = LogStarts.known(cluster, admin, committed.keySet());
        cluster.offsets(admin, all, OffsetSpec.latest()).forEach((partition, end) -> {
            OffsetAndMetadata at = committed.get(partition);
            positions.put(
                    partition,
                    new Position(
                            at == null ? OptionalLong.empty() : OptionalLong.of(at.offset()),
                            at == null ? 0 : Math.max(0, starts.getOrDefault(partition, 0L) - at.offset()),
                            end,
                            Optional.ofNullable(owners.get(partition))));
        });
        return positions;
    }

    private Map<TopicPartition, String> owners() {
        Optional<ConsumerGroupDescription> described = description();
        if (described.isEmpty() && isStreams()) {
            return new StreamsTasks(cluster.streamsGroup(admin, group)).owners(cluster, admin);
        }
        Collection<MemberDescription> members =
                described.orElseThrow(this::unknown).members();
        Map<TopicPartition, String> owners = new HashMap<>();
        for (MemberDescription member : members) {
            member.assignment().topicPartitions().forEach(partition -> owners.put(partition, member.consumerId()));
        }
        return owners;
    }
}
