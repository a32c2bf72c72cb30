package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallRuleTest {

    private static final ReplicaId LEADER = new ReplicaId(1, 0);
    private static final ReplicaId FOLLOWER = new ReplicaId(2, 0);
    private static final Members MEMBERS = Members.of(1, LEADER, FOLLOWER, new ReplicaId(3, 0));

    @Test
    void aLeaderThatMayOnlyBeSlowGetsMoreTime() {
        assertThat(StallRule.stallTimeouts(false, false, 0)).isEqualTo(5);
        assertThat(StallRule.stallTimeouts(false, false, 2)).isEqualTo(20);
        assertThat(StallRule.stallTimeouts(false, true, 0)).isEqualTo(30);
        assertThat(StallRule.stallTimeouts(true, true, 2)).isEqualTo(5);
    }

    @Test
    void aFailedRouteConcernsOnlyThePartitionsWithAReplicaBehindIt() {
        assertThat(StallRule.hasFailedRoute(MEMBERS, Set.of(3, 4))).isTrue();
        assertThat(StallRule.hasFailedRoute(MEMBERS, Set.of(4))).isFalse();
    }

    @Test
    void aNewLeaderWhoseRecordsAreAllCommittedStillWaitsForAFollowerThatLacksThem() {
        assertThat(StallRule.awaitsFollowers(leader(false, Map.of(FOLLOWER, 2L)), false))
                .isTrue();
        assertThat(StallRule.awaitsFollowers(leader(false, Map.of(FOLLOWER, 3L)), false))
                .isFalse();
        assertThat(StallRule.awaitsFollowers(leader(true, Map.of(FOLLOWER, 2L)), true))
                .isFalse();
    }

    /** With thousands of elections at once, the first answer can take long. */
    @Test
    void aFollowerThatHasNotAnsweredCountsOnlyWithAFailedRoute() {
        assertThat(StallRule.awaitsFollowers(leader(false, Map.of()), false)).isFalse();
        assertThat(StallRule.awaitsFollowers(leader(false, Map.of()), true)).isTrue();
    }

    @Test
    void aFollowerThatCatchesUpIsProgress() {
        assertThat(StallRule.followerProgress(leader(false, Map.of(FOLLOWER, 2L))))
                .isNotEqualTo(StallRule.followerProgress(leader(false, Map.of(FOLLOWER, 1L))));
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, 1, true, false",
        "2, 1, 1, false, true",
        "2, 0, 1, true, false",
        "2, 1, 2, false, false",
        "2, 1, 2, true, true",
        "3, 2, 2, false, true",
        "3, 1, 1, true, false",
        "4, 2, 1, true, false"
    })
    void aStalledReplicaGivesWayOnlyToEnoughOthers(
            int members, int working, int minInsync, boolean isUnwritable, boolean givesWay) {
        Members all = Members.of(
                1,
                IntStream.rangeClosed(1, members)
                        .mapToObj(node -> new ReplicaId(node, 0))
                        .toArray(ReplicaId[]::new));
        ReplicaState state =
                ReplicaRules.restore(LEADER, new StoredState(1, LeaderHistory.NEW, all), 0, 0, 0, minInsync);
        assertThat(StallRule.othersTakeOver(state, isUnwritable, node -> node <= 1 + working))
                .isEqualTo(givesWay);
    }

    /** Returns a leader with three records, all of them committed. */
    private static ReplicaState leader(boolean isReady, Map<ReplicaId, Long> synced) {
        StoredState stored = new StoredState(1, LeaderHistory.NEW.begin(1, 3), MEMBERS);
        ReplicaState restored = ReplicaRules.restore(LEADER, stored, 0, 3, 3, 1);
        return Sabotage.with(restored, new ReplicaState.Leading(isReady, synced, Map.of(), 0, false));
    }
}
