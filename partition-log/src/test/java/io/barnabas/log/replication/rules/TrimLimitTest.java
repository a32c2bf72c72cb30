package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.replication.rules.LeaderHistory.Start;
import io.barnabas.log.replication.rules.ReplicaState.Leading;
import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The rules for a replica that may not trim its log as far as others have. */
class TrimLimitTest {

    private static final ReplicaId SELF = new ReplicaId(1, 1);
    private static final ReplicaId SECOND = new ReplicaId(2, 1);
    private static final ReplicaId THIRD = new ReplicaId(3, 1);
    private static final Members MEMBERS = new Members(1, Set.of(SELF, SECOND, THIRD), Set.of(), Set.of());
    private static final LeaderHistory HISTORY = new LeaderHistory(List.of(new Start(0, 0), new Start(1, 40)));
    private static final long END = 100;

    private ReplicaState state;

    private void restore(long limit) {
        state = ReplicaRules.restore(SELF, new StoredState(1, HISTORY, MEMBERS), 0, END, END, 2);
        handle(new Event.TrimLimitChanged(limit));
    }

    private void handle(Event event) {
        ReplicaState next = ReplicaRules.step(state, event).state();
        ReplicaInvariants.check(state, event, next);
        state = next;
    }

    private void follow(LeaderHistory history, long leaderStart) {
        handle(new Event.Received(SECOND, new Message.BeginEpoch(1, 1, history, leaderStart, false)));
    }

    private void lead(long followerStart) {
        handle(new Event.StartElection());
        handle(new Event.Received(SECOND, new Message.VoteResponse(2, 1, true, true, 1)));
        handle(new Event.Received(SECOND, new Message.VoteResponse(2, 1, false, true, 2)));
        handle(new Event.Received(SECOND, new Message.Follow(2, 1, followerStart, END, END)));
    }

    @Test
    void aFollowerTrimsToTheLowerOfItsLimitAndItsLeadersStartInAnyOrder() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        for (int run = 0; run < 200; run++) {
            restore(0);
            follow(HISTORY, 0);
            long limit = 0;
            long asked = 0;
            for (int step = 0; step < 10; step++) {
                if (random.nextBoolean()) {
                    limit += random.nextInt(10);
                    handle(new Event.TrimLimitChanged(limit));
                } else {
                    asked += random.nextInt(10);
                    handle(new Event.Received(SECOND, new Message.Records(1, 1, END, END, asked, END)));
                }
                assertThat(state.log().trimOffset()).isEqualTo(Math.min(limit, asked));
                assertThat(state.trimLimit().withheld()).isEqualTo(asked > limit ? asked : 0);
            }
        }
    }

    @Test
    void aFollowerKeepsTheEpochsOfTheRecordsThatItsLeaderHasErased() {
        restore(0);

        follow(HISTORY.from(60), 60);

        assertThat(state.stored().history()).isEqualTo(HISTORY);
    }

    @Test
    void aLeaderServesAndKeepsItsRecordsAlthoughBothFollowersHaveErasedTheirs() {
        restore(0);

        lead(60);
        handle(new Event.Received(THIRD, new Message.Follow(2, 1, 60, END, END)));

        assertThat(((Leading) state.role()).ready()).isTrue();
        assertThat(state.log().trimOffset()).isZero();
        assertThat(state.withheldStart()).isEqualTo(60);
    }

    @Test
    void aLeaderThatHasSeenTheUploadsWaitsForASecondReplica() {
        restore(60);
        lead(0);

        handle(new Event.Trim(60));
        assertThat(state.log().trimOffset()).isZero();

        handle(new Event.Received(SECOND, new Message.Synced(2, 1, 30, END)));
        assertThat(state.log().trimOffset()).isEqualTo(30);
    }

    @Test
    void theLeaderOfALogWithoutALimitServesOnlyAfterItsTrim() {
        restore(ReplicaState.TrimLimit.NONE.offset());

        lead(60);

        assertThat(((Leading) state.role()).ready()).isFalse();
        assertThat(state.log().trimOffset()).isEqualTo(60);
    }
}
