package io.barnabas.metadata.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import org.junit.jupiter.api.Test;

class LingerTest {

    private static final long MS = 1_000_000;

    private final Linger linger = new Linger();

    @Test
    void commitsWaitForThoseThatWereJustAnswered() {
        linger.ended(5, 0, 1_000);

        assertThat(linger.delayNs(2, 1_000)).isEqualTo(2_000);
        assertThat(linger.delayNs(4, 2_500)).isEqualTo(500);
        assertThat(linger.delayNs(5, 2_500)).isZero();
        assertThat(linger.delayNs(4, 3_000)).isZero();
    }

    @Test
    void theFirstCommitAndThoseOfASingleConsumerNeverWait() {
        assertThat(linger.delayNs(1, -1_000)).isZero();

        linger.ended(1, 0, 1_000);

        assertThat(linger.delayNs(1, 1_000)).isZero();
    }

    @Test
    void manyCommitsOverlapAProposalLaterThanOneButWithinTheLimit() {
        assertThat(linger.overlapDelayNs(1, 0, 0)).isEqualTo(Linger.MIN_OVERLAP_NS);
        assertThat(linger.overlapDelayNs(10, 0, 0))
                .isBetween(Linger.MIN_OVERLAP_NS + 1, Linger.MAX_BUSY_OVERLAP_NS - 1);
        assertThat(linger.overlapDelayNs(50_000, 0, 0)).isEqualTo(Linger.MAX_BUSY_OVERLAP_NS);
        assertThat(linger.overlapDelayNs(50_000, 0, Linger.MAX_BUSY_OVERLAP_NS)).isZero();
    }

    @Test
    void aSlowLinkIsOverlappedButALongQueueIsNot() {
        endProposals(1, 80 * MS);
        assertThat(linger.maxInFlight(1)).isEqualTo(Linger.MAX_IN_FLIGHT);
        assertThat(linger.maxInFlight(50_000)).isEqualTo(4);

        linger.ended(1, 0, MS);
        for (int i = 1; i < Linger.RECENT_PROPOSALS; i++) {
            linger.ended(1, 0, 80 * MS);
            assertThat(linger.maxInFlight(1)).isOne();
        }

        linger.ended(1, 0, 80 * MS);
        assertThat(linger.maxInFlight(1)).isEqualTo(Linger.MAX_IN_FLIGHT);
    }

    @Test
    void theFirstCommitOfABurstDoesNotOverlapALargeProposal() {
        endProposals(1, 8 * MS);
        assertThat(linger.maxInFlight(1)).isEqualTo(4);

        endProposals(100, 8 * MS);
        assertThat(linger.maxInFlight(1)).isOne();
    }

    private void endProposals(int commits, long tookNs) {
        for (int i = 0; i < Linger.RECENT_PROPOSALS; i++) {
            linger.ended(commits, 0, tookNs);
        }
    }

    @Test
    void everyWaitEndsWhenItWasAnnouncedToAndWithinTheLimit() throws Exception {
        Seeds.run("linger", 200, random -> {
            // System.nanoTime may have any origin.
            long begunNs = random.nextLong();
            long endedNs = begunNs + random.nextLong(3 * Linger.MAX_NS);
            long nowNs = endedNs + random.nextLong(Linger.MAX_NS);
            int commits = 1 + random.nextInt(10);
            linger.ended(random.nextInt(20), begunNs, endedNs);

            long delayNs = linger.delayNs(commits, nowNs);

            assertThat(delayNs).isBetween(0L, Linger.MAX_NS - (nowNs - endedNs));
            assertThat(linger.delayNs(commits + 1, nowNs)).isLessThanOrEqualTo(delayNs);
            assertThat(linger.delayNs(commits, nowNs + delayNs)).isZero();
            assertThat(linger.maxInFlight(commits)).isBetween(1, Linger.MAX_IN_FLIGHT);
        });
    }
}
