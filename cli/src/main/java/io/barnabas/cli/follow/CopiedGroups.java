package io.barnabas.cli.follow;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/**
 * Copies the committed offsets of the other cluster's groups on the followed topics. Offsets of records are the same in both
 * clusters, so they hold here as they are.
 */
final class CopiedGroups {

    private final ClusterClient source;
    private final Admin sourceAdmin;
    private final ClusterClient here;
    private final Admin admin;
    private final Map<String, Map<TopicPartition, OffsetAndMetadata>> copied = new HashMap<>();
    private final Set<String> inUse = new TreeSet<>();

    CopiedGroups(ClusterClient source, Admin sourceAdmin, ClusterClient here, Admin admin) {
        this.source = source;
        this.sourceAdmin = sourceAdmin;
        this.here = here;
        this.admin = admin;
    }

    /** Copies the committed offsets that have changed; one beyond the end of a copy waits for its records. */
    void follow(Map<TopicPartition, FollowedPartition> partitions) {
        Set<String> groups = source
                .get(sourceAdmin
                        .listGroups(new ListGroupsOptions().withProtocolTypes(Set.of("", "consumer", "streams")))
                        .all())
                .stream()
                .map(GroupListing::groupId)
                .collect(Collectors.toSet());
        if (groups.isEmpty()) {
            return;
        }
        source.get(sourceAdmin
                        .listConsumerGroupOffsets(groups.stream()
                                .collect(Collectors.toMap(group -> group, group -> new ListConsumerGroupOffsetsSpec())))
                        .all())
                .forEach((group, committed) -> {
                    Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
                    committed.forEach((id, position) -> {
                        FollowedPartition partition = partitions.get(id);
                        if (partition != null && position != null && position.offset() <= partition.end()) {
                            positions.put(id, new OffsetAndMetadata(position.offset(), position.metadata()));
                        }
                    });
                    if (!positions.isEmpty() && !positions.equals(copied.get(group))) {
                        set(group, positions);
                    }
                });
    }

    private void set(String group, Map<TopicPartition, OffsetAndMetadata> positions) {
        try {
            Map<TopicPartition, OffsetAndMetadata> own =
                    here.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
            Map<TopicPartition, OffsetAndMetadata> before = copied.getOrDefault(group, Map.of());
            Map<TopicPartition, OffsetAndMetadata> changes = new HashMap<>(positions);
            // A group that has moved to this cluster already is further here than it was there.
            changes.entrySet().removeIf(change -> {
                OffsetAndMetadata now = own.get(change.getKey());
                return now != null
                        && now.offset() > change.getValue().offset()
                        && !now.equals(before.get(change.getKey()));
            });
            if (!changes.isEmpty()) {
                here.get(admin.alterConsumerGroupOffsets(group, changes).all());
            }
            copied.put(group, positions);
            inUse.remove(group);
        } catch (CommandFailedException e) {
            if (!e.isCausedBy(UnknownMemberIdException.class)) {
                throw e;
            }
            // The group has members here, which commit their own positions.
            inUse.add(group);
        }
    }

    int count() {
        return copied.size();
    }

    /** Returns the groups that have members here, and keep their own positions. */
    Set<String> inUse() {
        return inUse;
    }
}
