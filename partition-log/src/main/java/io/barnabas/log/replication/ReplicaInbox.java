package io.barnabas.log.replication;

import io.barnabas.log.ReplicaStatus;
import io.barnabas.log.metrics.FailoverCause;
import io.barnabas.log.replication.rules.ElectionRule;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaInvariants;
import io.barnabas.log.replication.rules.ReplicaState.Following;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the messages and connections of other replicas into events for a {@link ReplicaDriver}, and keeps what they say about
 * the leader. For the replica's lane.
 */
final class ReplicaInbox {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaInbox.class);
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final ReplicaDriver driver;
    private final LocalReplica replica;
    private final ElectionRule elections;

    /** The loss of the last leader; null when another one has served since, or announced itself. */
    private FailoverLog.@Nullable Loss loss;

    /** The leader that has asked this replica to take over; forgotten like {@link #loss}. */
    private @Nullable ReplicaId handingOver;

    /** The high watermark that the leader has told this follower. */
    private volatile long leaderWatermark = UNKNOWN;

    ReplicaInbox(ReplicaDriver driver, LocalReplica replica, ElectionRule elections) {
        this.driver = driver;
        this.replica = replica;
        this.elections = elections;
    }

    /**
     * Handles a message from another replica.
     *
     * @param rest the records or producers that follow the message
     * @param release as {@link ReplicaNetwork.Receiver#received}
     */
    void receive(ReplicaId from, Message message, ByteBuffer rest, Runnable release) {
        if (driver.stall().isSuspended() || elections.ignores(message)) {
            release.run();
            return;
        }
        if (ReplicaInvariants.dropsCommitted(driver.state(), message) && replica.syncsBeforeCommit()) {
            release.run();
            String reason = "has committed records that the leader on node " + from.node()
                    + " lacks, because a node has started on an old copy of its disk"
                    + " (first read docs/operate/clones.md)";
            replica.fail(reason, null);
            return;
        }
        if (message instanceof Message.SteppedDown
                || message instanceof Message.VoteRequest
                || message instanceof Message.FindLeader) {
            noteLoss(new FailoverLog.Loss(from.node(), FailoverCause.STEPPED_DOWN, System.nanoTime()));
        }
        if (message instanceof Message.TimeoutNow) {
            handingOver = from;
        }
        if (message instanceof Message.Records sent
                && sent.startOffset() > driver.state().log().trimOffset()) {
            driver.updateTrimLimit();
        }
        if (message instanceof Message.Records sent && driver.space().skips(driver.state(), sent, rest)) {
            release.run();
            driver.handle(new Event.Received(from, withoutBatches(sent)));
        } else if (!rest.hasRemaining()) {
            release.run();
            driver.handle(new Event.Received(from, message));
        } else {
            receivePayload(from, message, rest, release);
        }
        if (message instanceof Message.BeginEpoch) {
            leaderWatermark = UNKNOWN;
        }
        if (message instanceof Message.Records told && driver.state().role() instanceof Following follower) {
            leaderWatermark = follower.history().isPresent() ? told.highWatermark() : UNKNOWN;
            driver.publishState();
        }
        elections.messageReceived(from, message);
        if (message instanceof Message.Synced || message instanceof Message.Follow) {
            driver.leader().completePending();
            driver.leader().ifElected(LeaderTerm::noteProgress);
        }
        if (message instanceof Message.Synced synced) {
            driver.removals().received(from, synced);
        }
        if (message instanceof Message.Removed removed
                && removed.generation() >= driver.members().generation()) {
            driver.runInOrderUnlessStopped(() -> storeRemoved(removed.toOffset()));
        }
    }

    /** Stores the leader's removed offset before the batches that follow, since this replica may lead with them. */
    private void storeRemoved(long offset) {
        if (offset > driver.log().removed().offset()) {
            driver.awaitDisk(CompletableFuture.runAsync(() -> driver.log().raiseRemoved(offset), replica.blocking()));
        }
    }

    /** Returns what a message says about the records that this log has, so that they are still committed and trimmed. */
    private Message.Records withoutBatches(Message.Records sent) {
        long end = driver.state().log().endOffset();
        return new Message.Records(sent.epoch(), sent.generation(), end, end, sent.startOffset(), sent.highWatermark());
    }

    private void receivePayload(ReplicaId from, Message message, ByteBuffer rest, Runnable release) {
        long before = driver.state().log().endOffset();
        Payload payload;
        try {
            payload = message instanceof Message.Records
                    ? Payload.ofRecords(rest, before, driver.state().log().startOffset() == before, release)
                    : Payload.ofProducers(rest);
        } catch (IOException e) {
            release.run();
            LOG.warn("{}: node {} sent data that cannot be used: {}", replica, from.node(), e.getMessage());
            // Unless the leader announces itself again, another one is elected.
            driver.handle(new Event.Disconnected(from));
            return;
        }
        driver.handle(new Event.Received(from, message), payload);
        if (driver.state().log().endOffset() == before) {
            // No batch was taken.
            release.run();
        }
    }

    /** How far this learner has caught up with the leader. */
    ReplicaStatus.CatchUpProgress progress() {
        long end = driver.log().endOffset();
        long target = leaderWatermark == UNKNOWN ? end : Math.max(end, leaderWatermark);
        return new ReplicaStatus.CatchUpProgress(
                driver.log().startOffset(), end, target, driver.log().segments().sizeInBytes());
    }

    /** Gives up the leader, if it is on the node that was lost. */
    void loseLeader(FailoverLog.Loss of) {
        if (noteLoss(of)) {
            driver.handle(new Event.LeaderLost());
        }
    }

    private boolean noteLoss(FailoverLog.Loss of) {
        boolean isOfLeader = driver.state()
                .leader()
                .filter(followed -> followed.node() == of.node())
                .isPresent();
        if (isOfLeader) {
            loss = of;
        }
        return isOfLeader;
    }

    void connected(int node) {
        driver.members().all().stream()
                .filter(member -> member.node() == node)
                .forEach(member -> driver.handle(new Event.Connected(member)));
    }

    /**
     * Handles the end of a connection from another node. After an outage it may be one that this node's leader has replaced long
     * ago. That leader has no reason to announce itself again, so its follower asks for that.
     */
    void disconnected(int node) {
        Optional<ReplicaId> followed = driver.state()
                .leader()
                .filter(known -> known.node() == node && driver.state().isSettled());
        driver.members().all().stream()
                .filter(member -> member.node() == node)
                .forEach(member -> driver.handle(new Event.Disconnected(member)));
        followed.ifPresent(known -> driver.handle(new Event.Connected(known)));
    }

    /** Logs why this replica has become the leader. */
    void logTakeOver(FailoverLog failovers) {
        if (loss != null) {
            failovers.replaced(replica.toString(), loss, System.nanoTime());
        } else if (handingOver != null) {
            failovers.handedOver(replica.toString(), handingOver.node());
        }
        forgetLastLeader();
    }

    void forgetLastLeader() {
        loss = null;
        handingOver = null;
    }

    /** Whether the log has reached the leader's high watermark. Under load, the synced offset of the slowest disk never does. */
    boolean hasReachedLeader() {
        return driver.state().log().endOffset() >= leaderWatermark;
    }
}
