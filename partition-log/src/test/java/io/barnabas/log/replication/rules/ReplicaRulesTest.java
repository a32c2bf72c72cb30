package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barnabas.log.replication.rules.Promises.BrokenPromiseException;
import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Looks for a way to lose or change what was committed: in all that can happen in small, at random in large. */
class ReplicaRulesTest {

    private static final int STEPS_IN_A_WALK = 120;

    /** {@code -Dsearch.epochs=3} looks at some millions of moments instead of forty thousand, {@code -Dsearch.times=N} longer. */
    @Test
    @Tag("search")
    @Tag("cluster")
    void nothingThatThreeReplicasCanDoBreaksAPromise() {
        assertNoWayAtAll(Bounds.fixed(3, Integer.getInteger("search.epochs", 2), 2, 0));
    }

    @Test
    @Tag("search")
    @Tag("cluster")
    void neitherDoesItWhenRecordsAreGivenUp() {
        assertNoWayAtAll(Bounds.fixed(3, 2, Integer.getInteger("search.trimmed.records", 1), 1));
    }

    private static void assertNoWayAtAll(Bounds bounds) {
        Search search = new Search();
        assertThat(search.everything(new World(bounds, Sabotage.NONE), Long.MAX_VALUE))
                .isEmpty();
        assertThat(search.states()).isGreaterThan(30_000);
        System.out.println(search.states() + " moments, " + search.steps() + " steps between them");
    }

    @Test
    @Tag("search")
    void longerLivesBreakNoPromiseEither() {
        assertNoWay(new Bounds(5, 5, 8, 8, 1, 3), Seeds.bound(40, 1_000));
    }

    @Test
    @Tag("search")
    void changesOfMembersBreakNoPromise() {
        assertNoWay(new Bounds(4, 3, 6, 5, 10, 2), Seeds.bound(80, 2_000));
    }

    private static void assertNoWay(Bounds bounds, int walks) {
        Search search = new Search();
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        int committed = 0;
        int begunAnew = 0;
        for (int i = 0; i < walks * Integer.getInteger("search.times", 1); i++) {
            assertThat(search.walk(new World(bounds, Sabotage.NONE), random, STEPS_IN_A_WALK))
                    .isEmpty();
            committed += search.reached().committed();
            begunAnew += search.reached().begunAnew();
        }
        assertThat(committed).as("records that were committed").isGreaterThan(Seeds.bound(0, walks / 2));
        // Only about one walk in a hundred gets this far.
        if (Seeds.isFull()) {
            assertThat(begunAnew).as("replicas that began anew").isPositive();
        }
        System.out.println(committed + " records committed, " + begunAnew + " replicas begun anew");
    }

    /** A search that finds nothing proves something only when it finds what is there. */
    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"NONE", "COMMITS_WITHOUT_HISTORY", "LEADS_WITHOUT_COMMITS", "NEVER_YIELDS"})
    @Tag("cluster")
    void eachRuleIsNeeded(Sabotage sabotage) {
        Search search = new Search();
        SplittableRandom random = new SplittableRandom(1);
        Bounds bounds =
                sabotage == Sabotage.ENDS_CHANGES_UNASKED ? new Bounds(4, 3, 6, 5, 10, 0) : Bounds.fixed(3, 5, 3, 1);
        Optional<String> way = Optional.empty();
        for (int i = 0; i < 20_000 && way.isEmpty(); i++) {
            way = search.walk(new World(bounds, sabotage), random, STEPS_IN_A_WALK);
        }
        assertThat(way).isPresent();
    }

    /** Raft's figure 8. Record 1 is on a majority, but the majority does not know that it belongs to epoch 2. */
    private static final List<String> FIGURE_8 = List.of(
            "leader 0 takes record 1",
            "leader 0 takes record 2",
            "2 stands for the next epoch",
            "1 hears from 2: VoteRequest[epoch=1",
            "2 hears from 1: VoteResponse[epoch=1",
            "leader 2 takes record 3",
            "2 syncs its log",
            "0 syncs its log",
            "0 crashes and has 2 records left",
            "0 stands for the next epoch",
            "0 stands for the next epoch",
            "1 hears from 0: VoteRequest[epoch=2",
            "0 hears from 1: VoteResponse[epoch=2",
            "1 hears from 0: BeginEpoch[epoch=2",
            "1 takes record 1 of epoch 2",
            "1 syncs its log",
            "2 crashes and has 1 records left",
            "2 stands for the next epoch",
            "2 stands for the next epoch",
            "1 hears from 2: VoteRequest[epoch=3",
            "2 hears from 1: VoteResponse[epoch=3");

    @Test
    void copiesOfEarlierEpochsAreNotCounted() {
        assertThat(play(FIGURE_8, Sabotage.NONE).committed()).isZero();
        assertThatExceptionOfType(BrokenPromiseException.class)
                .isThrownBy(() -> play(FIGURE_8, Sabotage.COMMITS_WITHOUT_HISTORY))
                .withMessageContaining("LogSafety: record 1");
    }

    private static World play(List<String> script, Sabotage sabotage) {
        return Search.play(new World(Bounds.fixed(3, 4, 3, 0), sabotage), script);
    }

    @Test
    void aFlushThatBeganBeforeACutProvesNothing() {
        ReplicaId self = new ReplicaId(1, 0);
        ReplicaId leader = new ReplicaId(2, 0);
        Members members = Members.of(1, self, leader, new ReplicaId(3, 0));
        LeaderHistory old = LeaderHistory.NEW.begin(1, 0);
        ReplicaState state = ReplicaRules.restore(self, new StoredState(1, old, members), 0, 0, 0, 1);
        state = hear(state, leader, new Message.BeginEpoch(1, 1, old, 0, false));
        state = hear(state, leader, new Message.Records(1, 1, 0, 10, 0, 0));
        // Epoch 2 knows nothing of these ten, and brings ten others.
        state = hear(state, leader, new Message.BeginEpoch(2, 1, LeaderHistory.NEW.begin(2, 0), 0, false));
        state = hear(state, leader, new Message.Records(2, 1, 0, 10, 0, 0));

        ReplicaRules.Step late = ReplicaRules.step(state, new Event.Flushed(0, 10, 0));
        assertThat(late.effects()).isEmpty();
        assertThat(late.state().log().syncedOffset()).isZero();

        ReplicaRules.Step flushed = ReplicaRules.step(state, new Event.Flushed(0, 10, 1));
        assertThat(flushed.effects()).containsExactly(new Effect.Send(leader, new Message.Synced(2, 1, 0, 10)));
    }

    /** Its own connection may open after the leader's: then the leader has not heard where to begin, and nobody would say so again. */
    @Test
    void aFollowerAsksAgainWhenItCanReachItsLeader() {
        ReplicaId self = new ReplicaId(1, 0);
        ReplicaId leader = new ReplicaId(2, 0);
        ReplicaId other = new ReplicaId(3, 0);
        ReplicaState state = ReplicaRules.create(self, Members.of(1, self, leader, other), Optional.of(leader), 1)
                .state();
        state = hear(state, leader, new Message.BeginEpoch(0, 1, LeaderHistory.NEW, 0, false));

        assertThat(ReplicaRules.step(state, new Event.Connected(leader)).effects())
                .containsExactly(new Effect.Send(leader, new Message.FindLeader(0, 1, false)));
        assertThat(ReplicaRules.step(state, new Event.Connected(other)).effects())
                .isEmpty();
    }

    private static ReplicaState hear(ReplicaState state, ReplicaId from, Message message) {
        return ReplicaRules.step(state, new Event.Received(from, message)).state();
    }

    @Test
    void aNewReplicaBeginsWhereItsLeadersLogBegins() {
        ReplicaId self = new ReplicaId(1, 0);
        ReplicaId leader = new ReplicaId(2, 0);
        Members members = new Members(3, java.util.Set.of(leader), java.util.Set.of(), java.util.Set.of(self));
        LeaderHistory history =
                new LeaderHistory(List.of(new LeaderHistory.Start(4, 100), new LeaderHistory.Start(6, 150)));
        ReplicaState state =
                ReplicaRules.create(self, members, Optional.of(leader), 1).state();

        ReplicaRules.Step step =
                ReplicaRules.step(state, new Event.Received(leader, new Message.BeginEpoch(6, 3, history, 100, false)));
        assertThat(step.effects()).endsWith(new Effect.Send(leader, new Message.FindLeader(6, 3, true)));
        assertThat(step.state().log()).isEqualTo(state.log());

        step = ReplicaRules.step(
                step.state(), new Event.Received(leader, new Message.BeginEpoch(6, 3, history, 100, true)));
        assertThat(step.effects())
                .contains(new Effect.Reset(100))
                .endsWith(new Effect.Send(leader, new Message.Follow(6, 3, 100, 100, 100)));
        assertThat(step.state().position()).isEqualTo(new LogPosition(4, 100));

        // An epoch is claimed once its first record can follow.
        step = ReplicaRules.step(
                step.state(), new Event.Received(leader, new Message.Records(6, 3, 100, 170, 100, 160)));
        assertThat(step.effects())
                .filteredOn(effect -> effect instanceof Effect.Append)
                .containsExactly(new Effect.Append(100, 150), new Effect.Append(150, 170));
        assertThat(step.state().position()).isEqualTo(new LogPosition(6, 170));
    }

    @Test
    void aReplicaThatHearsItsLeaderVotesForNoOther() {
        ReplicaId self = new ReplicaId(1, 0);
        ReplicaId leader = new ReplicaId(2, 0);
        ReplicaId returned = new ReplicaId(3, 0);
        Members members = Members.of(1, self, leader, returned);
        ReplicaState state =
                ReplicaRules.create(self, members, Optional.of(leader), 1).state();
        Message preVote = new Message.VoteRequest(1, 1, true, new LogPosition(0, 0));

        assertThat(ReplicaRules.step(state, new Event.Received(returned, preVote))
                        .effects())
                .containsExactly(new Effect.Send(returned, new Message.VoteResponse(1, 1, true, false, 0)));
        ReplicaState alone = ReplicaRules.step(state, new Event.LeaderLost()).state();
        assertThat(ReplicaRules.step(alone, new Event.Received(returned, preVote))
                        .effects())
                .containsExactly(new Effect.Send(returned, new Message.VoteResponse(1, 1, true, true, 0)));
    }

    /** Otherwise it would refuse all pre-votes for as long as it hears the heartbeats of that node. */
    @Test
    void aFollowerGivesUpALeaderThatSeeksALeader() {
        ReplicaId self = new ReplicaId(1, 0);
        ReplicaId leader = new ReplicaId(2, 0);
        ReplicaId other = new ReplicaId(3, 0);
        StoredState stored = new StoredState(0, LeaderHistory.NEW, Members.of(1, self, leader, other));
        ReplicaState state = ReplicaRules.restore(self, stored, 0, 0, 0, 1);
        state = hear(state, leader, new Message.BeginEpoch(1, 1, LeaderHistory.NEW.begin(1, 0), 0, false));

        assertThat(hear(state, other, new Message.FindLeader(2, 1, false)).leader())
                .hasValue(leader);
        assertThat(hear(state, leader, new Message.FindLeader(0, 1, false)).leader())
                .hasValue(leader);
        assertThat(hear(state, leader, new Message.FindLeader(2, 1, false)).leader())
                .isEmpty();
    }

    @Test
    void committedIsWhatSoManyHoldAsAreAskedFor() {
        ReplicaId leader = new ReplicaId(1, 0);
        ReplicaId second = new ReplicaId(2, 0);
        ReplicaId third = new ReplicaId(3, 0);
        ReplicaState state = ReplicaRules.create(leader, Members.of(1, leader, second, third), Optional.of(leader), 3)
                .state();
        state = ReplicaRules.step(state, new Event.Appended(5)).state();
        state = ReplicaRules.step(state, new Event.Flushed(0, 5, 0)).state();
        state = hear(state, second, new Message.Follow(0, 1, 0, 0, 5));
        assertThat(state.highWatermark()).isZero();
        state = hear(state, third, new Message.Follow(0, 1, 0, 0, 4));
        assertThat(state.highWatermark()).isEqualTo(4);
        assertThat(ReplicaRules.step(state, new Event.MinInsyncReplicasChanged(1))
                        .effects())
                .containsExactly(new Effect.Commit(5));
    }

    /** Otherwise the next leader might show records again that this one shows no more. */
    @Test
    void aReplicaElectedWhileItTrimsServesOnceAMajorityHasTrimmed() {
        ReplicaId self = new ReplicaId(1, 0);
        ReplicaId earlier = new ReplicaId(2, 0);
        ReplicaId other = new ReplicaId(3, 0);
        StoredState stored = new StoredState(0, LeaderHistory.NEW, Members.of(1, self, earlier, other));
        ReplicaState state = ReplicaRules.restore(self, stored, 0, 10, 10, 1);
        state = hear(state, earlier, new Message.BeginEpoch(0, 1, LeaderHistory.NEW, 0, false));
        ReplicaRules.Step told =
                ReplicaRules.step(state, new Event.Received(earlier, new Message.Records(0, 1, 10, 10, 7, 10)));
        assertThat(told.effects()).contains(new Effect.Trim(7));
        state = ReplicaRules.step(told.state(), new Event.LeaderLost()).state();
        state = ReplicaRules.step(state, new Event.StartElection()).state();
        state = hear(state, other, new Message.VoteResponse(1, 1, true, true, 0));
        state = hear(state, other, new Message.VoteResponse(1, 1, false, true, 0));
        state = ReplicaRules.step(state, new Event.Flushed(7, 10, 0)).state();

        ReplicaRules.Step follows =
                ReplicaRules.step(state, new Event.Received(other, new Message.Follow(1, 1, 0, 10, 10)));
        assertThat(follows.effects()).doesNotContain(new Effect.Ready(1));
        assertThat(ReplicaRules.step(follows.state(), new Event.Received(other, new Message.Synced(1, 1, 7, 10)))
                        .effects())
                .contains(new Effect.Ready(1));
    }

    @Test
    void aLeaderIsTheLastToGiveRecordsUp() {
        ReplicaId leader = new ReplicaId(1, 0);
        ReplicaId second = new ReplicaId(2, 0);
        Members members = Members.of(1, leader, second, new ReplicaId(3, 0));
        ReplicaState state =
                ReplicaRules.create(leader, members, Optional.of(leader), 1).state();
        state = ReplicaRules.step(state, new Event.Appended(10)).state();
        state = ReplicaRules.step(state, new Event.Flushed(0, 10, 0)).state();
        state = hear(state, second, new Message.Follow(0, 1, 0, 0, 10));

        ReplicaRules.Step wanted = ReplicaRules.step(state, new Event.Trim(7));
        assertThat(wanted.effects()).isEmpty();
        assertThat(ReplicaRules.step(wanted.state(), new Event.SendWatermark()).effects())
                .contains(new Effect.Send(second, new Message.Records(0, 1, 10, 10, 7, 10)));
        assertThat(ReplicaRules.step(wanted.state(), new Event.Received(second, new Message.Synced(0, 1, 7, 10)))
                        .effects())
                .containsExactly(new Effect.Trim(7));
    }

    @Test
    void theNextLeaderShowsNoDiscardedRecords() {
        ReplicaId self = new ReplicaId(1, 0);
        ReplicaId other = new ReplicaId(2, 0);
        Members members = Members.of(1, self, other, new ReplicaId(3, 0));
        LeaderHistory history = LeaderHistory.NEW.begin(1, 0);
        ReplicaState state = ReplicaRules.restore(self, new StoredState(1, history, members), 0, 10, 0, 1);
        state = ReplicaRules.step(state, new Event.StartElection()).state();
        state = hear(state, other, new Message.VoteResponse(2, 1, true, true, 1));
        state = hear(state, other, new Message.VoteResponse(2, 1, false, true, 2));

        ReplicaRules.Step told =
                ReplicaRules.step(state, new Event.Received(other, new Message.Follow(2, 1, 7, 10, 10)));
        assertThat(told.effects()).containsExactly(new Effect.Stream(other, 10), new Effect.Trim(7));
        assertThat(ReplicaRules.step(told.state(), new Event.Flushed(7, 10, 0)).effects())
                .contains(new Effect.Ready(2), new Effect.Commit(10));
    }

    @Test
    void aFollowerThatAnswersButLagsDoesNotHoldAllCommittedRecords() {
        ReplicaId self = new ReplicaId(1, 0);
        ReplicaId other = new ReplicaId(2, 0);
        Members members = Members.of(1, self, other, new ReplicaId(3, 0));
        ReplicaState state = ReplicaRules.restore(self, new StoredState(1, LeaderHistory.NEW, members), 0, 10, 0, 1);
        state = ReplicaRules.step(state, new Event.StartElection()).state();
        state = hear(state, other, new Message.VoteResponse(2, 1, true, true, 1));
        state = hear(state, other, new Message.VoteResponse(2, 1, false, true, 2));

        state = hear(state, other, new Message.Follow(2, 1, 0, 4, 4));
        assertThat(members.current()).filteredOn(state::holdsAllCommitted).containsExactly(self);

        state = hear(state, other, new Message.Synced(2, 1, 0, 10));
        assertThat(members.current()).filteredOn(state::holdsAllCommitted).containsExactlyInAnyOrder(self, other);
    }

    @Test
    void aChangeOfMembersEndsOnlyWhenTheNextOnesHaveWhatWasCommitted() {
        ReplicaId leader = new ReplicaId(0, 0);
        ReplicaId second = new ReplicaId(1, 0);
        ReplicaId third = new ReplicaId(2, 0);
        Set<ReplicaId> current = Set.of(leader, second, third);
        ReplicaState state = ReplicaRules.create(leader, Members.of(1, leader, second, third), Optional.of(leader), 1)
                .state();
        state = ReplicaRules.step(state, new Event.Appended(2)).state();
        state = ReplicaRules.step(state, new Event.Flushed(0, 2, 0)).state();
        state = hear(state, second, new Message.Follow(0, 1, 0, 0, 2));
        assertThat(state.highWatermark()).isEqualTo(2);
        state = ReplicaRules.step(
                        state, new Event.MembersChanged(new Members(2, current, Set.of(third), Set.of()), List.of()))
                .state();
        state = hear(state, second, new Message.Follow(0, 2, 0, 2, 2));

        Event empty = new Event.Received(third, new Message.Follow(0, 2, 0, 0, 0));
        Event full = new Event.Received(third, new Message.Synced(0, 2, 0, 2));
        ReplicaRules.Step early = ReplicaRules.step(state, empty);
        assertThat(early.effects()).doesNotContain(new Effect.ChangeCanEnd(2));
        assertThat(ReplicaRules.step(early.state(), full).effects()).contains(new Effect.ChangeCanEnd(2));
    }
}
