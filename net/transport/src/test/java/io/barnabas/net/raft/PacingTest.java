package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import org.junit.jupiter.api.Test;

class PacingTest {

    private static final long NONE = -1;

    private final Pacing pacing = new Pacing(0);

    @Test
    void onlyEntriesThatFollowARequestCloselyWait() {
        assertThat(pacing.sendDelayNs(1, false, 0)).isZero();
        pacing.sending(NONE, 0, 100);

        assertThat(pacing.sendDelayNs(1, false, 130)).isEqualTo(Pacing.SEND_NS - 30);
        assertThat(pacing.sendDelayNs(1, false, 100 + Pacing.SEND_NS)).isZero();
    }

    @Test
    void aListenerWaitsLongerUnlessItsNodeAwaitsAnEntry() {
        pacing.sending(NONE, 0, 0);
        assertThat(pacing.sendDelayNs(7, true, Pacing.SEND_NS)).isEqualTo(Pacing.LISTENER_SEND_NS - Pacing.SEND_NS);

        pacing.await(7);

        assertThat(pacing.sendDelayNs(7, true, 1)).isZero();
        assertThat(pacing.sendDelayNs(8, true, 1)).isPositive();
        assertThat(pacing.announces(7)).isTrue();
    }

    @Test
    void theCommitIndexOfUnawaitedEntriesIsRaisedInSteps() {
        assertThat(pacing.sending(NONE, 5, 0)).isEqualTo(5);
        assertThat(pacing.sending(NONE, 6, 1)).isEqualTo(5);
        assertThat(pacing.announces(7)).isFalse();
        assertThat(pacing.sending(NONE, 8, Pacing.COMMIT_NS)).isEqualTo(8);

        assertThat(pacing.isOverdue(9, 3 * Pacing.COMMIT_NS - 1)).isFalse();
        assertThat(pacing.isOverdue(9, 3 * Pacing.COMMIT_NS)).isTrue();
        assertThat(pacing.isOverdue(8, 3 * Pacing.COMMIT_NS)).isFalse();
    }

    @Test
    void anAwaitedEntryIsAnnouncedOnceItIsCommittedAndNoRequestClaimsTooMuch() throws Exception {
        Seeds.run("pacing", 50, random -> {
            Pacing follower = new Pacing(0);
            long nowNs = 0;
            long end = 0;
            long committed = 0;
            long awaited = NONE;
            long announced = NONE;
            for (int step = 0; step < 300; step++) {
                nowNs += random.nextLong(Pacing.SEND_NS);
                if (random.nextBoolean()) {
                    end++;
                    boolean isAwaited = random.nextInt(10) == 0;
                    awaited = isAwaited ? end : awaited;
                    // A request that is sent again may carry less than an earlier one.
                    long most = random.nextInt(5) == 0 ? random.nextLong(committed + 1) : committed;
                    assertThat(follower.sending(isAwaited ? end : NONE, most, nowNs))
                            .isLessThanOrEqualTo(most);
                } else {
                    committed = random.nextLong(committed, end + 1);
                    boolean isNeeded = announced < Math.min(committed, awaited);
                    assertThat(follower.announces(committed)).isEqualTo(isNeeded);
                    announced = isNeeded ? committed : announced;
                }
            }
        });
    }
}
