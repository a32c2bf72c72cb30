package io.barnabas.net.feature.copy;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MirrorTopicRules;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.api.record.AppendPolicy;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.config.DrainMark;
import io.barnabas.net.common.config.Follows;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** Takes the batches of topics that are copies, and refuses those of topics that a link has closed. */
public record CopyAppendPolicy(MetadataQuorum quorum, AppendPolicy otherTopics) implements AppendPolicy {

    @Override
    public Decision decide(RequestContext producer, TopicInfo topic, PartitionReplica leader, ByteBuffer records) {
        // Decided by the metadata alone, so that a drain can tell from the topic's settings that this node refuses.
        return switch (Follows.of(topic.configs())) {
            // A topic that was just opened for clients may have a replica that has yet to apply that. Clients retry
            // this error.
            case Follows.None _ ->
                leader.isCopy()
                        ? new Refuse(Errors.NOT_LEADER_OR_FOLLOWER, null)
                        : otherTopics.decide(producer, topic, leader, records);
            case DrainMark drain -> new Refuse(Errors.INVALID_RECORD, drain.refusal(topic.name()));
            case Follows.Source _, Follows.Lost _, RestoreMark _ ->
                MirrorTopicRules.ownershipError(quorum.image(), topic, "write to it")
                        .<Decision>map(reason -> new Refuse(Errors.INVALID_RECORD, reason))
                        .orElseGet(() -> new Copy(split(records)));
        };
    }

    /**
     * Splits the bytes into batches by the sizes in their headers. When a size is wrong, or there are too many batches, the
     * rest is returned as one more.
     */
    private static List<ByteBuffer> split(ByteBuffer batches) {
        List<ByteBuffer> each = new ArrayList<>();
        int end = batches.limit();
        for (int at = batches.position(); at < end; at += each.getLast().remaining()) {
            int size = end - at < BatchHeader.SIZE || each.size() == CopiedBatches.MOST
                    ? 0
                    : BatchHeader.parse(batches, at).sizeInBytes();
            each.add(batches.slice(at, size < BatchHeader.SIZE ? end - at : Math.min(size, end - at)));
        }
        return each;
    }
}
