package io.barnabas.cli.follow;

import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/** Sets the copied positions of consumer groups and share groups through Kafka's protocol. */
public final class GroupWrites {

    private GroupWrites() {}

    public static KafkaFuture<Void> send(Admin admin, CopiedItem group, Map<TopicPartition, GroupPosition> positions) {
        if (group.kind() == CopiedItem.Kind.SHARE_GROUP) {
            Map<TopicPartition, Long> starts = new HashMap<>();
            positions.forEach((id, position) -> starts.put(id, position.offset()));
            return admin.alterShareGroupOffsets(group.name(), starts).all();
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        positions.forEach(
                (id, position) -> offsets.put(id, new OffsetAndMetadata(position.offset(), position.metadata())));
        return admin.alterConsumerGroupOffsets(group.name(), offsets).all();
    }

    /** Whether a write was refused because the group has members. */
    public static boolean hasMembers(ClusterException failure) {
        return failure.isCausedBy(UnknownMemberIdException.class) || failure.isCausedBy(GroupNotEmptyException.class);
    }
}
