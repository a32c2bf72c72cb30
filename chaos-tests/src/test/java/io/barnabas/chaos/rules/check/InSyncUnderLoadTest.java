package io.barnabas.chaos.rules.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class InSyncUnderLoadTest {

    private static final long RATE = 1_000;
    private static final String LAGGING = "node 2 is not in the ISR of orders-0";

    private InSyncUnderLoad.Load load = new InSyncUnderLoad.Load(0, 0, 0);
    private final InSyncUnderLoad check = new InSyncUnderLoad(RATE, load);

    private void pass(int seconds, long bytes, long commits, String... lagging) {
        for (int i = 0; i < seconds; i++) {
            load = new InSyncUnderLoad.Load(load.atMs() + 1_000, load.bytes() + bytes, load.commits() + commits);
            check.add(load, List.of(lagging));
        }
    }

    @Test
    void holdsWhenAllReplicasStayInSyncUnderTheLoad() {
        pass(20, RATE, 1, LAGGING);
        pass(3, RATE, 1);
        assertThat(check.holds()).isFalse();
        pass(1, RATE, 1);
        assertThat(check.holds()).isTrue();
        assertThat(check.judgement().passed()).isTrue();
    }

    @Test
    void aReplicaThatNeverCatchesUpBreaksIt() {
        pass(120, RATE, 1, LAGGING);
        assertThat(check.judgement().violations())
                .extracting(Judgement.Violation::what)
                .containsExactly("120 s after the faults, " + LAGGING);
    }

    @Test
    void aReplicaThatIsInSyncOnlyWhileTheLoadStallsDoesNotCount() {
        for (int i = 0; i < 5; i++) {
            pass(10, RATE / 10, 1);
            assertThat(check.holds()).isFalse();
            assertThat(check.judgement().undecided()).hasSize(1);
            pass(10, RATE, 1, LAGGING);
            assertThat(check.holds()).isFalse();
        }
    }

    @Test
    void recordsWithoutCommitsAreNotTheLoad() {
        pass(10, RATE, 0);
        assertThat(check.judgement().passed()).isFalse();
    }
}
