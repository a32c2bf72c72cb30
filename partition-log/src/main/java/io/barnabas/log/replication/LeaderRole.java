package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.CommitStatus;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.replication.rules.CommitWatch;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.log.replication.rules.StallRule;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.SequenceCheck;
import io.barnabas.log.rules.TransactionPermit;
import io.barnabas.tasks.Callbacks;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of a replica as the leader: it appends clients' batches, streams them to followers, trims, and transfers the
 * leadership. While the replica does not lead, it refuses these. Called on the replica's {@link Lane}, unless a method says
 * otherwise.
 */
final class LeaderRole {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderRole.class);

    private static final long TRANSFER_TIMEOUT_MS = 3_000;

    private final ReplicaDriver driver;
    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final ReplicaLog log;
    private final CommitWatch commits = new CommitWatch();

    private final TransactionGate gate;
    private final ProducerGate evictions;
    /** The current leadership; null while there is none. */
    private volatile @Nullable LeaderTerm currentTerm;
    /** The epoch in which this replica leads and commits nothing although records wait; -1 while it commits. */
    private volatile int stalledEpoch = -1;

    LeaderRole(ReplicaDriver driver, LocalReplica replica, ReplicaEnvironment environment, ReplicaLog log) {
        this.driver = driver;
        this.replica = replica;
        this.environment = environment;
        this.log = log;
        this.gate = new TransactionGate(this::append, driver::runInOrder);
        this.evictions = new ProducerGate(driver, log, gate::arrive);
    }

    /** Passes the current leadership to an action; does nothing while there is none. */
    void ifElected(Consumer<LeaderTerm> action) {
        LeaderTerm term = currentTerm;
        if (term != null) {
            action.accept(term);
        }
    }

    void elected(int epoch) {
        LOG.debug("{}: became leader in epoch {} at offset {}", replica, epoch, log.endOffset());
        driver.removals().elected();
        currentTerm = new LeaderTerm(epoch, log.endOffset(), environment.metrics().replication);
    }

    /** Begins to serve clients; returns false when there is no leadership, or it serves already. */
    boolean serve() {
        LeaderTerm term = currentTerm;
        if (term == null || term.isServing()) {
            return false;
        }
        term.serve();
        return true;
    }

    /** Begins to send the log to a follower. */
    void stream(ReplicaId to, long from) {
        ifElected(term -> {
            driver.removals().follows(to, from);
            FollowerStream stream = new FollowerStream(replica, driver, environment, term.epoch(), to, from);
            term.stream(stream);
            term.watermarkChanged();
            stream.replicate();
        });
    }

    /** Sends the followers what the log has gained. */
    void replicate() {
        LeaderTerm term = servingTerm();
        if (term != null) {
            term.replicate();
        }
    }

    /** Ends the leadership, and refuses all that waits for it. */
    void end(AppendRefusal reason, String message) {
        ifElected(term -> term.end(reason, message));
        currentTerm = null;
    }

    /** Refuses all that waits, for good. */
    void stop(AppendOutcome.Refused answer) {
        end(answer.reason(), answer.message());
        gate.close(answer);
        evictions.close(answer);
    }

    /** Appends a client's batch or a transaction marker from the driver's queue. */
    void handleAppend(PendingAppend append) {
        gate.arrive(append, Optional.empty());
    }

    /** Tells the followers a high watermark that they do not know yet, and notices when commits stall. */
    void tick(long nowNs) {
        LeaderTerm term = currentTerm;
        if (term == null) {
            return;
        }
        ReplicaState state = driver.state();
        int epoch = term.epoch();
        stalledEpoch = commits.isStalled(epoch, state.highWatermark(), log.endOffset(), nowNs) ? epoch : -1;
        term.successor().ifPresent(to -> {
            if (!environment.isAlive().test(to.node()) || term.isTransferStalled(state.syncedOn(to.node()), nowNs)) {
                term.failTransfer(new IOException("node " + to.node() + " does not catch up with " + replica));
            }
        });
        if (term.hasUnsentWatermark() && state.role() instanceof Leading) {
            term.watermarkSent();
            driver.handle(new Event.SendWatermark());
        }
    }

    private boolean awaitsFollowers(LeaderTerm term) {
        return !term.isServing() && StallRule.awaitsFollowers(driver.state(), hasFailedRoute());
    }

    private boolean hasFailedRoute() {
        return StallRule.hasFailedRoute(
                driver.members(), environment.network().get().severed());
    }

    /** Notes that nothing was outstanding until now, while no ticks came. */
    void wasIdle(long nowNs) {
        commits.isStalled(-1, 0, 0, nowNs);
    }

    /** Whether something is outstanding for which the leader needs {@link #tick}s. */
    boolean isBusy() {
        LeaderTerm term = currentTerm;
        ReplicaState state = driver.state();
        long end = state.log().endOffset();
        return term != null
                && (term.hasUnsentWatermark()
                        || term.successor().isPresent()
                        || awaitsFollowers(term)
                        || state.highWatermark() < end
                        || state.log().syncedOffset() < end);
    }

    /** Refuses the appends that wait for more replicas than can be reached. */
    void lostNode() {
        ifElected(term -> {
            if (term.isWaitedFor() && reachable() < driver.state().minInsyncReplicas()) {
                term.refuseWaiting(AppendRefusal.NOT_ENOUGH_REPLICAS_AFTER_APPEND, notEnoughReplicasMessage());
            }
        });
    }

    private void append(PendingAppend append, Optional<TransactionPermit> permit) {
        LeaderTerm term = servingTerm();
        if (term == null || term.successor().isPresent()) {
            append.reject(new AppendOutcome.Refused(AppendRefusal.NOT_LEADER, replica + " is not the leader"));
            return;
        }
        if (append.acks() == PartitionReplica.Acks.MAJORITY
                && reachable() < driver.state().minInsyncReplicas()) {
            append.reject(new AppendOutcome.Refused(AppendRefusal.NOT_ENOUGH_REPLICAS, notEnoughReplicasMessage()));
            return;
        }
        if (replica.isCopy() && answeredAsClosed(append, term)) {
            return;
        }
        if (evictions.holds(append, permit)) {
            return;
        }
        SequenceCheck check = append.check(log.producers(), permit, term.epoch(), log.endOffset());
        // Transaction markers may use the reserve, and a duplicate needs no space.
        if (append.origin() instanceof PendingAppend.Origin.Client
                && !(check instanceof SequenceCheck.Duplicate)
                && refusedForSpace(append)) {
            return;
        }
        switch (check) {
            case SequenceCheck.Next next -> {
                boolean isMarker = append.origin() instanceof PendingAppend.Origin.Marker;
                BatchHeader header = append.batch().header();
                store(append, term);
                if (isMarker) {
                    gate.ended(header, new TransactionPermit(term.epoch(), log.endOffset()));
                }
            }
            case SequenceCheck.Duplicate duplicate -> {
                append.release().run();
                // The first batch may still be lost while it has too few copies, so the duplicate waits for them too.
                term.answer(
                        append,
                        duplicate.lastOffset() + 1,
                        new AppendOutcome.Duplicate(duplicate.baseOffset(), logStartOffset()),
                        driver.state());
            }
            case SequenceCheck.NotInTransaction unknown ->
                gate.hold(append, new TransactionPermit(term.epoch(), log.endOffset()));
            // The coordinator answers only after this partition has the marker of the earlier transaction.
            case SequenceCheck.TransactionBefore before
            when permit.isEmpty() -> gate.hold(append, new TransactionPermit(term.epoch(), log.endOffset()));
            case SequenceCheck.Wrong wrong -> append.reject(Refusals.of(wrong));
        }
    }

    /**
     * Answers a batch that would take an offset of a copied record: a client's batch that was validated before the log was
     * closed to clients, or a transaction marker that ends nothing.
     */
    private boolean answeredAsClosed(PendingAppend append, LeaderTerm term) {
        BatchHeader header = append.batch().header();
        if (append.origin() instanceof PendingAppend.Origin.Client && !header.isCopied()) {
            append.refuse(AppendRefusal.INVALID_BATCH, "the topic follows another cluster");
            return true;
        }
        if (header.isControl() && log.producers().transactionStart(header.producerId()) == ProducerEntry.NONE) {
            // An earlier marker may not be committed yet.
            long end = log.endOffset();
            term.answer(append, end, new AppendOutcome.Duplicate(end - 1, logStartOffset()), driver.state());
            return true;
        }
        return false;
    }

    /** Refuses a batch for which there is no room. If other replicas have room, one of them takes over. */
    private boolean refusedForSpace(PendingAppend append) {
        Optional<AppendOutcome.Refused> refusal = driver.space().refusal(driver.state());
        if (refusal.isPresent()) {
            append.reject(refusal.get());
            driver.space().successor(driver.state()).ifPresent(node -> {
                LOG.info("{}: transferring leadership to node {}, whose disk has free space", replica, node);
                transferTo(node, new CompletableFuture<Void>().orTimeout(TRANSFER_TIMEOUT_MS, TimeUnit.MILLISECONDS));
            });
        }
        return refusal.isPresent();
    }

    private void store(PendingAppend append, LeaderTerm term) {
        BatchHeader header = append.batch().header().placedAt(log.endOffset(), term.epoch());
        driver.appendAsLeader(new LogBatch(header, append.batch().bytes(), append.release()));
        term.appended(header.sizeInBytes());
        term.answer(
                append,
                header.nextOffset(),
                new AppendOutcome.Appended(
                        header.baseOffset(), logStartOffset(), append.batch().logAppendTimeMs()),
                driver.state());
    }

    private long logStartOffset() {
        return replica.remote().startOffset(driver.state().log().startOffset());
    }

    private String notEnoughReplicasMessage() {
        return replica + " has " + reachable() + " reachable in-sync replicas, but min.insync.replicas requires "
                + driver.state().minInsyncReplicas();
    }

    /** Whether this replica leads and serves clients, by the rules and by the effects carried out so far. */
    boolean leads() {
        return servingTerm() != null;
    }

    /** The term in which this replica leads and serves clients; null when it does not. */
    private @Nullable LeaderTerm servingTerm() {
        LeaderTerm term = currentTerm;
        ReplicaState state = driver.state();
        boolean serves = term != null
                && term.isServing()
                && state.role() instanceof Leading
                && state.stored().currentEpoch() == term.epoch();
        return serves ? term : null;
    }

    /** The number of current members whose nodes are alive. */
    private int reachable() {
        int alive = 0;
        for (ReplicaId member : driver.members().current()) {
            alive += environment.isAlive().test(member.node()) ? 1 : 0;
        }
        return alive;
    }

    void trimTo(long wanted, CompletableFuture<TrimOutcome> outcome) {
        LeaderTerm term = servingTerm();
        if (term == null) {
            outcome.complete(new TrimOutcome.Refused(AppendRefusal.NOT_LEADER, replica + " is not the leader"));
            return;
        }
        long committed = driver.state().highWatermark();
        long start = wanted == PartitionReplica.HIGH_WATERMARK ? committed : wanted;
        if (start < 0 || start > committed) {
            outcome.complete(new TrimOutcome.OutOfRange(committed));
            return;
        }
        term.trimAt(Math.max(start, driver.state().log().startOffset()), outcome);
        driver.updateTrimLimit();
        driver.handle(new Event.Trim(start));
        completePending();
    }

    /** Transfers leadership to the replica on another node; completes when this replica does not lead any more. */
    void transferTo(int node, CompletableFuture<Void> done) {
        Optional<ReplicaId> to = driver.members().current().stream()
                .filter(member -> member.node() == node)
                .findFirst();
        LeaderTerm term = servingTerm();
        if (term == null || to.isEmpty() || term.successor().isPresent()) {
            done.completeExceptionally(new IOException(replica + " cannot transfer its leadership to node " + node
                    + (term != null
                            ? ": that node is not in sync, or a transfer is already in progress"
                            : ": it is not the leader")));
            return;
        }
        term.beginTransfer(to.get(), done);
        driver.requestTick();
        Callbacks.whenComplete(done, (given, error) -> replica.execute(term::abortTransfer));
        tryTransfer(term);
    }

    private void tryTransfer(LeaderTerm term) {
        term.successor().ifPresent(to -> driver.handle(new Event.TransferLeadership(to)));
    }

    /** Transfers leadership to the live member with the longest log; completes when done, or at once without one. */
    void resign(CompletableFuture<Void> done) {
        Optional<ReplicaId> next = driver.state().mostComplete(replica.preference(), environment.isAlive());
        if (next.isEmpty() || !leads()) {
            done.complete(null);
        } else {
            transferTo(next.get().node(), done);
        }
    }

    /** The partition as this leader sees it; empty when this replica does not lead. May be called by any thread. */
    Optional<LedPartition> led(long nowNs) {
        LeaderTerm term = currentTerm;
        ReplicaState now = driver.state();
        return term != null
                        && term.isServing()
                        && term.epoch() == now.stored().currentEpoch()
                        && now.role() instanceof Leading leading
                ? Optional.of(term.view(now, leading.synced(), environment.isAlive(), driver.space(), nowNs)
                        .withOutdated(driver.removals().outdated(now.stored().members())))
                : Optional.empty();
    }

    /** Returns the ability to commit; empty when this replica does not lead. May be called by any thread. */
    Optional<CommitStatus> commitStatus() {
        ReplicaState now = driver.state();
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
        Set<Integer> holders = voters.stream()
                .filter(now::holdsAllCommitted)
                .map(ReplicaId::node)
                .filter(reached::contains)
                .collect(Collectors.toSet());
        return Optional.of(new CommitStatus(
                epoch,
                reached,
                holders,
                required,
                stalledEpoch == epoch,
                driver.removals().delayedBy()));
    }

    /** Completes trims and a transfer of leadership that have waited for replicas to progress. */
    void completePending() {
        LeaderTerm term = currentTerm;
        if (term == null) {
            return;
        }
        if (term.awaitsTrims()) {
            term.trimmed(driver.state().log().startOffset());
        }
        tryTransfer(term);
    }

    /**
     * Why appends are not answered though the leader has the records; empty when none waits for more replicas than a
     * majority. May be called by any thread.
     */
    Optional<String> insyncDelay() {
        ReplicaState now = driver.state();
        boolean aboveMajority =
                now.minInsyncReplicas() > now.stored().members().current().size() / 2 + 1;
        LeaderTerm term = currentTerm;
        return term != null && term.isWaitedFor() && aboveMajority
                ? Optional.of("the batch has not reached the " + now.minInsyncReplicas()
                        + " replicas that min.insync.replicas requires")
                : Optional.empty();
    }
}
