package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.ReplicaState.Following;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * A model of one replica's {@link ElectionRule}, in rounds of 50 ms. Replicas are preferred in
 * the order of their numbers.
 */
final class TimerModel {

    /** {@code partition.node.timeout.ms}. */
    static final int TIMEOUT = 20;

    private static final int TURN = 2;
    private static final int PAUSE = 3;
    private static final int YIELD = StallRule.YIELD_TIMEOUTS * TIMEOUT;
    private static final int UNSET = -1;

    private final Predicate<ReplicaId> isAlive;
    private final Predicate<ReplicaId> isSevered;
    private final SplittableRandom random;
    private final Sabotage sabotage;
    private int elections;
    private int due = UNSET;
    private int awaitedLeader;
    private int stalled;
    private long highWatermark;
    private long followerProgress;
    private int yieldsUntil;

    TimerModel(
            Predicate<ReplicaId> isAlive, Predicate<ReplicaId> isSevered, SplittableRandom random, Sabotage sabotage) {
        this.isSevered = isSevered;
        this.isAlive = isAlive;
        this.random = random;
        this.sabotage = sabotage;
    }

    /** Returns the event that is due in a round. */
    Optional<Event> tick(ReplicaState state, int now) {
        if (state.role() instanceof Leading leader) {
            return givesUp(state, leader, now) ? Optional.of(new Event.StepDown()) : Optional.empty();
        }
        stalled = 0;
        Members members = state.stored().members();
        if (state.role() instanceof Following follower && !follower.lost()) {
            boolean isRemoved =
                    follower.leader().filter(leader -> !members.isVoter(leader)).isPresent();
            if (state.isSettled() || !(isRemoved || ++awaitedLeader > TIMEOUT)) {
                return Optional.empty();
            }
            awaitedLeader = 0;
            return Optional.of(new Event.LeaderLost());
        }
        if (due == UNSET) {
            due = now + turn(state, isAlive);
        }
        if (now < due) {
            return Optional.empty();
        }
        boolean stands = members.isVoter(state.self()) && members.isMajority(isAlive) && now >= yieldsUntil;
        elections += stands ? 1 : 0;
        int pause = stands ? pause() : PAUSE;
        due = now + pause + random.nextInt(pause);
        return Optional.of(stands ? new Event.StartElection() : new Event.DiscoverLeader());
    }

    private boolean givesUp(ReplicaState state, Leading leader, int now) {
        Members members = state.stored().members();
        boolean waits = state.highWatermark() < state.log().endOffset()
                || StallRule.awaitsFollowers(state, members.all().stream().anyMatch(isSevered));
        boolean catchesUp = !leader.ready()
                && members.all().stream().noneMatch(isSevered)
                && StallRule.followerProgress(state) != followerProgress;
        stalled = waits && !catchesUp && state.highWatermark() == highWatermark ? stalled + 1 : 0;
        followerProgress = StallRule.followerProgress(state);
        highWatermark = state.highWatermark();
        if (StallRule.stepsDown(
                        state,
                        stalled
                                > TIMEOUT
                                        * StallRule.stallTimeouts(
                                                members.all().stream().anyMatch(isSevered), false, 0),
                        false,
                        this::peer)
                && sabotage != Sabotage.LEADS_WITHOUT_COMMITS) {
            yieldsUntil = sabotage == Sabotage.NEVER_YIELDS ? now : now + YIELD;
            return true;
        }
        return leader.ready() && !members.isMajority(isAlive);
    }

    private StallRule.Peer peer(ReplicaId member) {
        if (isSevered.test(member)) {
            return StallRule.Peer.SEVERED;
        }
        return isAlive.test(member) ? StallRule.Peer.WORKS : StallRule.Peer.DOWN;
    }

    private static int turn(ReplicaState state, Predicate<ReplicaId> mayWin) {
        return TURN
                * (int) state.stored().members().current().stream()
                        .filter(member -> member.node() < state.self().node() && mayWin.test(member))
                        .count();
    }

    private int pause() {
        return PAUSE << Math.clamp(elections - 2, 0, 5);
    }

    /** Notes an event, after the replica has decided about it. */
    void happened(Event event, ReplicaState after, int now) {
        if (after.isSettled()) {
            elections = 0;
            awaitedLeader = 0;
            due = UNSET;
        } else if (event instanceof Event.Received(ReplicaId from, Message.VoteRequest ask)) {
            if (!ask.position().isAtLeast(after.position())) {
                int turn = now + turn(after, isAlive.and(member -> !member.equals(from)));
                due = due == UNSET ? turn : Math.min(due, turn);
            } else if (!ask.preVote()
                    && after.role() instanceof Following
                    && after.stored().currentEpoch() == ask.epoch()) {
                elections++;
                due = now + Math.max(TIMEOUT, 2 * pause());
            }
        }
    }
}
