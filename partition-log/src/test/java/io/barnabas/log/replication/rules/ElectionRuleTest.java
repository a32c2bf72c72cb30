package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The consent that a replica needs after its start, when it or another voter may be on an old disk. */
class ElectionRuleTest implements ElectionRule.Surroundings {

    private static final ReplicaId SELF = new ReplicaId(1, 0);
    private static final ReplicaId OUTDATED = new ReplicaId(2, 0);
    private static final ReplicaId NEWER = new ReplicaId(3, 0);
    private static final Set<ReplicaId> ALL = Set.of(SELF, OUTDATED, NEWER);

    private final ReplicaState state = ReplicaRules.restore(
            SELF, new StoredState(0, LeaderHistory.NEW, new Members(0, ALL, Set.of(), Set.of())), 0, 0, 0, 1);
    private final ElectionRule rule = new ElectionRule(SELF.node(), this, new ElectionClock(0), _ -> 0, 0);

    @Test
    void aSilentVoterIsAwaitedForFiveElections() {
        assertThat(Stream.generate(this::election).limit(7))
                .containsExactly(ALL, ALL, ALL, ALL, ALL, Set.of(), Set.of());
    }

    @Test
    void aVoterThatRefusesIsAwaitedForAsLongAsItDoes() {
        for (int i = 0; i < 20; i++) {
            assertThat(election()).contains(NEWER);
            answer(NEWER, false);
        }

        assertThat(Stream.generate(this::election).limit(6).toList().getLast()).isEmpty();
    }

    /** Starts an election in which the outdated voter consents, and returns the awaited voters. */
    private Set<ReplicaId> election() {
        Set<ReplicaId> awaited = rule.startElection().awaited();
        answer(OUTDATED, true);
        return awaited;
    }

    private void answer(ReplicaId from, boolean grants) {
        rule.messageReceived(from, new Message.VoteResponse(1, 0, true, grants, 0));
    }

    @Override
    public ReplicaState state() {
        return state;
    }

    @Override
    public boolean isServing() {
        return false;
    }

    @Override
    public boolean isElectable() {
        return true;
    }

    @Override
    public List<Integer> preference() {
        return List.of(1, 2, 3);
    }

    @Override
    public boolean isAlive(int node) {
        return true;
    }

    @Override
    public boolean canStore(int node) {
        return true;
    }

    @Override
    public Set<Integer> severed() {
        return Set.of();
    }

    @Override
    public boolean isFenced() {
        return false;
    }

    @Override
    public boolean isHeard() {
        return true;
    }

    @Override
    public long queueTurns() {
        return 0;
    }

    @Override
    public long committedNs() {
        return 0;
    }
}
