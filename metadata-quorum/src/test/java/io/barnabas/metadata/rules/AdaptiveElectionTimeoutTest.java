package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AdaptiveElectionTimeoutTest {

    private static final long TIMEOUT_MS = 1_000;

    private final AdaptiveElectionTimeout adaptiveTimeout = new AdaptiveElectionTimeout(TIMEOUT_MS, 0);
    private long nowMs;
    private long term;
    private int factor = 1;

    @Test
    void theFirstElectionAfterALossTakesTheUsualTime() {
        for (int death = 0; death < 20; death++) {
            lead(60_000);
            search(1_500);
            assertThat(factor).isOne();
        }
    }

    @Test
    void oneLeaderThatSoonGoesAgainIsAnAccident() {
        lead(3_000);
        search(1_000);
        assertThat(factor).isOne();
        lead(60_000);
        search(1_000);
        assertThat(factor).isOne();
    }

    @Test
    void limitsGrowUntilALeaderLasts() {
        // A machine that needs five times the usual limits.
        int elections = 0;
        while (factor < 5) {
            lead(4_000);
            search(1_000);
            assertThat(++elections).isLessThan(10);
        }
        assertThat(factor).isEqualTo(8);
        lead(299_000);
        assertThat(factor).isEqualTo(8);
        lead(301_000);
        assertThat(factor).isEqualTo(4);
        lead(1_000_000);
        assertThat(factor).isOne();
    }

    @Test
    void limitsGrowWhenNobodyIsElected() {
        lead(60_000);
        search(6_000);
        assertThat(factor).isEqualTo(2);
        search(11_000);
        assertThat(factor).isEqualTo(4);
    }

    @Test
    void aQuorumWithoutMajorityBeginsAnewWithTheUsualLimits() {
        lead(60_000);
        int usual = 0;
        for (int second = 0; second < 600; second++) {
            search(1_000);
            usual += factor == 1 ? 1 : 0;
        }
        assertThat(usual).isBetween(30, 100);
    }

    private void lead(long forMs) {
        if (term == 0 || !led) {
            term++;
        }
        led = true;
        pass(forMs);
    }

    private boolean led;

    private void search(long forMs) {
        led = false;
        pass(forMs);
    }

    private void pass(long forMs) {
        for (long end = nowMs + forMs; nowMs < end; nowMs += 100) {
            factor = adaptiveTimeout.look(nowMs, term, led);
        }
    }

    @Test
    void onlyALongRouteLengthensTheTimeouts() {
        AdaptiveElectionTimeout usual = new AdaptiveElectionTimeout(1_000, 0);
        assertThat(LongStream.of(0, 19, 40, 150, 10_000).mapToInt(usual::factorFor))
                .containsExactly(1, 1, 2, 3, AdaptiveElectionTimeout.MOST);
    }

    @Test
    void aNodeThatWasCutOffReturnsWithItsUsualTimeouts() {
        AdaptiveElectionTimeout cutOff = new AdaptiveElectionTimeout(1_000, 0);
        cutOff.look(0, 1, true);
        for (long ms = 60_000; ms < 80_000; ms += 100) {
            if (ms > 62_000) {
                cutOff.excuse(ms);
            }
            cutOff.look(ms, 1, false);
        }
        assertThat(cutOff.look(80_000, 1, true)).isEqualTo(1);
    }
}
