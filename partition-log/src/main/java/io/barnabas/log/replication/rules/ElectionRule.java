package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.ReplicaState.Following;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;

/**
 * Decides when one replica starts an election, and when it steps down as a leader that reaches no majority, whose disk stands
 * still, or that commits nothing. For one thread at a time.
 *
 * <p>A replica that has just been opened may be on an old copy of its disk, and so may the others. Their majority would then lack
 * committed records. So a replica does not vote before its node has checked its disks. Until it has caught up, it also needs the
 * pre-votes of all voters that are running, of which one with a longer log refuses.
 */
public final class ElectionRule {

    /** A shorter election timeout does not shorten the time that a commit may take. */
    private static final long SECOND_NS = 1_000_000_000L;

    private static final long STALL_MEMORY_NS = 600 * SECOND_NS;

    /**
     * After so many elections without a refusal, which take a few seconds, a running node whose replica has stopped no longer
     * holds up the others. A voter that refuses always does.
     */
    private static final int UNANIMOUS_ELECTIONS = 5;

    /** The step that is due. */
    public enum Decision {
        WAIT,
        /** The leader has not announced itself again in time. */
        GIVE_UP_LEADER,
        DISCOVER_LEADER,
        START_ELECTION,
        STEP_DOWN_WITHOUT_MAJORITY,
        RESIGN_FOR_DISK,
        RESIGN_FOR_STALL
    }

    /** The replica and its node, as they are now. */
    public interface Surroundings {

        ReplicaState state();

        /** Whether the replica leads and serves clients. */
        boolean isServing();

        /** Whether the node has checked its disks, and has given the replica the metadata's members and settings. */
        boolean isElectable();

        /** The partition's nodes, the preferred leader first. */
        List<Integer> preference();

        /** Whether a node is heard; this one always is. */
        boolean isAlive(int node);

        /** Whether the disks of another node respond and have room. */
        boolean canStore(int node);

        /** The nodes that are running, but cannot exchange records with this one. */
        Set<Integer> severed();

        /** Whether the other nodes send no clients to this one. */
        boolean isFenced();

        /** Whether the metadata quorum has heard this node so recently that it cannot have fenced it. */
        boolean isHeard();

        /** As in {@link DiskWatch#standsStill(long, long, long, long)}. */
        long queueTurns();

        /** The time at which any partition that shares this one's connections has last committed records. */
        long committedNs();
    }

    private final int nodeId;
    private final Surroundings replica;
    private final ElectionBackoff backoff;
    private final ElectionClock clock;
    private final DiskWatch disk = new DiskWatch();
    private final CommitWatch commits = new CommitWatch();
    private final CommitWatch catchUp = new CommitWatch();

    /** The end of the time in which the others can replace this replica, whose longer log would win every election. */
    private long yieldsUntilNs;

    /** How often this replica has stepped down for lack of commits, without a long pause in between. */
    private int stalls;

    private long electedNs;
    private boolean hasCaughtUp;
    private int electionsSinceRefusal;

    /** @param randomBelow draws a number from zero to below its argument */
    public ElectionRule(
            int nodeId, Surroundings replica, ElectionClock clock, LongUnaryOperator randomBelow, long nowNs) {
        this.nodeId = nodeId;
        this.replica = replica;
        this.clock = clock;
        this.backoff = new ElectionBackoff(nodeId, randomBelow);
        this.yieldsUntilNs = nowNs;
    }

    /** @param electionTimeoutNs how long a follower waits for its leader to announce itself again */
    public Decision tick(long nowNs, long electionTimeoutNs) {
        ReplicaState state = replica.state();
        if (state.role() instanceof Leading) {
            return asLeader(state, nowNs, electionTimeoutNs);
        }
        if (state.role() instanceof Following follower && !follower.lost()) {
            return follower.history().isPresent() || awaitsLeader(follower, nowNs, electionTimeoutNs)
                    ? Decision.WAIT
                    : Decision.GIVE_UP_LEADER;
        }
        if (!backoff.isDue(clock.at(nowNs), electionTimeoutNs, replica.preference(), this::isElectable)) {
            return Decision.WAIT;
        }
        clock.step();
        boolean mayWin = nowNs - yieldsUntilNs >= 0 && !disk.standsStill() && replica.isElectable() && hasQuorum();
        if (!mayWin || !members().isVoter(state.self())) {
            return Decision.DISCOVER_LEADER;
        }
        backoff.electionStarted(clock.at(nowNs));
        return Decision.START_ELECTION;
    }

    /** Returns the event for a {@link Decision#START_ELECTION}. */
    public Event.StartElection startElection() {
        if (hasCaughtUp || electionsSinceRefusal == UNANIMOUS_ELECTIONS) {
            return new Event.StartElection();
        }
        electionsSinceRefusal++;
        return new Event.StartElection(members().all().stream()
                .filter(member -> members().isVoter(member) && replica.isAlive(member.node()) && !isReplaced(member))
                .collect(Collectors.toUnmodifiableSet()));
    }

    private boolean isReplaced(ReplicaId member) {
        return members().all().stream()
                .anyMatch(other -> other.node() == member.node() && other.incarnation() > member.incarnation());
    }

    /** Whether the replica has to drop a message, because it takes no part in elections yet. */
    public boolean ignores(Message message) {
        return (message instanceof Message.VoteRequest || message instanceof Message.TimeoutNow)
                && !replica.isElectable();
    }

    /** Whether the leader may still announce itself again. One that a change of members has removed never will. */
    private boolean awaitsLeader(Following follower, long nowNs, long electionTimeoutNs) {
        boolean isRemoved =
                follower.leader().filter(leader -> !members().isVoter(leader)).isPresent();
        return !isRemoved && !backoff.hasTimedOut(clock.at(nowNs), electionTimeoutNs);
    }

    private Decision asLeader(ReplicaState state, long nowNs, long electionTimeoutNs) {
        // Raft's CheckQuorum. This leader misses the others as soon as they miss it, so it does not answer clients
        // beside the next leader.
        if (replica.isServing() && !hasQuorum() && !waitsForPartner(state)) {
            return Decision.STEP_DOWN_WITHOUT_MAJORITY;
        }
        // The leader would take clients' records until it has no more memory.
        if (disk.standsStill(state.log().syncedOffset(), state.highWatermark(), replica.queueTurns(), nowNs)) {
            return Decision.RESIGN_FOR_DISK;
        }
        long timeoutNs = Math.max(electionTimeoutNs, SECOND_NS);
        int lately = nowNs - yieldsUntilNs < STALL_MEMORY_NS ? stalls : 0;
        boolean isBusy = nowNs - replica.committedNs() < StallRule.STALL_TIMEOUTS * timeoutNs;
        boolean hasFailedRoute = StallRule.hasFailedRoute(members(), replica.severed());
        boolean isStalled = waitedNs(state, hasFailedRoute, nowNs) / timeoutNs
                >= StallRule.stallTimeouts(hasFailedRoute, isBusy, lately);
        if (!StallRule.stepsDown(state, isStalled, replica.isFenced(), this::peer)) {
            return Decision.WAIT;
        }
        stalls = lately + 1;
        yieldsUntilNs = nowNs + StallRule.YIELD_TIMEOUTS * timeoutNs;
        return Decision.RESIGN_FOR_STALL;
    }

    /**
     * Whether this leader serves consumers while the other member of its pair is away, and two copies are required. The partner
     * could lead only through the metadata, which this node would learn.
     */
    private boolean waitsForPartner(ReplicaState state) {
        return state.minInsyncReplicas() > 1
                && members().current().size() == 2
                && members().next().isEmpty()
                && replica.isHeard();
    }

    /**
     * Returns for how long records have waited without any commit, or this leader has waited to serve clients. Unless a route has
     * failed, that wait begins again whenever a follower catches up a little.
     */
    private long waitedNs(ReplicaState state, boolean hasFailedRoute, long nowNs) {
        int epoch = state.stored().currentEpoch();
        if (replica.isServing() || !StallRule.awaitsFollowers(state, hasFailedRoute)) {
            return commits.waitedNs(epoch, state.highWatermark(), state.log().endOffset(), nowNs);
        }
        return hasFailedRoute
                ? nowNs - electedNs
                : catchUp.waitedNs(epoch, StallRule.followerProgress(state), Long.MAX_VALUE, nowNs);
    }

    private StallRule.Peer peer(ReplicaId member) {
        int node = member.node();
        if (node == nodeId) {
            return StallRule.Peer.WORKS;
        }
        if (replica.severed().contains(node)) {
            return StallRule.Peer.SEVERED;
        }
        if (!replica.isAlive(node)) {
            return StallRule.Peer.DOWN;
        }
        return replica.canStore(node) ? StallRule.Peer.WORKS : StallRule.Peer.CANNOT_STORE;
    }

    private Members members() {
        return replica.state().stored().members();
    }

    private boolean hasQuorum() {
        return members().isMajority(member -> replica.isAlive(member.node()));
    }

    private boolean isElectable(int node) {
        return replica.isAlive(node) && members().current().stream().anyMatch(member -> member.node() == node);
    }

    /** Notes that the replica has won an election. */
    public void elected(long nowNs) {
        electedNs = nowNs;
        hasCaughtUp = true;
    }

    /** Notes that nothing was outstanding until now, while no ticks came. */
    public void wasIdle(long nowNs) {
        disk.standsStill(0, 0, 0, nowNs);
        commits.isStalled(-1, 0, 0, nowNs);
    }

    /** Notes that the disk has written something. */
    public void diskMoves() {
        disk.moves();
    }

    /** Notes a message, after this replica has decided about it. */
    public void messageReceived(ReplicaId from, Message message) {
        switch (message) {
            case Message.VoteRequest request -> {
                clock.step();
                voteRequested(from, request);
            }
            case Message.VoteResponse vote -> {
                clock.step();
                if (!vote.granted()) {
                    electionsSinceRefusal = 0;
                }
            }
            case Message.BeginEpoch _, Message.Follow _ -> clock.step();
            case Message.Records records -> {
                ReplicaState after = replica.state();
                if (after.coversEarlierEpochs(after.highWatermark())
                        && after.highWatermark() >= records.highWatermark()) {
                    hasCaughtUp = true;
                }
            }
            default -> {}
        }
    }

    private void voteRequested(ReplicaId from, Message.VoteRequest request) {
        ReplicaState after = replica.state();
        if (!request.position().isAtLeast(after.position())) {
            backoff.hurry(from.node());
        } else if (!request.preVote()
                && after.role() instanceof Following
                && after.stored().currentEpoch() == request.epoch()) {
            backoff.voted();
        }
    }

    /** Resets the delays of elections, as there is a leader. */
    public void reset() {
        backoff.reset();
    }
}
