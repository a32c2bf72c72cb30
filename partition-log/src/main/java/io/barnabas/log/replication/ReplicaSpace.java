package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.TopicSize;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.directory.VolumeSpace;
import io.barnabas.log.replication.rules.LeaderView;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.replication.rules.SpaceRule;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.SpaceStage;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Keeps one replica's batches out of the reserve of its own disk, and as the leader out of those of its followers. Called on
 * the replica's {@link Lane}, unless a method says otherwise.
 */
final class ReplicaSpace implements LeaderView.Space {

    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final LogDirectory directory;

    /** Whether producers were refused for a full follower without which this leader may go on. */
    private volatile boolean isHeldUp;

    /** Whether this follower has skipped batches, and has to ask for them again. */
    private boolean hasSkipped;

    ReplicaSpace(LocalReplica replica, ReplicaEnvironment environment, LogDirectory directory) {
        this.replica = replica;
        this.environment = environment;
        this.directory = directory;
    }

    /** The volume of this replica. May be called by any thread. */
    VolumeSpace volume() {
        return directory.space();
    }

    /** Whether the replica on a node, this one included, is on a full disk. May be called by any thread. */
    @Override
    public boolean isFull(int node) {
        return node == environment.nodeId()
                ? volume().stage().isFull()
                : noticeOf(node).isPresent();
    }

    /** Whether this replica takes no batches, because they would use up the memory that it shares with other disks. */
    boolean isBlocked() {
        return environment.disks().refusesBatches(directory);
    }

    private Optional<FullDiskNotice> noticeOf(int node) {
        return environment.fullPeers().about(node, replica.partitionId());
    }

    private boolean hasRoom(int node) {
        return environment.isAlive().test(node) && !isFull(node);
    }

    private SpaceRule rule(ReplicaState state) {
        return new SpaceRule(state.stored().members(), state.minInsyncReplicas(), this::hasRoom);
    }

    // Leaders.

    /** Returns the answer to a producer; empty when its batch has room. */
    Optional<AppendOutcome.Refused> refusal(ReplicaState state) {
        if (isBlocked()) {
            return Optional.of(new AppendOutcome.Refused(
                    AppendRefusal.STORAGE_FAILED, replica + " rejects writes until its disk responds"));
        }
        if (isFull(environment.nodeId())) {
            return Optional.of(refusal(environment.nodeId(), volume().largestTopics()));
        }
        if (environment.fullPeers().isEmpty() || rule(state).canCommit()) {
            return Optional.empty();
        }
        for (ReplicaId member : state.stored().members().all()) {
            Optional<FullDiskNotice> notice = noticeOf(member.node());
            if (notice.isPresent() && state.stored().members().isVoter(member)) {
                isHeldUp = rule(state).canGoOnAlone();
                return Optional.of(refusal(member.node(), notice.get().largestTopics()));
            }
        }
        return Optional.empty();
    }

    private AppendOutcome.Refused refusal(int node, List<TopicSize> largestTopics) {
        return new AppendOutcome.Refused(
                AppendRefusal.STORAGE_FAILED,
                replica + " rejects writes until space is freed: the disk of node " + node + " is full",
                List.of(),
                largestTopics);
    }

    /** Returns the node that could take records in place of this leader, whose disk is full; empty when there is none. */
    Optional<Integer> successor(ReplicaState state) {
        SpaceRule rule = rule(state);
        if (!isFull(environment.nodeId()) || !(rule.canCommit() || rule.canGoOnAlone())) {
            return Optional.empty();
        }
        return state.stored().members().current().stream()
                .map(ReplicaId::node)
                .filter(node -> hasRoom(node) && state.syncedOn(node) >= state.highWatermark())
                .max(Comparator.comparingLong(state::syncedOn));
    }

    /**
     * Whether a follower counts as behind although it has all records. A full one stays out of the ISR, and leaves it if it
     * holds up producers. May be called by any thread.
     */
    @Override
    public boolean countsAsBehind(int node, boolean isVoter) {
        return (isHeldUp || !isVoter) && isFull(node);
    }

    /** Notes that other nodes' disks have become full, or have room again. */
    void peersChanged() {
        isHeldUp = false;
    }

    // Followers.

    /** Whether this follower leaves out a leader's message, because it has no room for the batches in it or before it. */
    boolean skips(ReplicaState state, Message.Records records, ByteBuffer batches) {
        if (mayFollow(state)) {
            return false;
        }
        boolean skips = records.from() > state.log().endOffset()
                || !areMarkers(batches)
                || (isBlocked() && batches.hasRemaining());
        hasSkipped |= skips;
        return skips;
    }

    /** Voters go on for longer than leaders, so that the batches which a leader has accepted are committed. */
    private boolean mayFollow(ReplicaState state) {
        SpaceStage stage = volume().stage();
        return !isBlocked()
                && !isCopyPaused(state)
                && (!stage.isFull()
                        || stage == SpaceStage.FULL && state.stored().members().isVoter(state.self()));
    }

    /**
     * Whether this learner takes no batches because of its old files, which stay until enough other replicas have the records.
     * In a pair, that is when this copy is complete. May be called by any thread.
     */
    boolean isCopyPaused(ReplicaState state) {
        VolumeSpace volume = volume();
        if (volume.stage() == SpaceStage.AMPLE || state.stored().members().isVoter(state.self())) {
            return false;
        }
        long oldBytes = environment.directories().setAside().list().stream()
                .filter(log -> log.partitionId().equals(replica.partitionId())
                        && log.path().startsWith(directory.path()))
                .mapToLong(SetAsideLog::sizeInBytes)
                .reduce(0, Math::max);
        return oldBytes > 0
                && volume.limits()
                        .pausesCopy(
                                volume.stage(),
                                volume.roomBytes(),
                                oldBytes,
                                replica.observer().sizeInBytes());
    }

    private static boolean areMarkers(ByteBuffer batches) {
        for (int at = 0; at <= batches.limit() - BatchHeader.SIZE; ) {
            BatchHeader header = BatchHeader.parse(batches, at);
            if (!header.isControl()
                    || header.sizeInBytes() < BatchHeader.SIZE
                    || header.sizeInBytes() > batches.limit()) {
                return false;
            }
            at += header.sizeInBytes();
        }
        return true;
    }

    /** Whether this follower waits for room. */
    boolean isWaiting() {
        return hasSkipped;
    }

    /** Ends the wait if there is room again, and returns whether it did. */
    boolean resumes(ReplicaState state) {
        boolean resumes = hasSkipped && mayFollow(state);
        hasSkipped &= !resumes;
        return resumes;
    }
}
