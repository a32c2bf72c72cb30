package io.barnabas.net.broker.offsets;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.GroupLog;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;

/** Encodes keys and values of the group log as Kafka's group coordinator writes them, with Kafka's own record classes. */
final class KafkaRecords {

    private static final short OFFSET_VERSION = 3;

    /** The only version with an expiry time, which Kafka uses for such commits too. */
    private static final short EXPIRING_OFFSET_VERSION = 1;

    /** The newest version that Burrow 1.2 reads. Later ones add the time of the state and the instance ids of static members. */
    private static final short CLASSIC_GROUP_VERSION = 1;

    private static final short CONSUMER_GROUP_VERSION = 0;

    /** The states of a member, in the order of Kafka's codes. */
    private static final List<String> MEMBER_STATES = List.of("Stable", "UnrevokedPartitions", "UnreleasedPartitions");

    /** No string of this length exceeds Kafka's limit of 32,767 bytes. */
    private static final int SAFE_LENGTH = Short.MAX_VALUE / 3;

    private KafkaRecords() {}

    static byte[] key(GroupLog.Key key) {
        String group = fitted(key.group());
        String name = fitted(key.name());
        ApiMessage message = switch (key.kind()) {
            case OFFSET -> new OffsetCommitKey().setGroup(group).setTopic(name).setPartition(key.partition());
            case CLASSIC_GROUP -> new GroupMetadataKey().setGroup(group);
            case CONSUMER_GROUP -> new ConsumerGroupMetadataKey().setGroupId(group);
            case CONSUMER_MEMBER ->
                new ConsumerGroupMemberMetadataKey().setGroupId(group).setMemberId(name);
            case TARGET_ASSIGNMENT ->
                new ConsumerGroupTargetAssignmentMemberKey().setGroupId(group).setMemberId(name);
            case CURRENT_ASSIGNMENT ->
                new ConsumerGroupCurrentMemberAssignmentKey().setGroupId(group).setMemberId(name);
        };
        return MessageUtil.toCoordinatorTypePrefixedBytes(message);
    }

    static byte[] value(GroupRecord record) {
        return switch (record) {
            case GroupRecord.CommittedOffset offset ->
                MessageUtil.toVersionPrefixedBytes(
                        offset.expiresMs().isPresent() ? EXPIRING_OFFSET_VERSION : OFFSET_VERSION, offset(offset));
            case GroupRecord.ClassicGroupState group ->
                MessageUtil.toVersionPrefixedBytes(CLASSIC_GROUP_VERSION, classicGroup(group));
            default -> MessageUtil.toVersionPrefixedBytes(CONSUMER_GROUP_VERSION, ofConsumerGroup(record));
        };
    }

    private static OffsetCommitValue offset(GroupRecord.CommittedOffset offset) {
        return new OffsetCommitValue()
                .setOffset(offset.offset())
                .setLeaderEpoch(offset.leaderEpoch())
                .setMetadata(fitted(offset.metadata()))
                .setCommitTimestamp(offset.committedMs())
                .setExpireTimestamp(offset.expiresMs().orElse(-1L));
    }

    private static GroupMetadataValue classicGroup(GroupRecord.ClassicGroupState group) {
        return new GroupMetadataValue()
                .setProtocolType(fitted(group.protocolType()))
                .setGeneration(group.generation())
                .setProtocol(group.protocol().map(KafkaRecords::fitted).orElse(null))
                .setLeader(group.leader().map(KafkaRecords::fitted).orElse(null))
                .setMembers(group.members().stream()
                        .map(member -> classicMember(member, group.protocol().orElse("")))
                        .toList());
    }

    private static GroupMetadataValue.MemberMetadata classicMember(
            GroupRecord.ClassicMemberState member, String protocol) {
        ByteString subscription = member.protocols().stream()
                .filter(offered -> offered.name().equals(protocol))
                .map(offered -> offered.metadata())
                .findFirst()
                .orElse(ByteString.EMPTY);
        return new GroupMetadataValue.MemberMetadata()
                .setMemberId(fitted(member.memberId()))
                .setClientId(fitted(member.clientId()))
                .setClientHost(member.clientHost())
                .setRebalanceTimeout(member.rebalanceTimeoutMs())
                .setSessionTimeout(member.sessionTimeoutMs())
                .setSubscription(subscription.toByteArray())
                .setAssignment(member.assignment().toByteArray());
    }

    private static ApiMessage ofConsumerGroup(GroupRecord record) {
        return switch (record) {
            case GroupRecord.ConsumerGroupState group -> new ConsumerGroupMetadataValue().setEpoch(group.groupEpoch());
            case GroupRecord.ConsumerMemberState member -> consumerMember(member);
            case GroupRecord.TargetAssignment target ->
                new ConsumerGroupTargetAssignmentMemberValue()
                        .setTopicPartitions(topics(
                                target.partitions(),
                                (id, numbers) -> new ConsumerGroupTargetAssignmentMemberValue.TopicPartition()
                                        .setTopicId(id)
                                        .setPartitions(numbers)));
            case GroupRecord.CurrentAssignment current ->
                new ConsumerGroupCurrentMemberAssignmentValue()
                        .setMemberEpoch(current.memberEpoch())
                        .setPreviousMemberEpoch(current.previousMemberEpoch())
                        .setState((byte) MEMBER_STATES.indexOf(current.state()))
                        .setAssignedPartitions(topics(current.assigned(), KafkaRecords::owned))
                        .setPartitionsPendingRevocation(topics(current.revoking(), KafkaRecords::owned));
            default ->
                throw new IllegalArgumentException(
                        "the group log has no " + record.getClass().getSimpleName());
        };
    }

    private static ConsumerGroupMemberMetadataValue consumerMember(GroupRecord.ConsumerMemberState member) {
        return new ConsumerGroupMemberMetadataValue()
                .setInstanceId(
                        member.groupInstanceId().map(KafkaRecords::fitted).orElse(null))
                .setRackId(member.rack().map(KafkaRecords::fitted).orElse(null))
                .setClientId(fitted(member.clientId()))
                .setClientHost(member.clientHost())
                .setSubscribedTopicNames(member.subscribedTopics().stream()
                        .map(KafkaRecords::fitted)
                        .sorted()
                        .toList())
                .setSubscribedTopicRegex(
                        member.subscribedRegex().map(KafkaRecords::fitted).orElse(null))
                .setRebalanceTimeoutMs(member.rebalanceTimeoutMs())
                .setServerAssignor(member.serverAssignor().orElse(null))
                .setClassicMemberMetadata(
                        member.classic().map(KafkaRecords::classicSide).orElse(null));
    }

    private static ConsumerGroupMemberMetadataValue.ClassicMemberMetadata classicSide(GroupRecord.ClassicSide side) {
        return new ConsumerGroupMemberMetadataValue.ClassicMemberMetadata()
                .setSessionTimeoutMs(side.sessionTimeoutMs())
                .setSupportedProtocols(side.protocols().stream()
                        .map(protocol -> new ConsumerGroupMemberMetadataValue.ClassicProtocol()
                                .setName(fitted(protocol.name()))
                                .setMetadata(protocol.metadata().toByteArray()))
                        .toList());
    }

    private static ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions owned(
            Uuid topicId, List<Integer> partitions) {
        return new ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions()
                .setTopicId(topicId)
                .setPartitions(partitions);
    }

    private static <T> List<T> topics(Map<UUID, Set<Integer>> partitions, BiFunction<Uuid, List<Integer>, T> topic) {
        return partitions.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(one -> topic.apply(
                        TopicIds.toKafka(one.getKey()),
                        one.getValue().stream().sorted().toList()))
                .toList();
    }

    /**
     * Shortens a string that Kafka's format cannot hold, so that one record does not stop all readers of its partition. A member
     * id is longer than its client id, and each invalid byte in a client's string has become three.
     */
    private static String fitted(String text) {
        return text.length() > SAFE_LENGTH && ByteString.copyFromUtf8(text).size() > Short.MAX_VALUE
                ? text.substring(0, SAFE_LENGTH)
                : text;
    }
}
