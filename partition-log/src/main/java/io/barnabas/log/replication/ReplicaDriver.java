package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.CommitStatus;
import io.barnabas.log.LedPartition;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.ReplicaStatus;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.replication.rules.CommitWatch;
import io.barnabas.log.replication.rules.Effect;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaRules;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.replication.rules.ReplicaState.Following;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.log.replication.rules.StoredState;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.SequenceCheck;
import io.barnabas.log.rules.TransactionPermit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what {@link ReplicaRules} decide for one replica. Events and their effects are handled one after the other on
 * the replica's {@link TaskLine}: what must be durable before other replicas learn of it holds up all that follows, clients'
 * batches too.
 */
final class ReplicaDriver {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaDriver.class);

    private static final long UNKNOWN = Long.MAX_VALUE;

    /**
     * The most producers that a follower is told of when its log begins anew, those seen last: two megabytes at most, which
     * a frame can hold.
     */
    private static final int MOST_TOLD = 10_000;

    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final TaskLine line;
    private final ReplicaLog log;
    private final ElectionTimer watch;
    private final CommitWatch commits = new CommitWatch();
    private final Deque<QueuedStep> steps = new ArrayDeque<>();
    private final TransactionGate gate = new TransactionGate(this::append, this::inTurn);
    /** Written on the task line only, read by other threads too. */
    private volatile ReplicaState state;

    private volatile @Nullable LeaderTerm lead;
    private boolean storing;
    /** The answer to clients' batches since the replica has stopped; null while it runs. */
    private AppendOutcome.@Nullable Refused stopped;

    /** The high watermark that the leader has told this follower. */
    private volatile long leaderWatermark = UNKNOWN;

    /** The epoch in which this replica leads and commits nothing although records wait; -1 while it commits. */
    private volatile int stalledEpoch = -1;

    /** @param due the effects of the replica's creation */
    ReplicaDriver(
            LocalReplica replica,
            ReplicaEnvironment environment,
            ReplicaLog log,
            ReplicaState state,
            List<Effect> due) {
        this.replica = replica;
        this.environment = environment;
        this.line = replica.line();
        this.log = log;
        this.state = state;
        this.watch = new ElectionTimer(this, replica, environment);
        due.forEach(effect -> steps.add(new QueuedStep.Take(effect, Payload.NOTHING)));
    }

    // Everything below is called on the replica's task line, unless it says otherwise.

    /** Decides about an event, and carries out its effects as soon as their turn comes. */
    void happen(Event event) {
        happen(event, Payload.NOTHING);
    }

    private void happen(Event event, Payload payload) {
        if (stopped != null) {
            payload.release();
            return;
        }
        long wantedStart = state.wantedStart();
        ReplicaRules.Step decided = ReplicaRules.step(state, event);
        state = decided.state();
        if (lead != null && state.wantedStart() > wantedStart) {
            lead.watermarkChanged();
        }
        for (Effect effect : decided.effects()) {
            if (effect instanceof Effect.Store
                    && steps.peekLast() instanceof QueuedStep.Take last
                    && last.effect() instanceof Effect.Store) {
                // Nothing happens between the two, so the later state is enough.
                steps.removeLast();
            }
            steps.add(new QueuedStep.Take(effect, payload));
        }
        goOn();
    }

    /** Carries out the effects that are due, and asks the other replicas for the leader. */
    void begin() {
        goOn();
        happen(new Event.LeaderSought());
    }

    private void goOn() {
        while (!storing && !steps.isEmpty()) {
            switch (steps.remove()) {
                case QueuedStep.Take(Effect effect, Payload payload) -> take(effect, payload);
                case QueuedStep.Append(PendingAppend append) -> gate.arrive(append);
                case QueuedStep.Run(Runnable task) -> task.run();
            }
        }
        show();
    }

    private void take(Effect effect, Payload payload) {
        switch (effect) {
            case Effect.Store(StoredState stored) ->
                awaitDisk(environment
                        .directories()
                        .store(
                                replica.partitionId(),
                                StoredReplicaCodec.encode(state.self().incarnation(), stored)));
            case Effect.Cut(long endOffset) -> {
                replica.cut(endOffset);
                awaitDisk(log.cut(endOffset));
            }
            case Effect.Reset(long startOffset) -> {
                replica.cut(startOffset);
                awaitDisk(log.resetTo(startOffset, payload.producers()));
            }
            case Effect.Append(long from, long to) -> {
                for (LogBatch batch : payload.records()) {
                    // The first batch of a log may begin before the log does.
                    if (batch.header().nextOffset() > from && batch.header().baseOffset() < to) {
                        write(batch);
                    }
                }
            }
            case Effect.Trim(long startOffset) -> log.trim(startOffset);
            case Effect.Send(ReplicaId to, Message message) -> send(to, message);
            case Effect.Stream(ReplicaId to, long from) -> {
                if (lead != null) {
                    FollowerStream stream = new FollowerStream(replica, this, environment, lead.epoch(), to, from);
                    lead.stream(stream);
                    lead.watermarkChanged();
                    stream.goOn();
                }
            }
            case Effect.Commit(long highWatermark) -> committed(highWatermark);
            case Effect.Elected(int epoch) -> {
                LOG.debug("{}: leads epoch {} from offset {}", replica, epoch, log.endOffset());
                lead = new LeaderTerm(epoch, log.endOffset());
            }
            case Effect.Ready(int epoch) -> {
                if (lead != null && !lead.isServing()) {
                    lead.serve();
                    show();
                    environment.elected().accept(replica);
                }
            }
            case Effect.LeadershipLost deposed -> endLead("lost the lead");
            case Effect.ChangeCanEnd(long generation) -> {
                if (lead != null) {
                    lead.changeCanEnd(generation);
                }
            }
        }
    }

    private void send(ReplicaId to, Message message) {
        ByteBuffer encoded = MessageCodec.encode(replica.partitionId(), state.self(), to, message);
        if (message instanceof Message.Records) {
            // The message speaks of records that were sent before, and must not overtake them.
            submit();
            environment.network().stream(to.node(), List.of(encoded));
        } else if (message instanceof Message.BeginEpoch lead && lead.forNewLog()) {
            // The message may be long, and others must not wait behind it.
            environment.network().stream(
                    to.node(),
                    List.of(
                            encoded,
                            log.beginningAt(lead.startOffset(), MOST_TOLD).encode()));
        } else {
            environment.network().tell(to.node(), encoded);
        }
    }

    /** Holds up all later steps until the disk has written. */
    private void awaitDisk(CompletableFuture<Void> durable) {
        storing = true;
        durable.whenComplete((done, error) -> line.execute(() -> {
            storing = false;
            if (error != null) {
                replica.fail("cannot write: " + error.getMessage(), error);
            } else {
                goOn();
            }
        }));
    }

    private void committed(long highWatermark) {
        showCommitted(highWatermark);
        if (lead != null) {
            lead.committed(highWatermark);
        }
    }

    /**
     * Publishes the high watermark and the last stable offset. Other replicas may have a transaction marker on their disks
     * before this one has; only then does this one know what was aborted.
     */
    private void showCommitted(long highWatermark) {
        long written = Math.min(highWatermark, log.segments().logEndOffset());
        replica.committed(highWatermark, log.producers().stableOffset(written));
    }

    private void endLead(String reason) {
        if (lead != null) {
            lead.end(AppendRefusal.NOT_LEADER, replica + " " + reason);
            lead = null;
        }
    }

    // Messages.

    /**
     * Handles a message from another replica.
     *
     * @param rest the records or producers that follow the message
     * @param release as {@link ReplicaNetwork.Receiver#received}
     */
    void hear(ReplicaId from, Message message, ByteBuffer rest, Runnable release) {
        if (message instanceof Message.TimeoutNow && replica.preference().isEmpty()) {
            // Without its topic's settings a leader would take the local log for the whole one.
            release.run();
        } else if (!rest.hasRemaining()) {
            release.run();
            happen(new Event.Heard(from, message));
        } else {
            hearMore(from, message, rest, release);
        }
        if (message instanceof Message.BeginEpoch) {
            leaderWatermark = UNKNOWN;
        }
        if (message instanceof Message.Records told && state.role() instanceof Following follower) {
            leaderWatermark = follower.history().isPresent() ? told.highWatermark() : UNKNOWN;
            show();
        }
        if (message instanceof Message.VoteRequest ask) {
            watch.asked(ask);
        }
        if (lead != null && message instanceof Message.Synced) {
            followed(lead);
        }
    }

    private void hearMore(ReplicaId from, Message message, ByteBuffer rest, Runnable release) {
        long before = state.log().endOffset();
        Payload payload;
        try {
            payload = message instanceof Message.Records
                    ? Payload.ofRecords(rest, before, state.log().startOffset() == before, release)
                    : Payload.ofProducers(rest);
        } catch (IOException e) {
            release.run();
            LOG.warn("{}: node {} sent data that cannot be used: {}", replica, from.node(), e.getMessage());
            // Unless the leader announces itself again, another one is elected.
            happen(new Event.Disconnected(from));
            return;
        }
        happen(new Event.Heard(from, message), payload);
        if (state.log().endOffset() == before) {
            // No batch was taken.
            release.run();
        }
    }

    /** Completes trims and a transfer of leadership that have waited for replicas to progress. */
    private void followed(LeaderTerm term) {
        if (term.awaitsTrims()) {
            term.trimmed(state.log().startOffset());
        }
        tryHandOver(term);
    }

    // The log.

    /** Notes that the log is durable between two offsets, after a number of truncations. */
    void flushed(long startOffset, long endOffset, int truncations) {
        watch.diskMoves();
        showCommitted(replica.highWatermark());
        long start = state.log().startOffset();
        happen(new Event.Flushed(startOffset, endOffset, truncations));
        if (lead != null) {
            lead.synced(state.log().syncedOffset());
            if (state.log().startOffset() > start) {
                lead.watermarkChanged();
            }
            followed(lead);
        }
    }

    // Clients.

    /** Appends a client's batch or a transaction marker to the leader's log, when its turn comes. */
    void lead(PendingAppend append) {
        if (stopped != null) {
            append.turnAway(stopped);
        } else {
            add(new QueuedStep.Append(append));
        }
    }

    private void add(QueuedStep next) {
        steps.add(next);
        goOn();
    }

    /** Runs a task after all steps that are due. May be called by any thread. */
    private void inTurn(Runnable task) {
        line.execute(() -> add(new QueuedStep.Run(task)));
    }

    private void append(PendingAppend append, Optional<TransactionPermit> permit) {
        LeaderTerm term = servingTerm();
        if (term == null || term.successor().isPresent()) {
            append.turnAway(new AppendOutcome.Refused(AppendRefusal.NOT_LEADER, replica + " does not lead"));
            return;
        }
        if (append.acks() == PartitionReplica.Acks.MAJORITY && reachable() < state.minInsyncReplicas()) {
            append.turnAway(new AppendOutcome.Refused(AppendRefusal.NOT_ENOUGH_REPLICAS, tooFew()));
            return;
        }
        switch (append.check(log.producers(), permit, term.epoch(), log.endOffset())) {
            case SequenceCheck.Next next -> store(append, term);
            case SequenceCheck.Duplicate twin -> {
                append.release().run();
                // The first batch may still be lost while it has too few copies, so the duplicate waits for them too.
                term.answer(
                        append,
                        twin.lastOffset() + 1,
                        new AppendOutcome.Duplicate(twin.baseOffset(), logStartOffset()),
                        state);
            }
            case SequenceCheck.NotInTransaction unknown ->
                gate.hold(append, new TransactionPermit(term.epoch(), log.endOffset()));
            case SequenceCheck.Wrong wrong -> append.turnAway(Refusals.of(wrong));
        }
    }

    private void store(PendingAppend append, LeaderTerm term) {
        BatchHeader header = append.batch().header().placedAt(log.endOffset(), term.epoch());
        write(new LogBatch(header, append.batch().bytes(), append.release()));
        state = ReplicaRules.step(state, new Event.Appended(log.endOffset())).state();
        term.answer(
                append,
                header.nextOffset(),
                new AppendOutcome.Appended(
                        header.baseOffset(), logStartOffset(), append.batch().logAppendTimeMs()),
                state);
    }

    private long logStartOffset() {
        return replica.remote().startOffset(state.log().startOffset());
    }

    /** Appends a batch to the log. Batches that were read together share one frame to each follower, and one sync. */
    private void write(LogBatch batch) {
        if (log.append(batch)) {
            environment.network().afterReads(() -> line.execute(this::submit));
        }
    }

    private void submit() {
        // Followers come first: once a batch is written it has to be read from the file.
        Optional.ofNullable(servingTerm()).ifPresent(LeaderTerm::grown);
        log.submit().wake();
    }

    private String tooFew() {
        return replica + " has " + reachable() + " reachable replicas in sync, min.insync.replicas asks for "
                + state.minInsyncReplicas();
    }

    /** Whether this replica leads and serves clients, by the rules and by the effects carried out so far. */
    boolean leads() {
        return servingTerm() != null;
    }

    /** The term in which this replica leads and serves clients; null when it does not. */
    private @Nullable LeaderTerm servingTerm() {
        boolean serves = lead != null
                && lead.isServing()
                && state.role() instanceof Leading
                && state.stored().currentEpoch() == lead.epoch();
        return serves ? lead : null;
    }

    /** The number of current members whose nodes are alive. */
    private int reachable() {
        return (int) members().current().stream()
                .filter(member -> environment.isAlive().test(member.node()))
                .count();
    }

    Members members() {
        return state.stored().members();
    }

    void trimTo(long wanted, CompletableFuture<TrimOutcome> outcome) {
        LeaderTerm term = servingTerm();
        if (term == null) {
            outcome.complete(new TrimOutcome.Refused(AppendRefusal.NOT_LEADER, replica + " does not lead"));
            return;
        }
        long committed = state.highWatermark();
        long start = wanted == PartitionReplica.HIGH_WATERMARK ? committed : wanted;
        if (start < 0 || start > committed) {
            outcome.complete(new TrimOutcome.OutOfRange(committed));
            return;
        }
        term.trimAt(Math.max(start, state.log().startOffset()), outcome);
        happen(new Event.Trim(start));
        followed(term);
    }

    // Leadership.

    /** Transfers leadership to the replica on another node; completes when this replica does not lead any more. */
    void handOver(int node, CompletableFuture<Void> done) {
        Optional<ReplicaId> to = members().current().stream()
                .filter(member -> member.node() == node)
                .findFirst();
        LeaderTerm term = servingTerm();
        if (term == null || to.isEmpty() || term.successor().isPresent()) {
            done.completeExceptionally(new IOException(replica + " cannot transfer its leadership to node " + node
                    + (term != null
                            ? ": that one is not in sync, or a transfer is under way"
                            : ": it is not the leader")));
            return;
        }
        term.handOver(to.get(), done);
        done.whenComplete((given, error) -> line.execute(term::keep));
        tryHandOver(term);
    }

    private void tryHandOver(LeaderTerm term) {
        term.successor().ifPresent(to -> happen(new Event.TransferLeadership(to)));
    }

    /**
     * Transfers leadership to the live member that has most of the log; completes when that is done, or at once when there
     * is none.
     */
    void resign(CompletableFuture<Void> done) {
        Optional<ReplicaId> next = state.mostComplete(environment.isAlive());
        if (next.isEmpty() || !leads()) {
            done.complete(null);
        } else {
            handOver(next.get().node(), done);
        }
    }

    /** The partition as this leader sees it; empty when this replica does not lead. May be called by any thread. */
    Optional<LedPartition> led(long nowNs) {
        LeaderTerm term = lead;
        ReplicaState now = state;
        return term != null
                        && term.isServing()
                        && term.epoch() == now.stored().currentEpoch()
                        && now.role() instanceof Leading leading
                ? Optional.of(term.view(now, leading.synced(), environment.isAlive(), nowNs))
                : Optional.empty();
    }

    /** Returns the ability to commit; empty when this replica does not lead. May be called by any thread. */
    Optional<CommitStatus> commitStatus() {
        ReplicaState now = state;
        if (!(now.role() instanceof Leading leading)) {
            return Optional.empty();
        }
        Set<ReplicaId> voters = now.stored().members().current();
        Set<Integer> reached = voters.stream()
                .filter(voter -> voter.equals(now.self()) || leading.synced().containsKey(voter))
                .map(ReplicaId::node)
                .filter(environment.isAlive()::test)
                .collect(Collectors.toSet());
        int epoch = now.stored().currentEpoch();
        int required = Math.max(voters.size() / 2 + 1, now.minInsyncReplicas());
        return Optional.of(new CommitStatus(epoch, reached, required, stalledEpoch == epoch));
    }

    /** How far this learner has caught up with the leader. */
    ReplicaStatus.CatchUpProgress progress() {
        long end = log.endOffset();
        long target = leaderWatermark == UNKNOWN ? end : Math.max(end, leaderWatermark);
        return new ReplicaStatus.CatchUpProgress(
                log.startOffset(), end, target, log.segments().sizeInBytes());
    }

    /** Does what is due because time passes: elections, stepping down, and telling followers the high watermark. */
    void tick(long nowNs, long electionTimeoutNs) {
        if (stopped != null) {
            return;
        }
        watch.tick(nowNs, electionTimeoutNs);
        if (lead != null) {
            int epoch = lead.epoch();
            stalledEpoch = commits.isStalled(epoch, state.highWatermark(), log.endOffset(), nowNs) ? epoch : -1;
        }
        if (lead != null && lead.hasUnsentWatermark() && state.role() instanceof Leading) {
            lead.watermarkSent();
            happen(new Event.Remind());
        }
    }

    /** Steps down after a pause of the process that was so long that the others may have elected another leader. */
    void wokeFromPause() {
        if (state.role() instanceof Leading) {
            happen(new Event.StepDown());
        }
    }

    /**
     * Steps down, and tells the other replicas so before all else: messages that the rules send may wait behind a write to
     * the same disk.
     */
    void resignAtOnce() {
        Message resigned =
                new Message.SteppedDown(state.stored().currentEpoch(), members().generation());
        members().all().stream()
                .filter(member -> !member.equals(state.self()))
                .forEach(member -> send(member, resigned));
        happen(new Event.StepDown());
    }

    /** Handles the loss of another node, which has fallen silent or whose process has ended. */
    void lost(int node, long nowNs, long electionTimeoutNs) {
        if (state.role() instanceof Following follower
                && follower.leader().filter(leader -> leader.node() == node).isPresent()) {
            happen(new Event.LeaderLost());
        }
        if (lead != null && lead.isWaitedFor() && reachable() < state.minInsyncReplicas()) {
            lead.refuseWaiting(AppendRefusal.NOT_ENOUGH_REPLICAS_AFTER_APPEND, tooFew());
        }
        tick(nowNs, electionTimeoutNs);
    }

    void connected(int node) {
        members().all().stream()
                .filter(member -> member.node() == node)
                .forEach(member -> happen(new Event.Connected(member)));
    }

    void disconnected(int node) {
        members().all().stream()
                .filter(member -> member.node() == node)
                .forEach(member -> happen(new Event.Disconnected(member)));
    }

    void ready(int node) {
        if (lead != null) {
            lead.ready(node);
        }
    }

    /**
     * Why appends are not answered though the leader has the records; empty when none waits for more replicas than a
     * majority.
     */
    Optional<String> insyncDelay() {
        boolean aboveMajority = state.minInsyncReplicas() > members().current().size() / 2 + 1;
        return lead != null && lead.isWaitedFor() && aboveMajority
                ? Optional.of("not all of the " + state.minInsyncReplicas()
                        + " replicas that min.insync.replicas asks for have it")
                : Optional.empty();
    }

    ReplicaState state() {
        return state;
    }

    ReplicaLog log() {
        return log;
    }

    /** Steps down and takes part in nothing any more. Steps that still wait are dropped, and clients' batches refused. */
    void stop(AppendRefusal reason, String message) {
        if (stopped != null) {
            return;
        }
        AppendOutcome.Refused answer = new AppendOutcome.Refused(reason, message);
        stopped = answer;
        ReplicaRules.Step down = ReplicaRules.step(state, new Event.StepDown());
        state = down.state();
        // The other replicas are told even when the disk holds up all else.
        down.effects().stream().filter(Effect.Send.class::isInstance).forEach(effect -> take(effect, Payload.NOTHING));
        if (lead != null) {
            lead.end(reason, message);
            lead = null;
        }
        steps.forEach(step -> step.drop(answer));
        steps.clear();
        gate.close(answer);
        show();
    }

    /** Publishes the replica's leadership and progress to other threads. */
    private void show() {
        int epoch = state.stored().currentEpoch();
        boolean settled = state.isSettled();
        if (settled) {
            watch.rest();
        }
        replica.show(
                state.role() instanceof Leading
                        ? new Leadership(environment.nodeId(), epoch, leads())
                        : new Leadership(state.leader().map(ReplicaId::node).orElse(-1), epoch, false),
                // Not the synced offset: under load that of the slowest disk is always behind the watermark.
                leads() || settled && state.log().endOffset() >= leaderWatermark,
                !settled || lead != null && lead.hasUnsentWatermark());
    }
}
