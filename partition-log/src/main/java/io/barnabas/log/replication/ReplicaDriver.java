package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.replication.rules.Effect;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaInvariants;
import io.barnabas.log.replication.rules.ReplicaRules;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.log.replication.rules.StoredState;
import io.barnabas.tasks.Callbacks;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what {@link ReplicaRules} decide for one replica. Events and their effects are handled one after the other on
 * the replica's {@link Lane}: what must be durable before other replicas learn of it holds up all that follows, clients'
 * batches too.
 */
final class ReplicaDriver {

    /** The most producers (those seen last) sent to a follower whose log is reset: up to 2 MB, which fit a frame. */
    private static final int MAX_PRODUCERS = 10_000;

    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final Lane lane;
    private final Ticker ticker;
    private final ReplicaLog log;
    private final ElectionTimer electionTimer;
    private final ReplicaInbox inbox;
    private final LeaderRole leader;
    private final ReplicaSpace space;
    private final ReplicaStall stall;
    private final ReplicaRemovals removals;
    private final Deque<QueuedStep> steps = new ArrayDeque<>();
    /** Written on the lane only, read by other threads too. */
    private volatile ReplicaState state;

    private boolean isAwaitingDisk;
    /** While committed markers are truncated, it is unknown which transactions are open again, so no offset is stable. */
    private boolean isTruncatingCommitted;
    /** Whether the replica is among those that the {@link #ticker} ticks next. */
    private boolean isTickDue;
    /** The answer to clients' batches since the replica has stopped; null while it runs. */
    private AppendOutcome.@Nullable Refused stopped;

    /** @param due the effects of the replica's creation */
    ReplicaDriver(
            LocalReplica replica,
            ReplicaEnvironment environment,
            ReplicaLog log,
            ReplicaState state,
            List<Effect> due) {
        this.replica = replica;
        this.environment = environment;
        this.lane = replica.lane();
        this.ticker = environment.lanes().tickerOf(replica.partitionId());
        this.log = log;
        this.state = state;
        this.space = new ReplicaSpace(
                replica,
                environment,
                environment.directories().of(replica.partitionId()).orElseThrow());
        this.removals = new ReplicaRemovals(this, replica, environment.isAlive());
        this.stall = new ReplicaStall(this, replica, environment);
        this.electionTimer = new ElectionTimer(this, replica, environment, ticker.electionClock());
        this.inbox = new ReplicaInbox(this, replica, electionTimer.rule());
        this.leader = new LeaderRole(this, replica, environment, log);
        due.forEach(effect -> steps.add(new QueuedStep.Apply(effect, Payload.NOTHING)));
    }

    // Everything below is called on the replica's lane, unless it says otherwise.

    /** Applies the rules to an event, and executes its effects after the steps that are already queued. */
    void handle(Event event) {
        handle(event, Payload.NOTHING);
    }

    void handle(Event event, Payload payload) {
        assert lane.isCurrent() : replica + " is used outside of its lane";
        if (stopped != null) {
            payload.release();
            return;
        }
        long wantedStart = state.wantedStart();
        long withheld = state.withheldStart();
        List<Effect> effects = step(event);
        if (state.withheldStart() > withheld) {
            replica.remote().trimWithheld();
        }
        if (state.wantedStart() > wantedStart) {
            leader.ifElected(LeaderTerm::watermarkChanged);
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.Store
                    && steps.peekLast() instanceof QueuedStep.Apply last
                    && last.effect() instanceof Effect.Store) {
                // Nothing happens between the two, so the later state is enough.
                steps.removeLast();
            }
            steps.add(new QueuedStep.Apply(effect, payload));
        }
        runQueuedSteps();
    }

    /** Moves to the next state, and returns the effects. A broken invariant stops the replica before any of them is carried out. */
    private List<Effect> step(Event event) {
        ReplicaRules.Step decided = ReplicaRules.step(state, event);
        ReplicaInvariants.check(state, event, decided.state());
        state = decided.state();
        return decided.effects();
    }

    /** Executes the queued effects, and asks the other replicas for the leader. */
    void start() {
        runQueuedSteps();
        handle(new Event.DiscoverLeader());
    }

    private void runQueuedSteps() {
        while (!isAwaitingDisk && !steps.isEmpty()) {
            switch (steps.remove()) {
                case QueuedStep.Apply(Effect effect, Payload payload) -> apply(effect, payload);
                case QueuedStep.Append(PendingAppend append) -> leader.handleAppend(append);
                case QueuedStep.Run(Runnable task) -> task.run();
            }
        }
        publishState();
    }

    private void apply(Effect effect, Payload payload) {
        switch (effect) {
            case Effect.Store(StoredState stored) -> store(stored);
            case Effect.Truncate(long endOffset) -> truncateOrReset(endOffset, false, () -> log.truncateTo(endOffset));
            case Effect.Reset(long startOffset) ->
                truncateOrReset(startOffset, true, () -> log.resetTo(startOffset, payload.producers()));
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
            case Effect.Stream(ReplicaId to, long from) -> leader.stream(to, from);
            case Effect.Commit(long highWatermark) -> {
                publishHighWatermark(highWatermark);
                leader.ifElected(term -> term.committed(highWatermark));
                if (state.role() instanceof Leading && members().current().size() > 1) {
                    ticker.committed();
                }
            }
            case Effect.Elected(int epoch) -> {
                electionTimer.rule().elected(System.nanoTime());
                leader.elected(epoch);
            }
            case Effect.Ready ready -> {
                if (leader.serve()) {
                    publishState();
                    environment.elected().accept(replica);
                    inbox.logTakeOver(environment.failovers());
                }
            }
            case Effect.LeadershipLost deposed -> leader.end(AppendRefusal.NOT_LEADER, replica + " lost leadership");
            case Effect.ChangeCanEnd(long generation) -> leader.ifElected(term -> term.changeCanEnd(generation));
        }
    }

    private void store(StoredState stored) {
        leader.ifElected(term -> term.retainStreams(stored.members().all()));
        awaitDisk(environment
                .directories()
                .store(
                        replica.partitionId(),
                        StoredReplicaCodec.encode(state.self().incarnation(), stored)));
    }

    /** With {@code log.flush=async}, a leader can lack committed records after a loss of power. This may be their last copy. */
    private void truncateOrReset(long offset, boolean isReset, Supplier<CompletableFuture<Void>> removal) {
        steps.addFirst(new QueuedStep.Run(() -> {
            isTruncatingCommitted = replica.highWatermark() > offset;
            publishHighWatermark(Math.min(replica.highWatermark(), offset));
            awaitDisk(removal.get());
        }));
        if (replica.highWatermark() > Math.max(offset, log.startOffset())) {
            awaitDisk(CompletableFuture.runAsync(
                    () -> TruncatedRecords.keepCommitted(environment.directories(), replica, log, offset, isReset),
                    replica.blocking()));
        }
    }

    private void send(ReplicaId to, Message message) {
        if (message instanceof Message.BeginEpoch) {
            // The answer starts a new stream. Frames of the old one would look like a gap, and make the follower ask
            // again.
            leader.ifElected(term -> term.endStream(to));
        }
        ByteBuffer encoded = MessageCodec.encode(replica.partitionId(), state.self(), to, message);
        if (message instanceof Message.Records) {
            // The message refers to records that were sent before, and must not overtake them.
            submit();
            lane.outbox().stream(to.node(), encoded, List.of());
        } else if (message instanceof Message.BeginEpoch begin && begin.forNewLog()) {
            removals.reset(to, begin.startOffset());
            // The message may be long, and others must not wait behind it.
            lane.outbox().stream(
                    to.node(),
                    encoded,
                    List.of(log.snapshotAt(begin.startOffset(), MAX_PRODUCERS).encode()));
        } else {
            lane.outbox().send(to.node(), encoded);
        }
    }

    /** Suspends the queued steps until a write is durable. */
    void awaitDisk(CompletableFuture<Void> durable) {
        isAwaitingDisk = true;
        Callbacks.whenComplete(
                durable,
                (done, error) -> replica.execute(() -> {
                    if (error != null) {
                        replica.failures().failToWrite("cannot write: " + error.getMessage(), error);
                    } else {
                        isAwaitingDisk = false;
                        if (isTruncatingCommitted) {
                            isTruncatingCommitted = false;
                            publishHighWatermark(replica.highWatermark());
                        }
                        runQueuedSteps();
                    }
                }));
    }

    /**
     * Publishes the high watermark and the last stable offset. Other replicas may have a transaction marker on their disks
     * before this one has; only then does this one know what was aborted.
     */
    private void publishHighWatermark(long highWatermark) {
        long written = Math.min(highWatermark, log.segments().logEndOffset());
        replica.publishHighWatermark(
                highWatermark, isTruncatingCommitted ? 0 : log.producers().stableOffset(written));
    }

    /** Publishes the last stable offset for the markers that are in the segments now. */
    void updateStableOffset() {
        publishHighWatermark(replica.highWatermark());
    }

    // Messages.

    /** Tells the followers how far they may remove tombstones and markers, if this replica leads. */
    void sendRemovalLimit() {
        removals.limitToSend().ifPresent(this::sendToOthers);
    }

    private void sendToOthers(Message message) {
        members().all().stream()
                .filter(member -> !member.equals(state.self()))
                .forEach(member -> send(member, message));
    }

    // The log.

    /** Notes that the log is durable between two offsets, after a number of truncations. */
    void flushed(long startOffset, long endOffset, int truncations) {
        electionTimer.rule().diskMoves();
        updateStableOffset();
        long start = state.log().startOffset();
        handle(new Event.Flushed(startOffset, endOffset, truncations));
        leader.ifElected(term -> {
            term.synced(state.log().syncedOffset());
            if (state.log().startOffset() > start) {
                term.watermarkChanged();
            }
        });
        leader.completePending();
    }

    /** Tells the rules how far this replica may trim its log now. */
    void updateTrimLimit() {
        long limit = replica.trimLimit();
        if (limit != state.trimLimit().offset()) {
            handle(new Event.TrimLimitChanged(limit));
        }
    }

    // Clients.

    /** Appends a client's batch or a transaction marker to the leader's log, after the queued steps. */
    void enqueueAppend(PendingAppend append) {
        if (stopped != null) {
            append.reject(stopped);
        } else {
            enqueue(new QueuedStep.Append(append));
        }
    }

    private void enqueue(QueuedStep next) {
        steps.add(next);
        runQueuedSteps();
    }

    /** Refuses the appends that are queued or wait for their answer, without waiting for the disk. */
    void refuseWaiting(AppendOutcome.Refused answer) {
        List<QueuedStep> appends =
                steps.stream().filter(QueuedStep.Append.class::isInstance).toList();
        steps.removeIf(QueuedStep.Append.class::isInstance);
        appends.forEach(append -> append.drop(answer));
        leader.ifElected(term -> term.refuseAll(answer.reason(), answer.message()));
    }

    /** Runs a task after all queued steps. May be called by any thread. */
    void runInOrder(Runnable task) {
        replica.execute(() -> enqueue(new QueuedStep.Run(task)));
    }

    /** Runs a task after all queued steps, unless the replica stops before. */
    void runInOrderUnlessStopped(Runnable task) {
        if (stopped == null) {
            enqueue(new QueuedStep.Run(task));
        }
    }

    /** Appends a batch to the leader's log. */
    void appendAsLeader(LogBatch batch) {
        write(batch);
        step(new Event.Appended(log.endOffset()));
    }

    /** Appends a batch to the log. The batches of a round share one frame to each follower, and one sync. */
    private void write(LogBatch batch) {
        space.volume().take(batch.header().sizeInBytes());
        if (log.append(batch)) {
            lane.atEndOfRound(() -> replica.guard(this::submit));
        }
    }

    private void submit() {
        // Followers come first: once a batch is written it has to be read from the file.
        leader.replicate();
        if (log.hasStaged()) {
            lane.wakeAtEndOfRound(log.submit());
        }
    }

    ReplicaInbox inbox() {
        return inbox;
    }

    ReplicaStall stall() {
        return stall;
    }

    Ticker ticker() {
        return ticker;
    }

    LeaderRole leader() {
        return leader;
    }

    /** May be called by any thread. */
    ReplicaSpace space() {
        return space;
    }

    /** May be called by any thread. */
    ReplicaRemovals removals() {
        return removals;
    }

    /** Handles the news that disks of other nodes are full, or have room again. */
    void fullPeersChanged() {
        space.peersChanged();
        leader.ifElected(LeaderTerm::replicate);
        publishState();
    }

    Members members() {
        return state.stored().members();
    }

    /**
     * Handles a tick of the {@link Ticker}, and asks for the next one if something is still outstanding.
     *
     * @param mayAsk whether a replica without a leader may send messages now
     */
    void ticked(long nowNs, boolean mayAsk) {
        if (mayAsk || state.isSettled()) {
            replica.guard(() -> tick(nowNs));
        }
        isTickDue = stopped == null && (!state.isSettled() || leader.isBusy() || space.isWaiting());
        if (isTickDue) {
            ticker.add(this);
        }
    }

    /** Does what is due because time passes: elections, stepping down, and telling followers the high watermark. */
    private void tick(long nowNs) {
        if (stopped == null) {
            electionTimer.tick(nowNs, ticker.electionTimeoutNs());
            leader.tick(nowNs);
            if (space.resumes(state)) {
                // As after a broken connection, the follower asks for the records from the end of its log.
                state.leader().ifPresent(followed -> handle(new Event.Connected(followed)));
            }
        }
    }

    /** Asks for a tick. The time since the last one does not count against the leader: nothing was outstanding. */
    void requestTick() {
        if (!isTickDue) {
            isTickDue = true;
            ticker.add(this);
            long nowNs = System.nanoTime();
            electionTimer.rule().wasIdle(nowNs);
            leader.wasIdle(nowNs);
        }
    }

    /** Steps down after a pause of the process that was so long that the others may have elected another leader. */
    void wokeFromPause() {
        if (state.role() instanceof Leading && !isOnlyReplica()) {
            handle(new Event.StepDown());
        }
    }

    /**
     * Whether the partition has no other replica, so that this one still leads after a pause. A change of members that began
     * meanwhile needs this replica's vote for every election, and ends only when this replica proposes that. A learner counts
     * as another replica, since an operator may have recovered the partition from it. May be called by any thread.
     */
    boolean isOnlyReplica() {
        return members().all().equals(Set.of(state.self()));
    }

    /**
     * Steps down, and tells the other replicas so before all else: messages that the rules send may wait behind a write to
     * the same disk.
     */
    void resignAtOnce() {
        sendToOthers(
                new Message.SteppedDown(state.stored().currentEpoch(), members().generation()));
        handle(new Event.StepDown());
    }

    /** Handles the loss of another node, which has fallen silent or whose process has ended. */
    void nodeLost(FailoverLog.Loss of, long nowNs) {
        inbox.loseLeader(of);
        leader.lostNode();
        if (state.role() instanceof Leading) {
            requestTick();
        }
        tick(nowNs);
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
        down.effects().stream().filter(Effect.Send.class::isInstance).forEach(effect -> apply(effect, Payload.NOTHING));
        leader.end(reason, message);
        steps.forEach(step -> step.drop(answer));
        steps.clear();
        leader.stop(answer);
        publishState();
    }

    /** Publishes the replica's leadership and progress to other threads. */
    void publishState() {
        int epoch = state.stored().currentEpoch();
        boolean settled = state.isSettled();
        if (settled) {
            electionTimer.rule().reset();
            if (!(state.role() instanceof Leading)) {
                inbox.forgetLastLeader();
            }
        }
        if (stopped == null && (!settled || state.role() instanceof Leading || space.isWaiting())) {
            requestTick();
        }
        boolean leads = leader.leads();
        replica.publishState(
                state.role() instanceof Leading
                        ? new Leadership(environment.nodeId(), epoch, leads)
                        : new Leadership(state.leader().map(ReplicaId::node).orElse(-1), epoch, false),
                leads || (settled && inbox.hasReachedLeader()));
    }
}
