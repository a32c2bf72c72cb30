package io.barnabas.metadata.rules.group;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.group.streams.StreamsClient;
import io.barnabas.metadata.rules.group.streams.Task;
import io.barnabas.metadata.rules.group.streams.TaskRole;
import io.barnabas.metadata.rules.group.streams.Topology;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;

/** A request to a group's coordinator. Each has the meaning of the Kafka request of the same name. */
public sealed interface GroupRequest {

    /** The generation of a client that commits without joining, and the epoch of one that is no member. */
    int NO_GENERATION = -1;

    /** The group's id. */
    String group();

    /**
     * JoinGroup.
     *
     * @param memberId empty for a member that has no id yet
     * @param groupInstanceId of a static member (KIP-345)
     * @param protocols the protocols that the member supports, best first
     * @param memberIdRequired whether the client understands MEMBER_ID_REQUIRED (from version 4, KIP-394)
     * @param maySkipAssignment whether a leader that joins again may be told to keep the assignment (version 9)
     */
    record Join(
            String group,
            String memberId,
            Optional<String> groupInstanceId,
            String clientId,
            String clientHost,
            int sessionTimeoutMs,
            int rebalanceTimeoutMs,
            String protocolType,
            List<Protocol> protocols,
            boolean memberIdRequired,
            boolean maySkipAssignment)
            implements GroupRequest {}

    /** A protocol that a member supports and its metadata, for consumers an assignor and the subscription. */
    record Protocol(@Tag(1) String name, @Tag(2) ByteString metadata) {}

    /** SyncGroup; {@code assignments} by member id come from the leader alone. */
    record Sync(
            String group,
            String memberId,
            Optional<String> groupInstanceId,
            int generation,
            Optional<String> protocolType,
            Optional<String> protocol,
            Map<String, ByteString> assignments)
            implements GroupRequest {}

    /** Heartbeat of a classic member. */
    record Heartbeat(String group, String memberId, Optional<String> groupInstanceId, int generation)
            implements GroupRequest {}

    /** LeaveGroup, also by an administrator for a static member (empty member id). */
    record Leave(String group, List<LeavingMember> members) implements GroupRequest {}

    /** A member that leaves, named by member id, by instance id, or by both. */
    record LeavingMember(String memberId, Optional<String> groupInstanceId) {}

    /**
     * OffsetCommit.
     *
     * @param memberId empty for a client outside the group
     * @param generationOrEpoch generation of a classic member, epoch of a consumer member, or {@link #NO_GENERATION}
     * @param expiresAfterMs a retention the client asks for (version 4 and below)
     * @param offsets of partitions that exist
     * @param knowsEpochs whether the request has a version for member epochs (9 and above)
     */
    record CommitOffsets(
            String group,
            String memberId,
            Optional<String> groupInstanceId,
            int generationOrEpoch,
            Optional<Long> expiresAfterMs,
            List<OffsetToCommit> offsets,
            boolean knowsEpochs)
            implements GroupRequest {}

    /**
     * TxnOffsetCommit, as far as it is the group's concern: whether a member may commit. The offsets go to the
     * transaction's coordinator. A group that does not exist yet is created.
     *
     * @param memberId empty for a client outside the group, and for clients from before KIP-447
     */
    record CommitInTransaction(
            String group,
            String memberId,
            Optional<String> groupInstanceId,
            int generationOrEpoch,
            List<OffsetToCommit> offsets)
            implements GroupRequest {}

    /** An offset to commit; {@code leaderEpoch} is -1 when unknown. */
    record OffsetToCommit(UUID topicId, String topic, int partition, long offset, int leaderEpoch, String metadata) {}

    /**
     * Gives a group without members the offsets that it has in the source of a link. Refused unless the link is active and owns
     * the topics, so that no offset of the source replaces one that a client has committed after the failover.
     *
     * @param isShare whether these are the start offsets of a share group
     * @param offsets a negative one removes the partition's offset
     */
    record MirrorOffsets(String group, UUID linkId, boolean isShare, List<OffsetToCommit> offsets)
            implements GroupRequest {}

    /**
     * OffsetFetch.
     *
     * @param memberId the consumer member whose epoch is to be checked
     * @param memberEpoch its epoch, or {@link #NO_GENERATION}
     * @param topics partitions by topic, or empty for all that the group has committed
     */
    record ReadOffsets(
            String group,
            Optional<String> memberId,
            int memberEpoch,
            Optional<Map<String, ? extends Collection<Integer>>> topics)
            implements GroupRequest {}

    /** OffsetDelete. */
    record DeleteOffsets(String group, Map<String, ? extends Collection<Integer>> topics) implements GroupRequest {}

    /** DeleteGroups, for one group. */
    record DeleteGroup(String group) implements GroupRequest {}

    /** DescribeGroups, for one group. */
    record DescribeClassic(String group) implements GroupRequest {}

    /** ConsumerGroupDescribe, for one group. */
    record DescribeConsumer(String group) implements GroupRequest {}

    /**
     * ConsumerGroupHeartbeat (KIP-848). Fields that have not changed since the last heartbeat are absent.
     *
     * @param memberEpoch 0 to join, -1 to leave, -2 for a static member that will be back, else the member's epoch
     * @param owned partitions by topic id that the member holds
     */
    record ConsumerHeartbeat(
            String group,
            String memberId,
            int memberEpoch,
            Optional<String> groupInstanceId,
            Optional<String> rack,
            String clientId,
            String clientHost,
            OptionalInt rebalanceTimeoutMs,
            Optional<Set<String>> subscribedTopics,
            Optional<String> subscribedRegex,
            Optional<String> serverAssignor,
            Optional<Map<UUID, Set<Integer>>> owned)
            implements GroupRequest, MemberHeartbeat {}

    /** A request about a group whose members share partitions (KIP-932). */
    sealed interface OfShareGroup extends GroupRequest {}

    /**
     * ShareGroupHeartbeat. Fields that have not changed since the last heartbeat are absent.
     *
     * @param memberEpoch 0 to join, -1 to leave, else the epoch of the last answer
     */
    record ShareHeartbeat(
            String group,
            String memberId,
            int memberEpoch,
            Optional<String> rack,
            String clientId,
            String clientHost,
            Optional<Set<String>> subscribedTopics)
            implements OfShareGroup {}

    /** ShareGroupDescribe, for one group. */
    record DescribeShare(String group) implements OfShareGroup {}

    /** The leader epoch of a request that only reads the progress. */
    int NO_LEADER = -1;

    /**
     * ReadShareGroupState, for one partition: its leader takes the progress over, unless the epoch is
     * {@link #NO_LEADER}.
     */
    record TakeShare(String group, UUID topicId, String topic, int partition, int leaderEpoch)
            implements OfShareGroup {}

    /** WriteShareGroupState, for one partition, by the leader that took the progress over with these epochs. */
    record WriteShare(GroupRecord.ShareWrite progress, int stateEpoch, int leaderEpoch) implements OfShareGroup {
        @Override
        public String group() {
            return progress.group();
        }
    }

    /** DescribeShareGroupOffsets, for one group: the progress in all partitions. */
    record ReadShares(String group) implements OfShareGroup {}

    /** AlterShareGroupOffsets: the group, which must have no members, goes on from these offsets. */
    record MoveShares(String group, List<SharePosition> positions) implements OfShareGroup {}

    /** The offset from which a group is to go on in a partition; a negative one removes its progress there. */
    record SharePosition(UUID topicId, String topic, int partition, long offset) {}

    /** DeleteShareGroupOffsets: the group, which must have no members, forgets its progress in these topics. */
    record ForgetShares(String group, Set<String> topics) implements OfShareGroup {}

    /**
     * StreamsGroupHeartbeat (KIP-1071).
     *
     * @param memberEpoch as in {@link ConsumerHeartbeat}
     * @param topology of a member that joins
     * @param endpointsEpoch the epoch of the endpoints that the member knows
     * @param shutdown whether the member asks all instances of the application to stop
     */
    record StreamsHeartbeat(
            String group,
            String memberId,
            int memberEpoch,
            StreamsClient client,
            Optional<Topology> topology,
            TaskReport tasks,
            int endpointsEpoch,
            boolean shutdown)
            implements GroupRequest, MemberHeartbeat {

        @Override
        public Optional<String> groupInstanceId() {
            return client.instanceId();
        }

        @Override
        public Optional<String> rack() {
            return client.rack();
        }

        @Override
        public OptionalInt rebalanceTimeoutMs() {
            return client.rebalanceTimeoutMs().map(OptionalInt::of).orElse(OptionalInt.empty());
        }
    }

    /** The tasks that a member runs, and the changelog offsets of its state; each is absent when it has not changed. */
    record TaskReport(
            Optional<Map<TaskRole, Set<Integer>>> owned,
            Optional<Map<Task, Long>> offsets,
            Optional<Map<Task, Long>> endOffsets) {}

    /** StreamsGroupDescribe, for one group. */
    record DescribeStreams(String group) implements GroupRequest {}
}
