package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionBackoffTest {

    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(1);
    private static final List<Integer> PREFERENCE = List.of(1, 2, 3);

    private final SplittableRandom random = new SplittableRandom(Seeds.draw());
    private final ElectionBackoff first = new ElectionBackoff(1, random::nextLong);

    private boolean isDue(long nowNs) {
        return first.isDue(nowNs, TIMEOUT, PREFERENCE, node -> true);
    }

    @Test
    void theFirstInTheOrderOfPreferenceStandsAtOnce() {
        assertThat(isDue(1)).isTrue();
        assertThat(new ElectionBackoff(2, random::nextLong).isDue(1, TIMEOUT, PREFERENCE, node -> true))
                .isFalse();
    }

    /** Else a lead that was handed over goes back to who has just given it away. */
    @Test
    void aReplicaThatHasVotedLetsTheCandidateWin() {
        first.voted();
        assertThat(isDue(1)).isFalse();
        assertThat(isDue(TIMEOUT / 2)).isFalse();
        assertThat(isDue(TIMEOUT + 1)).isTrue();
    }

    @Test
    void aVoteForOneWhoCannotWinAnyMoreHoldsNobodyUp() {
        first.voted();
        first.hurry(2);
        assertThat(isDue(1)).isTrue();
        first.voted();
        first.reset();
        assertThat(isDue(2)).isTrue();
    }

    @Test
    void replicasThatHearTheSameShorterCandidateStandOneAfterTheOther() {
        ElectionBackoff second = new ElectionBackoff(2, random::nextLong);
        ElectionBackoff third = new ElectionBackoff(3, random::nextLong);
        for (ElectionBackoff replica : List.of(second, third)) {
            replica.electionStarted(1);
            replica.hurry(1);
        }
        assertThat(second.isDue(2, TIMEOUT, PREFERENCE, node -> true)).isTrue();
        assertThat(third.isDue(2, TIMEOUT, PREFERENCE, node -> true)).isFalse();
        assertThat(third.isDue(2 + TimeUnit.MILLISECONDS.toNanos(100), TIMEOUT, PREFERENCE, node -> true))
                .isTrue();
    }

    @Test
    void thePauseDoublesWhileElectionsFailAndIsShortAgainAfterALeader() {
        long nowNs = 1;
        for (long leastMs : new long[] {150, 150, 300, 600, 1_200, 2_400, 4_800, 4_800}) {
            nowNs = standAndPause(nowNs, leastMs);
        }
        first.reset();
        standAndPause(nowNs, 150);
    }

    @Test
    void aReplicaThatOnlyAsksForTheLeaderKeepsTheShortPause() {
        for (int ask = 0; ask < 10; ask++) {
            assertThat(isDue(1 + ask * TimeUnit.MILLISECONDS.toNanos(300))).isTrue();
        }
    }

    @Test
    void aVoterWaitsAsLongAsTheCandidateOfRepeatedElections() {
        for (int election = 0; election < 7; election++) {
            first.voted();
        }
        assertThat(isDue(1)).isFalse();
        assertThat(isDue(9 * TIMEOUT)).isFalse();
        assertThat(isDue(10 * TIMEOUT)).isTrue();
    }

    /** Returns a time at which the pause is over. */
    private long standAndPause(long nowNs, long leastMs) {
        long leastNs = TimeUnit.MILLISECONDS.toNanos(leastMs);
        assertThat(isDue(nowNs)).isTrue();
        first.electionStarted(nowNs);
        assertThat(isDue(nowNs + leastNs - 1)).isFalse();
        return nowNs + 2 * leastNs;
    }
}
