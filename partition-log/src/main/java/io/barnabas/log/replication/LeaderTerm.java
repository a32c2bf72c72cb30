package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.metrics.LatencyHistogram;
import io.barnabas.log.replication.rules.CommitWatch;
import io.barnabas.log.replication.rules.LeaderView;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of one leadership, from the replica's election until it is deposed: answers that wait for replicas, streams to
 * followers, trims, and a transfer of leadership. Belongs to the replica's {@link Lane}.
 */
final class LeaderTerm {

    private final int epoch;

    private final LatencyHistogram replication;
    private final PriorityQueue<Answer> answers = new PriorityQueue<>(Comparator.comparingLong(Answer::above));
    private final PriorityQueue<Answer> leaderOnly = new PriorityQueue<>(Comparator.comparingLong(Answer::above));
    private final Map<ReplicaId, FollowerStream> streams = new HashMap<>();
    private final List<WantedTrim> trims = new ArrayList<>();
    /** The generation of members whose change may end; -1 when there is none. */
    private volatile long changeCanEnd = -1;

    /** Guarded by this. */
    private final LeaderView view;

    private volatile boolean serving;
    /** Whether {@link #answers} has any; for other threads. */
    private volatile boolean isWaitedFor;

    private boolean watermarkUnsent;

    private @Nullable TransferLeadership transfer;

    /** A requested transfer of leadership. Until it is done or the time is up, no batches are accepted. */
    private record TransferLeadership(ReplicaId to, CompletableFuture<Void> done, CommitWatch progress) {}

    /** The answer to an append, due when the log is committed, or durable on the leader, up to an offset. */
    private record Answer(long above, CompletableFuture<AppendOutcome> outcome, AppendOutcome success, long sinceNs) {}

    private record WantedTrim(long startOffset, CompletableFuture<TrimOutcome> outcome) {}

    /**
     * @param endOffset the end of the leader's log at its election: all that earlier leaders committed is below
     * @param replication is given the time from each append to its commit
     */
    LeaderTerm(int epoch, long endOffset, LatencyHistogram replication) {
        this.replication = replication;
        this.epoch = epoch;
        this.view = new LeaderView(endOffset);
    }

    int epoch() {
        return epoch;
    }

    /** Whether the leader is known to have all that earlier leaders committed, so that it serves clients. */
    boolean isServing() {
        return serving;
    }

    void serve() {
        serving = true;
    }

    /** Answers an append once the log is committed up to an offset, or durable on the leader, as the {@code acks} ask. */
    void answer(PendingAppend append, long upTo, AppendOutcome success, ReplicaState state) {
        boolean onlyHere = append.acks() == Acks.LEADER;
        if ((onlyHere ? state.log().syncedOffset() : state.highWatermark()) >= upTo) {
            append.outcome().complete(success);
        } else {
            (onlyHere ? leaderOnly : answers).add(new Answer(upTo, append.outcome(), success, System.nanoTime()));
            isWaitedFor = !answers.isEmpty();
        }
    }

    void committed(long highWatermark) {
        watermarkUnsent = true;
        answer(answers, highWatermark);
    }

    /** Answers the appends that wait for the leader's own copy only, which is durable up to an offset. */
    void synced(long offset) {
        answer(leaderOnly, offset);
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private void answer(PriorityQueue<Answer> due, long upTo) {
        while (!due.isEmpty() && due.peek().above() <= upTo) {
            Answer next = due.remove();
            if (due == answers) {
                isWaitedFor = !answers.isEmpty();
                replication.recordSince(next.sinceNs());
            }
            next.outcome().complete(next.success());
        }
    }

    /** Whether an append waits for more replicas. May be called by any thread. */
    boolean isWaitedFor() {
        return isWaitedFor;
    }

    /** Refuses the appends that wait for more replicas; their batches stay in the log. */
    void refuseWaiting(AppendRefusal reason, String message) {
        isWaitedFor = false;
        while (!answers.isEmpty()) {
            answers.remove().outcome().complete(new AppendOutcome.Refused(reason, message));
        }
    }

    /** Also refuses those that wait only for the leader's disk. */
    void refuseAll(AppendRefusal reason, String message) {
        refuseWaiting(reason, message);
        while (!leaderOnly.isEmpty()) {
            leaderOnly.remove().outcome().complete(new AppendOutcome.Refused(reason, message));
        }
    }

    void trimAt(long startOffset, CompletableFuture<TrimOutcome> outcome) {
        trims.add(new WantedTrim(startOffset, outcome));
    }

    boolean awaitsTrims() {
        return !trims.isEmpty();
    }

    /** Completes the trims up to an offset: enough replicas' logs begin there or beyond. */
    void trimmed(long startOffset) {
        trims.removeIf(wanted -> {
            boolean done = wanted.startOffset() <= startOffset;
            if (done) {
                wanted.outcome().complete(new TrimOutcome.Trimmed(startOffset));
            }
            return done;
        });
    }

    /** Whether followers may not know the newest high watermark or log start offset. */
    boolean hasUnsentWatermark() {
        return watermarkUnsent;
    }

    /** Notes that followers are to be told the high watermark and the log start offset soon. */
    void watermarkChanged() {
        watermarkUnsent = true;
    }

    /** Notes that followers are being told. */
    void watermarkSent() {
        watermarkUnsent = false;
    }

    void stream(FollowerStream stream) {
        FollowerStream before = streams.put(stream.to(), stream);
        if (before != null) {
            before.end();
        }
    }

    void endStream(ReplicaId to) {
        Optional.ofNullable(streams.remove(to)).ifPresent(FollowerStream::end);
    }

    /** Ends the streams to replicas that were removed or replaced. */
    void retainStreams(Set<ReplicaId> members) {
        streams.values().stream()
                .filter(stream -> !members.contains(stream.to()))
                .forEach(FollowerStream::end);
        streams.keySet().retainAll(members);
    }

    /** Sends followers the records that the log has gained. */
    void replicate() {
        streams.values().forEach(FollowerStream::replicate);
    }

    /** Tells the streams that the log has gained a batch. */
    void appended(int bytes) {
        for (FollowerStream stream : streams.values()) {
            stream.appended(bytes);
        }
    }

    /** Tells the streams that a follower may have confirmed more of the log. */
    void noteProgress() {
        streams.values().forEach(FollowerStream::noteProgress);
    }

    /** Begins a transfer of leadership; {@code done} is completed when this replica does not lead any more. */
    void beginTransfer(ReplicaId to, CompletableFuture<Void> done) {
        transfer = new TransferLeadership(to, done, new CommitWatch());
    }

    /** The replica that is to lead next; empty when no transfer of leadership is under way. */
    Optional<ReplicaId> successor() {
        return Optional.ofNullable(transfer).map(TransferLeadership::to);
    }

    /** Records how much of the log the successor has, and returns whether that has not grown for too long. */
    boolean isTransferStalled(long successorOffset, long nowNs) {
        return transfer != null && transfer.progress().isStalled(epoch, successorOffset, Long.MAX_VALUE, nowNs);
    }

    void failTransfer(IOException reason) {
        if (transfer != null) {
            transfer.done().completeExceptionally(reason);
        }
    }

    /** Aborts a transfer of leadership that has not succeeded: this replica remains the leader. */
    void abortTransfer() {
        transfer = null;
    }

    void changeCanEnd(long generation) {
        changeCanEnd = generation;
    }

    /** The partition as this leader sees it. May be called by any thread. */
    synchronized LedPartition view(
            ReplicaState state, Map<ReplicaId, Long> synced, IntPredicate isAlive, ReplicaSpace space, long nowNs) {
        return view.of(state, synced, changeCanEnd, isAlive, space, nowNs);
    }

    /** Ends the leadership, as this replica stops or another one leads: refuses all that still waits. */
    void end(AppendRefusal reason, String message) {
        streams.values().forEach(FollowerStream::end);
        streams.clear();
        refuseAll(reason, message);
        trims.forEach(wanted -> wanted.outcome().complete(new TrimOutcome.Refused(reason, message)));
        trims.clear();
        if (transfer != null) {
            transfer.done().complete(null);
        }
    }
}
