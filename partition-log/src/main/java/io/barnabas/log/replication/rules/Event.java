package io.barnabas.log.replication.rules;

import java.util.List;
import java.util.Set;

/** An input to {@link ReplicaRules}: a message, a timeout, or a change of the log or the metadata. */
public sealed interface Event {

    /** A message from another replica has arrived. */
    record Received(ReplicaId from, Message message) implements Event {}

    /** This replica knows no leader and asks for one: the leader's announcement may have been lost. */
    record DiscoverLeader() implements Event {}

    /** A connection to another replica's node is new: messages sent before may be lost. */
    record Connected(ReplicaId to) implements Event {}

    /** The connection from another replica's node broke: if that replica is the leader, it has to announce itself again. */
    record Disconnected(ReplicaId from) implements Event {}

    /** The leader's node is dead or silent, or the leader has not announced itself again in time. */
    record LeaderLost() implements Event {}

    /**
     * This replica is to become a candidate.
     *
     * @param awaited the voters whose pre-votes it needs in addition to a majority
     */
    record StartElection(Set<ReplicaId> awaited) implements Event {

        public StartElection() {
            this(Set.of());
        }
    }

    /** This replica stops, or cannot continue as leader. */
    record StepDown() implements Event {}

    /** This leader is to transfer its leadership to another replica, which happens only if that one has the whole log. */
    record TransferLeadership(ReplicaId to) implements Event {}

    /** The leader has appended clients' records to its log, which now ends at {@code endOffset}. */
    record Appended(long endOffset) implements Event {}

    /**
     * The log is durable up to an offset.
     *
     * @param startOffset the log start offset
     * @param endOffset the offset after the last durable record
     * @param truncations {@link ReplicaState.Log#truncations} when the flush began: records that were truncated since are
     *     not durable
     */
    record Flushed(long startOffset, long endOffset, int truncations) implements Event {}

    /** This leader is to trim the log on all replicas: records below an offset are deleted. */
    record Trim(long startOffset) implements Event {}

    /** The offset of the replica's {@link ReplicaState.TrimLimit} has changed. */
    record TrimLimitChanged(long offset) implements Event {}

    /** The leader is to send followers its current high watermark and log start offset. */
    record SendWatermark() implements Event {}

    /** The metadata or the manifest of a recovered partition names an epoch: the next leader's epoch must be above it. */
    record EpochKnown(int epoch) implements Event {}

    /**
     * The metadata has changed the partition's members.
     *
     * @param truncations those of this generation and of earlier ones
     */
    record MembersChanged(Members members, List<Truncation> truncations) implements Event {}

    /** {@code min.insync.replicas} has changed. */
    record MinInsyncReplicasChanged(int minInsyncReplicas) implements Event {}
}
