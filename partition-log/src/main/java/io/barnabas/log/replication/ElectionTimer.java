package io.barnabas.log.replication;

import io.barnabas.log.NetworkCondition;
import io.barnabas.log.metrics.FailoverCause;
import io.barnabas.log.replication.rules.DiskWatch;
import io.barnabas.log.replication.rules.ElectionClock;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.replication.rules.ReplicaState.Following;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.log.replication.rules.StallRule;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election when the partition has no leader, and makes a leader step down that reaches no majority, whose disk
 * stands still, or that commits nothing. Called on the replica's {@link Lane}.
 */
final class ElectionTimer {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionTimer.class);

    /** A shorter election timeout does not shorten the time that a commit may take. */
    private static final long SECOND_NS = 1_000_000_000L;

    private static final long STALL_MEMORY_NS = 600 * SECOND_NS;

    private final ReplicaDriver driver;
    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final ElectionBackoff backoff;
    private final ElectionClock clock;
    private final DiskWatch disk = new DiskWatch();

    /** The end of the time in which the others can replace this replica, whose longer log would win every election. */
    private long yieldsUntilNs = System.nanoTime();

    /** How often this replica has stepped down for lack of commits, without a long pause in between. */
    private int stalls;

    ElectionTimer(ReplicaDriver driver, LocalReplica replica, ReplicaEnvironment environment, ElectionClock clock) {
        this.clock = clock;
        this.driver = driver;
        this.replica = replica;
        this.environment = environment;
        this.backoff = new ElectionBackoff(environment.nodeId());
    }

    /** @param electionTimeoutNs how long a follower waits for its leader to announce itself again */
    void tick(long nowNs, long electionTimeoutNs) {
        if (driver.stall().isSuspended()) {
            return;
        }
        if (driver.state().role() instanceof Leading) {
            checkQuorum();
            checkDisk(nowNs);
            checkCommitProgress(nowNs, electionTimeoutNs);
            return;
        }
        if (driver.state().role() instanceof Following follower && !follower.lost()) {
            if (follower.history().isPresent() || awaitsLeader(follower, nowNs, electionTimeoutNs)) {
                return;
            }
            follower.leader()
                    .ifPresent(leader -> driver.inbox()
                            .loseLeader(new FailoverLog.Loss(
                                    leader.node(), FailoverCause.CONNECTION_LOST, nowNs - electionTimeoutNs)));
            driver.handle(new Event.LeaderLost());
        }
        // Before the metadata has told of the partition, the replica does not know how many copies a record needs.
        boolean mayWin = nowNs - yieldsUntilNs >= 0 && !disk.standsStill() && replica.isElectable() && hasQuorum();

        if (backoff.isDue(clock.at(nowNs), electionTimeoutNs, replica.preference(), this::isElectable)) {
            clock.step();
            boolean starts = mayWin && driver.members().isVoter(driver.state().self());
            if (starts) {
                backoff.electionStarted(clock.at(nowNs));
            }
            driver.handle(starts ? new Event.StartElection() : new Event.DiscoverLeader());
        }
    }

    /** Whether the leader may still announce itself again. One that a change of members has removed never will. */
    private boolean awaitsLeader(Following follower, long nowNs, long electionTimeoutNs) {
        boolean isRemoved = follower.leader()
                .filter(leader -> !driver.members().isVoter(leader))
                .isPresent();
        return !isRemoved && !backoff.hasTimedOut(clock.at(nowNs), electionTimeoutNs);
    }

    /**
     * Steps down when no majority is alive (Raft's CheckQuorum). This leader misses the others as soon as they
     * miss it, so that it does not answer clients beside the next leader.
     */
    private void checkQuorum() {
        if (driver.leader().leads() && !hasQuorum()) {
            driver.handle(new Event.StepDown());
        }
    }

    /** Steps down when the disk stands still: the leader would take clients' records until it has no more memory. */
    private void checkDisk(long nowNs) {
        ReplicaState state = driver.state();
        if (disk.standsStill(
                state.log().syncedOffset(), state.highWatermark(), driver.log().queueTurns(), nowNs)) {
            LOG.warn("{}: resigning as leader because its disk does not respond", replica);
            driver.resignAtOnce();
        }
    }

    /** Steps down when records wait and none is committed, whatever the cause. */
    private void checkCommitProgress(long nowNs, long electionTimeoutNs) {
        long timeoutNs = Math.max(electionTimeoutNs, SECOND_NS);
        NetworkCondition network = environment.network().get();
        int lately = nowNs - yieldsUntilNs < STALL_MEMORY_NS ? stalls : 0;
        boolean isBusy = nowNs - driver.ticker().committedNs() < StallRule.STALL_TIMEOUTS * timeoutNs;
        boolean isStalled = driver.leader().waitedNs(nowNs) / timeoutNs
                >= StallRule.stallTimeouts(
                        StallRule.hasFailedRoute(driver.members(), network.severed()), isBusy, lately);
        if (StallRule.stepsDown(driver.state(), isStalled, network.isFenced(), this::peer)) {
            stalls = lately + 1;
            LOG.warn("{}: resigning as leader because its records do not reach enough replicas", replica);
            yieldsUntilNs = nowNs + StallRule.YIELD_TIMEOUTS * timeoutNs;
            driver.resignAtOnce();
        }
    }

    private StallRule.Peer peer(ReplicaId member) {
        int node = member.node();
        if (node == environment.nodeId()) {
            return StallRule.Peer.WORKS;
        }
        if (environment.network().get().severed().contains(node)) {
            return StallRule.Peer.SEVERED;
        }
        if (!environment.isAlive().test(node)) {
            return StallRule.Peer.DOWN;
        }
        return environment.hasResponsiveDisks().test(node) && !driver.space().isFull(node)
                ? StallRule.Peer.WORKS
                : StallRule.Peer.CANNOT_STORE;
    }

    private boolean hasQuorum() {
        return driver.members().isMajority(member -> environment.isAlive().test(member.node()));
    }

    private boolean isElectable(int node) {
        return environment.isAlive().test(node)
                && driver.members().current().stream().anyMatch(member -> member.node() == node);
    }

    /** Notes that the disk had nothing to write until now, while no ticks came. */
    void wasIdle(long nowNs) {
        disk.standsStill(0, 0, 0, nowNs);
    }

    /** Notes that the disk has written something. */
    void diskMoves() {
        disk.moves();
    }

    /** Notes a message, after this replica has decided about it. */
    void messageReceived(ReplicaId from, Message message) {
        switch (message) {
            case Message.VoteRequest request -> {
                clock.step();
                voteRequested(from, request);
            }
            case Message.VoteResponse _, Message.BeginEpoch _, Message.Follow _ -> clock.step();
            default -> {}
        }
    }

    private void voteRequested(ReplicaId from, Message.VoteRequest request) {
        ReplicaState after = driver.state();
        if (!request.position().isAtLeast(after.position())) {
            backoff.hurry(from.node());
        } else if (!request.preVote()
                && after.role() instanceof Following
                && after.stored().currentEpoch() == request.epoch()) {
            backoff.voted();
        }
    }

    /** Resets the timer, as there is a leader. */
    void reset() {
        backoff.reset();
    }
}
