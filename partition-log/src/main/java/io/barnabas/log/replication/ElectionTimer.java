package io.barnabas.log.replication;

import io.barnabas.log.FlushMode;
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
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election when the partition has no leader, and makes a leader step down that hears no majority, whose disk
 * stands still, or that commits nothing. Called on the replica's {@link Lane}.
 */
final class ElectionTimer {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionTimer.class);

    /** Both times are in election timeouts, which count as at least a second. */
    private static final int STALL_TIMEOUTS = 5;

    private static final int YIELD_TIMEOUTS = 5;
    private static final long SECOND_NS = 1_000_000_000L;

    private final ReplicaDriver driver;
    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final ElectionBackoff candidacy;
    private final ElectionClock clock;
    private final DiskWatch disk = new DiskWatch();

    /** The end of the time in which the others can replace this replica, whose longer log would win every election. */
    private long yieldsUntilNs = System.nanoTime();

    ElectionTimer(ReplicaDriver driver, LocalReplica replica, ReplicaEnvironment environment, ElectionClock clock) {
        this.clock = clock;
        this.driver = driver;
        this.replica = replica;
        this.environment = environment;
        this.candidacy = new ElectionBackoff(environment.nodeId());
    }

    /** @param electionTimeoutNs how long a follower waits for its leader to announce itself again */
    void tick(long nowNs, long electionTimeoutNs) {
        if (driver.state().role() instanceof Leading) {
            keepMajority();
            keepWriting(nowNs);
            keepCommitting(nowNs, electionTimeoutNs);
            return;
        }
        if (driver.state().role() instanceof Following follower && !follower.lost()) {
            if (follower.history().isPresent() || awaitsLeader(follower, nowNs, electionTimeoutNs)) {
                return;
            }
            follower.leader()
                    .ifPresent(leader -> driver.loseLeader(new FailoverLog.Loss(
                            leader.node(), FailoverCause.CONNECTION_LOST, nowNs - electionTimeoutNs)));
            driver.happen(new Event.LeaderLost());
        }
        // Before the metadata has told of the partition, the replica does not know how many copies a record needs.
        boolean mayWin = nowNs - yieldsUntilNs >= 0
                && !disk.standsStill()
                && !yieldsToOtherDisks()
                && replica.mayStand()
                && hearsMajority();
        if (candidacy.isDue(clock.at(nowNs), electionTimeoutNs, replica.preference(), this::mayStand)) {
            clock.step();
            boolean stands = mayWin && driver.members().isVoter(driver.state().self());
            if (stands) {
                candidacy.stood(clock.at(nowNs));
            }
            driver.happen(stands ? new Event.StartElection() : new Event.LeaderSought());
        }
    }

    /** Whether the leader may still announce itself again. One that a change of members has removed never will. */
    private boolean awaitsLeader(Following follower, long nowNs, long electionTimeoutNs) {
        boolean isRemoved = follower.leader()
                .filter(leader -> !driver.members().isVoter(leader))
                .isPresent();
        return !isRemoved && !candidacy.hasTimedOut(clock.at(nowNs), electionTimeoutNs);
    }

    /**
     * Steps down when no majority is heard. This leader misses the others as soon as they miss it, so that it does not
     * answer clients beside the next leader.
     */
    private void keepMajority() {
        if (driver.leader().leads() && !hearsMajority()) {
            driver.happen(new Event.StepDown());
        }
    }

    /** Steps down when the disk stands still: the leader would take clients' records until it has no more memory. */
    private void keepWriting(long nowNs) {
        ReplicaState state = driver.state();
        if (disk.standsStill(
                        state.log().syncedOffset(),
                        state.highWatermark(),
                        driver.log().queueTurns(),
                        nowNs)
                || yieldsToOtherDisks()) {
            LOG.warn("{}: resigning as leader because its disk does not respond", replica);
            driver.resignAtOnce();
        }
    }

    /**
     * Steps down when records wait and none is committed, whatever the cause. A fenced leader gets no records, so it steps down
     * when it cannot transfer its leadership. If the others could not commit without this replica either, it stays the leader:
     * consumers can still read, and a follower may only be catching up.
     */
    private void keepCommitting(long nowNs, long electionTimeoutNs) {
        if (!(driver.state().role() instanceof Leading leading)) {
            return;
        }
        long timeoutNs = Math.max(electionTimeoutNs, SECOND_NS);
        NetworkCondition network = environment.network().get();
        boolean isStuck = driver.leader().waitedNs(nowNs) > STALL_TIMEOUTS * timeoutNs
                || network.isFenced() && !driver.members().isMajority(member -> isReached(member, network));
        if (isStuck && canCommit(member -> mayWork(member, leading, network))) {
            LOG.warn("{}: resigning as leader because its records do not reach enough replicas", replica);
            yieldsUntilNs = nowNs + YIELD_TIMEOUTS * timeoutNs;
            driver.resignAtOnce();
        }
    }

    private boolean isReached(ReplicaId member, NetworkCondition network) {
        return environment.isAlive().test(member.node()) && !network.severed().contains(member.node());
    }

    /** Whether another member may be able to store records. Of one behind a failed route, nothing else is known. */
    private boolean mayWork(ReplicaId member, Leading leading, NetworkCondition network) {
        return !driver.space().isFull(member.node())
                && (network.severed().contains(member.node())
                        || leading.synced().containsKey(member)
                                && environment.hasResponsiveDisks().test(member.node()));
    }

    /** Whether some members are a majority, and enough for {@code min.insync.replicas}. */
    private boolean canCommit(Predicate<ReplicaId> counts) {
        return driver.members().isMajority(counts)
                && driver.members().current().stream().filter(counts).count()
                        >= driver.state().minInsyncReplicas();
    }

    /**
     * Whether an fsync hangs, and the other replicas can elect a leader and commit without this one. With {@code
     * log.flush=async} the offsets show neither, because the page cache still takes records. A new epoch needs an fsync on each
     * replica that takes part, so giving way to disks that hang too would stop a partition that still works.
     */
    private boolean yieldsToOtherDisks() {
        if (environment.flushMode() != FlushMode.ASYNC || !driver.log().isDiskHung()) {
            return false;
        }
        return canCommit(member -> environment.hasResponsiveDisks().test(member.node()));
    }

    private boolean hearsMajority() {
        return driver.members().isMajority(member -> environment.isAlive().test(member.node()));
    }

    private boolean mayStand(int node) {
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
    void heard(Message message) {
        switch (message) {
            case Message.VoteRequest ask -> {
                clock.step();
                asked(ask);
            }
            case Message.VoteResponse _, Message.BeginEpoch _, Message.Follow _ -> clock.step();
            default -> {}
        }
    }

    private void asked(Message.VoteRequest ask) {
        ReplicaState after = driver.state();
        if (!ask.position().isAtLeast(after.position())) {
            // The candidate's log is behind this replica's, which therefore stands for election without delay.
            candidacy.hurry();
        } else if (!ask.preVote()
                && after.role() instanceof Following
                && after.stored().currentEpoch() == ask.epoch()) {
            candidacy.voted();
        }
    }

    /** Resets the timer, as there is a leader. */
    void rest() {
        candidacy.rest();
    }
}
