package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeaderViewTest {

    private static final ReplicaId LEADER = new ReplicaId(1, 1);
    private static final ReplicaId LEARNER = new ReplicaId(2, 1);
    private static final LeaderView.Space ROOM = new LeaderView.Space() {
        @Override
        public boolean isFull(int node) {
            return false;
        }

        @Override
        public boolean countsAsBehind(int node, boolean isVoter) {
            return false;
        }
    };

    private final LeaderView view = new LeaderView(0);

    private LedPartition look(long nowMs, long generation, long committed, long stored) {
        Members members = new Members(generation, Set.of(LEADER), Set.of(), Set.of(LEARNER));
        ReplicaState state = ReplicaRules.restore(
                LEADER, new StoredState(0, LeaderHistory.NEW, members), 0, committed, committed, 1);
        return view.of(state, Map.of(LEARNER, stored), -1, _ -> true, ROOM, nowMs * 1_000_000);
    }

    /** One record is committed in each millisecond. */
    @Test
    void aFollowerWithAConstantDelayIsNearButDoesNotKeepUp() {
        for (long now = 10_000; now < 20_000; now += 250) {
            LedPartition distant = look(now, 1, now, now - 450);
            if (now > 11_000) {
                assertThat(distant.isNear(2)).isTrue();
                assertThat(distant.keepsUp(2)).isFalse();
                assertThat(look(now, 1, now, now - 3_000).isNear(2)).isFalse();
            }
        }
    }

    @Test
    void aNewReplicaIsNotNearALogThatHasJustBeenFilled() {
        look(10_000, 1, 0, 0);
        look(12_000, 1, 0, 0);
        look(12_250, 1, 1_000, 0);
        for (long now = 12_500; now < 16_000; now += 250) {
            assertThat(look(now, 2, 1_000, 10).isNear(2)).isFalse();
        }
    }
}
