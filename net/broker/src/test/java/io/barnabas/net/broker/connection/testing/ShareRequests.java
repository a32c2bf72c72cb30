package io.barnabas.net.broker.connection.testing;

import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Requests about share groups. */
public final class ShareRequests {

    private static final String GROUP = "sharers";

    private ShareRequests() {}

    /** A request that makes sense, of any API that is about share groups or transactions. */
    static ApiMessage typical(ApiKeys key, int version, TopicInfo topic) {
        return switch (key) {
            case SHARE_GROUP_HEARTBEAT -> join("member-" + version, topic.name());
            case SHARE_GROUP_DESCRIBE -> new ShareGroupDescribeRequestData().setGroupIds(List.of(GROUP));
            case SHARE_FETCH -> fetch("member", 0, topic);
            case SHARE_ACKNOWLEDGE ->
                new ShareAcknowledgeRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("member")
                        .setShareSessionEpoch(1);
            case READ_SHARE_GROUP_STATE ->
                new ReadShareGroupStateRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new ReadShareGroupStateRequestData.ReadStateData()
                                .setTopicId(Requests.id(topic))
                                .setPartitions(List.of(
                                        new ReadShareGroupStateRequestData.PartitionData().setLeaderEpoch(1)))));
            case WRITE_SHARE_GROUP_STATE ->
                new WriteShareGroupStateRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new WriteShareGroupStateRequestData.WriteStateData()
                                .setTopicId(Requests.id(topic))
                                .setPartitions(List.of(
                                        new WriteShareGroupStateRequestData.PartitionData().setLeaderEpoch(1)))));
            case DESCRIBE_SHARE_GROUP_OFFSETS ->
                new DescribeShareGroupOffsetsRequestData()
                        .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                                .setGroupId(GROUP)
                                .setTopics(List.of(new DescribeShareGroupOffsetsRequestTopic()
                                        .setTopicName(topic.name())
                                        .setPartitions(List.of(0, 1))))));
            case ALTER_SHARE_GROUP_OFFSETS -> {
                var topics = new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopicCollection();
                topics.add(new AlterShareGroupOffsetsRequestTopic()
                        .setTopicName(topic.name())
                        .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition().setStartOffset(1))));
                yield new AlterShareGroupOffsetsRequestData()
                        .setGroupId("moved")
                        .setTopics(topics);
            }
            case DELETE_SHARE_GROUP_OFFSETS ->
                new DeleteShareGroupOffsetsRequestData()
                        .setGroupId("moved")
                        .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName(topic.name())));
            default -> TransactionRequests.typical(key, version, topic);
        };
    }

    /** A member that joins. */
    public static ShareGroupHeartbeatRequestData join(String member, String topic) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId(member)
                .setMemberEpoch(0)
                .setSubscribedTopicNames(List.of(topic));
    }

    /** A member that wants records of partition 0 and does not wait for them. */
    public static ShareFetchRequestData fetch(String member, int sessionEpoch, TopicInfo topic) {
        var topics = new ShareFetchRequestData.FetchTopicCollection();
        var partitions = new ShareFetchRequestData.FetchPartitionCollection();
        partitions.add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(0));
        topics.add(new ShareFetchRequestData.FetchTopic()
                .setTopicId(Requests.id(topic))
                .setPartitions(partitions));
        return new ShareFetchRequestData()
                .setGroupId(GROUP)
                .setMemberId(member)
                .setShareSessionEpoch(sessionEpoch)
                .setMaxBytes(1 << 20)
                .setMaxRecords(10)
                .setTopics(topics);
    }
}
