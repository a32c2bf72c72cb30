package io.barnabas.log.replication.rules;

import static io.barnabas.log.replication.rules.FollowerCopies.PROGRESS_TIMEOUT_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FollowerCopiesTest {

    private static final ReplicaId LEADER = new ReplicaId(1, 1);
    private static final ReplicaId VOTER = new ReplicaId(2, 1);
    private static final ReplicaId THIRD = new ReplicaId(3, 1);
    private static final Members WITH_LEARNER = new Members(1, Set.of(LEADER, VOTER), Set.of(), Set.of(THIRD));
    private static final long END = 100;

    private int down;
    private FollowerCopies copies = new FollowerCopies(node -> node != down);

    private Map<ReplicaId, Long> awaited(long learnerEnd, boolean isAlive, long nowNs) {
        ReplicaState state = new ReplicaState(
                LEADER,
                new StoredState(0, LeaderHistory.NEW, WITH_LEARNER),
                new ReplicaState.Log(0, 0, END, END, 0),
                END,
                1,
                0,
                new ReplicaState.Leading(true, Map.of(THIRD, learnerEnd), Map.of(), 0, false));
        down = isAlive ? 0 : THIRD.node();
        return copies.awaited(state, 50, nowNs);
    }

    @Test
    void removalsWaitForEveryVoterAndForAnAbsentLearnerOnlyIfTheyMust() {
        assertThat(awaited(60, false, 0)).isEqualTo(Map.of(VOTER, 0L));
    }

    @Test
    void removalsWaitForALearnerAsLongAsItMakesProgress() {
        for (int step = 1; step <= 10; step++) {
            assertThat(awaited(step, true, step * PROGRESS_TIMEOUT_NS)).containsKey(THIRD);
        }
        assertThat(awaited(10, true, 11 * PROGRESS_TIMEOUT_NS - 1)).containsKey(THIRD);
        assertThat(awaited(10, true, 11 * PROGRESS_TIMEOUT_NS)).doesNotContainKey(THIRD);
    }

    @Test
    void aNewCopyContinuesAfterItsNodeHasRestarted() {
        copies.follows(THIRD, 0, 0, 0);
        assertThat(awaited(10, false, 0)).containsKey(THIRD);
        copies.follows(THIRD, 10, 0, 0);
        assertThat(copies.maySkip(THIRD, 10, 50, WITH_LEARNER, 0)).isTrue();
    }

    @Test
    void aLogThatEndsAtTheLeadersStartMayHaveOpenTransactionsUnlessItWasReset() {
        copies.follows(THIRD, 20, 0, 0);
        assertThat(copies.maySkip(THIRD, 20, 50, WITH_LEARNER, 0)).isFalse();
        copies.reset(THIRD, 20, 0);
        copies.follows(THIRD, 20, 0, 0);
        assertThat(copies.maySkip(THIRD, 20, 50, WITH_LEARNER, 0)).isTrue();
    }

    @Test
    void aRemovalThatHasBegunCountsAgainstANewCopy() {
        copies.follows(THIRD, 0, 30, 0);
        assertThat(copies.maySkip(THIRD, 10, 50, WITH_LEARNER, 0)).isFalse();
    }

    @Test
    void anOutdatedVoterContinuesOnlyWhileTheMajorityNeedsIt() {
        Members voters = Members.of(1, LEADER, VOTER, THIRD);
        assertThat(copies.maySkip(VOTER, 10, 50, voters, 0)).isFalse();

        down = THIRD.node();
        assertThat(copies.maySkip(VOTER, 10, 50, voters, 0)).isTrue();
        assertThat(copies.outdated(voters)).isEmpty();

        down = 0;
        assertThat(copies.outdated(voters)).containsExactly(VOTER);
        assertThat(copies.maySkip(THIRD, 10, 50, voters, 0)).isTrue();
    }

    @Test
    void noCopyKeepsAValueWithoutItsTombstone() throws Exception {
        Seeds.run("copies beside removals", 300, random -> {
            copy(random, true);
            assertThat(copy(random, false)).as("new beginnings without faults").isZero();
        });
    }

    /** Copies a log of values and their tombstones while the leader removes them; returns how often the copy began anew. */
    private int copy(SplittableRandom random, boolean hasFaults) {
        Map<Long, Long> tombstoneOf = new HashMap<>();
        for (long value = 0; value < END; value += 2) {
            tombstoneOf.put(value, random.nextLong(value, END) | 1);
        }
        TreeSet<Long> removed = new TreeSet<>(Set.of(random.nextLong(END) | 1));
        Set<Long> copied = new TreeSet<>();
        copies = new FollowerCopies(node -> node != down);
        copies.follows(THIRD, 0, 0, 0);
        int beginnings = 0;
        long nowNs = 0;
        for (long end = 0; end < END; ) {
            awaited(end, true, nowNs);
            nowNs += hasFaults && random.nextInt(60) == 0 ? PROGRESS_TIMEOUT_NS : 1;
            long tombstone = random.nextLong(END) | 1;
            if (tombstone < awaited(end, true, nowNs).getOrDefault(THIRD, END) && removed.add(tombstone)) {
                copies.removing(tombstone + 1);
            }
            if (hasFaults && random.nextInt(100) == 0) {
                removed.add(tombstone);
                copies = new FollowerCopies(node -> node != down);
                copies.follows(THIRD, end, 0, nowNs);
            }
            if (!removed.contains(tombstoneOf.getOrDefault(end, end))) {
                copied.add(end++);
            } else if (copies.maySkip(THIRD, end, removed.last() + 1, WITH_LEARNER, nowNs)) {
                end++;
            } else {
                beginnings++;
                copied.clear();
                end = 0;
                copies.follows(THIRD, 0, 0, nowNs);
            }
        }
        assertThat(copied).allMatch(offset -> copied.contains(tombstoneOf.getOrDefault(offset, offset)));
        return beginnings;
    }
}
