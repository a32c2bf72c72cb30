package io.barnabas.metadata.rules.group;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.StreamsStatus;
import io.barnabas.metadata.rules.group.streams.Task;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.group.streams.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** An answer of a group's coordinator. */
public sealed interface GroupResponse {

    /** The request is refused as a whole. */
    record Failed(GroupError error, String message) implements GroupResponse {}

    /** To a {@link GroupRequest.Join} that a consumer group refuses. Unlike a classic group, it repeats no member id. */
    record JoinRefused(Failed reason) implements GroupResponse {}

    /** To a {@link GroupRequest.Join} without member id: join again with this one (KIP-394). */
    record MemberIdRequired(String memberId) implements GroupResponse {}

    /**
     * To {@link GroupRequest.Join}.
     *
     * @param skipAssignment whether the leader is to keep the assignment as it is
     * @param members all members with their metadata, for the leader alone
     */
    record Joined(
            String memberId,
            int generation,
            String protocolType,
            String protocol,
            String leader,
            boolean skipAssignment,
            List<JoinedMember> members)
            implements GroupResponse {}

    /** A member as the leader sees it. */
    record JoinedMember(String memberId, Optional<String> groupInstanceId, ByteString metadata) {}

    /** To {@link GroupRequest.Sync}. */
    record Synced(String protocolType, String protocol, ByteString assignment) implements GroupResponse {}

    /** The request is done, without further content: to Heartbeat, DeleteGroup. */
    record Done() implements GroupResponse {}

    /** To {@link GroupRequest.Leave}, in the order asked. */
    record Left(List<LeftMember> members) implements GroupResponse {}

    /** A member that left, or the reason why it did not. */
    record LeftMember(String memberId, Optional<String> groupInstanceId, Optional<GroupError> error) {}

    /** To CommitOffsets and DeleteOffsets: the error of each partition that failed; the others are done. */
    record OffsetsChanged(Map<TopicPartition, GroupError> errors) implements GroupResponse {}

    /** A partition by topic name. Comparable, so that a map stays fast even when many names have one hash code. */
    record TopicPartition(String topic, int partition) implements Comparable<TopicPartition> {
        @Override
        public int compareTo(TopicPartition other) {
            int byTopic = topic.compareTo(other.topic);
            return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
        }
    }

    /**
     * To ReadOffsets: the committed offsets; a partition asked for and not among them has none.
     *
     * @param unstable partitions for which a transaction that is under way will commit another offset
     */
    record OffsetsRead(List<GroupRecord.CommittedOffset> offsets, Set<TopicPartition> unstable)
            implements GroupResponse {}

    /** To {@link GroupRequest.DescribeClassic}; states are Kafka's ({@code Stable}, {@code PreparingRebalance}, ...). */
    record ClassicDescription(
            String group, String state, String protocolType, String protocol, List<ClassicMember> members)
            implements GroupResponse {}

    /** A classic member as described. */
    record ClassicMember(
            String memberId,
            Optional<String> groupInstanceId,
            String clientId,
            String clientHost,
            ByteString metadata,
            ByteString assignment) {}

    /** To {@link GroupRequest.ConsumerHeartbeat}; no assignment means it has not changed. */
    record ConsumerHeartbeatDone(
            String memberId, int memberEpoch, int heartbeatIntervalMs, Optional<Map<UUID, Set<Integer>>> assignment)
            implements GroupResponse {}

    /** To {@link GroupRequest.DescribeConsumer}. */
    record ConsumerDescription(
            String group,
            String state,
            int groupEpoch,
            int assignmentEpoch,
            String assignor,
            List<ConsumerMember> members)
            implements GroupResponse {}

    /** A consumer member as described; {@code classic} is one that still speaks the classic protocol. */
    record ConsumerMember(
            String memberId,
            Optional<String> groupInstanceId,
            Optional<String> rack,
            int memberEpoch,
            String clientId,
            String clientHost,
            Set<String> subscribedTopics,
            Optional<String> subscribedRegex,
            Map<UUID, Set<Integer>> assignment,
            Map<UUID, Set<Integer>> targetAssignment,
            boolean classic) {}

    /** To {@link GroupRequest.ShareHeartbeat}; no assignment means it has not changed. */
    record ShareHeartbeatDone(
            String memberId, int memberEpoch, int heartbeatIntervalMs, Optional<Map<UUID, Set<Integer>>> assignment)
            implements GroupResponse {}

    /** To {@link GroupRequest.DescribeShare}. */
    record ShareDescription(String group, String state, int groupEpoch, List<ShareMember> members)
            implements GroupResponse {}

    /** A member of a share group as described. */
    record ShareMember(GroupRecord.ShareMemberState said, int memberEpoch, Map<UUID, Set<Integer>> assignment) {}

    /**
     * To {@link GroupRequest.TakeShare}.
     *
     * @param stateEpoch the epoch with which the progress is to be written
     * @param reader the group's progress; empty when it has none in the partition
     */
    record ShareTaken(int stateEpoch, Supplier<Optional<GroupRecord.ShareProgress>> reader) implements GroupResponse {

        /** Reads the store, on the caller's thread. The result has every write that was confirmed to a former leader. */
        public Optional<GroupRecord.ShareProgress> progress() {
            return reader.get();
        }
    }

    /** To {@link GroupRequest.ReadShares}. */
    record SharesRead(Supplier<List<GroupRecord.ShareProgress>> reader) implements GroupResponse {

        /** Reads the store. That can take long for ordered queues, so it is left to the caller's thread. */
        public List<GroupRecord.ShareProgress> progress() {
            return reader.get();
        }
    }

    /** To {@link GroupRequest.ForgetShares}: the topics in which the group had progress. */
    record SharesForgotten(Set<String> topics) implements GroupResponse {}

    /**
     * To {@link GroupRequest.StreamsHeartbeat} of a member that joins or stays; one that leaves gets {@link Done}.
     *
     * @param assignment absent when the member knows it
     * @param endpoints absent when the member knows them
     * @param missingTopics the internal topics that the caller is to create, with the member's permissions
     */
    record StreamsHeartbeatDone(
            int memberEpoch,
            GroupSettings.Streams settings,
            List<StreamsStatus> statuses,
            Optional<Map<TaskRole, Set<Integer>>> assignment,
            int endpointsEpoch,
            Optional<List<EndpointPartitions>> endpoints,
            Map<String, Topology.InternalTopic> missingTopics)
            implements GroupResponse {}

    /** The partitions, by topic, whose state an instance of a Streams application can be asked for. */
    record EndpointPartitions(
            StreamsClient.Endpoint endpoint, Map<String, Set<Integer>> active, Map<String, Set<Integer>> standby) {}

    /** To {@link GroupRequest.DescribeStreams}. */
    record StreamsDescription(
            String group,
            String state,
            int groupEpoch,
            int assignmentEpoch,
            Topology topology,
            List<StreamsMember> members)
            implements GroupResponse {}

    /** A member of a Streams group as described, with the changelog offsets that it has reported to this coordinator. */
    record StreamsMember(GroupRecord.StreamsMemberState state, Map<Task, Long> offsets, Map<Task, Long> endOffsets) {}
}
