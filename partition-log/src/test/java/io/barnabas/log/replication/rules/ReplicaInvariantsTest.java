package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broken steps. The searches of {@link ReplicaRulesTest} show that correct ones pass. */
class ReplicaInvariantsTest {

    private static final ReplicaId SELF = new ReplicaId(1, 1);

    @ParameterizedTest
    @CsvSource({
        "2, 2, 31, 30, 20, 20, 0, log start offset is outside",
        "2, 2, 10, 30, 31, 20, 0, synced offset is beyond",
        "2, 2, 10, 30, 20, 31, 0, high watermark is beyond",
        "2, 2, 21, 30, 30, 20, 0, uncommitted records were trimmed",
        "1, 2, 10, 30, 20, 20, 0, epoch above the current one",
        "3, 2, 10, 30, 20, 20, 0, not the last one",
        "1, 1, 10, 30, 20, 20, 0, epoch went back",
        "2, 2, 10, 25, 20, 20, 1, leader truncated",
        "2, 2, 10, 25, 20, 20, 0, offset went back",
        "2, 2, 10, 30, 20, 19, 0, offset went back",
    })
    void aBrokenStepIsNamed(
            int epoch, int lastEpoch, long start, long end, long synced, long committed, int truncations, String text) {
        ReplicaState before = leader(2, 2, new ReplicaState.Log(10, 10, 30, 20, 0), 20);
        ReplicaState after =
                leader(epoch, lastEpoch, new ReplicaState.Log(start, start, end, synced, truncations), committed);

        assertThatIllegalStateException()
                .isThrownBy(() -> ReplicaInvariants.check(before, new Event.SendWatermark(), after))
                .withMessageContaining(text);
    }

    private static ReplicaState leader(int epoch, int lastEpoch, ReplicaState.Log log, long highWatermark) {
        StoredState stored = new StoredState(epoch, LeaderHistory.NEW.begin(lastEpoch, 0), Members.of(1, SELF));
        return new ReplicaState(SELF, stored, log, highWatermark, 1, epoch, ReplicaState.Leading.begun(0));
    }
}
