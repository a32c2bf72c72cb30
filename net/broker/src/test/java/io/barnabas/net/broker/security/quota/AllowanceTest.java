package io.barnabas.net.broker.security.quota;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowanceTest {

    private static final long SECOND_NS = 1_000_000_000;

    @Test
    void aSecondsWorthIsFreeAndTheRestIsWaitedFor() {
        Allowance allowance = new Allowance(1, 0);
        assertThat(allowance.use(100, 100, 0)).isZero();
        assertThat(allowance.use(50, 100, 0)).isEqualTo(SECOND_NS / 2);
        assertThat(allowance.isWhole(SECOND_NS)).isFalse();
        assertThat(allowance.isWhole(3 * SECOND_NS)).isTrue();
        assertThat(allowance.use(100, 100, 3 * SECOND_NS)).isZero();
    }

    @Test
    void aDebtRefusesFurtherUseAndShrinksWhenTheRateRises() {
        Allowance allowance = new Allowance(10, 0);
        assertThat(allowance.useUnlessInDebt(30, 2, 0)).isZero();
        assertThat(allowance.useUnlessInDebt(30, 2, 0)).isEqualTo(5 * SECOND_NS);
        assertThat(allowance.useUnlessInDebt(30, 2, SECOND_NS)).isEqualTo(4 * SECOND_NS);
        assertThat(allowance.useUnlessInDebt(30, 8, SECOND_NS)).isEqualTo(SECOND_NS);
        assertThat(allowance.useUnlessInDebt(30, 8, 2 * SECOND_NS)).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void whoeverWaitsAsToldGetsTheRateAndNoMore(long seed) {
        Random random = new Random(seed);
        double rate = 1 + random.nextInt(1_000_000);
        Allowance allowance = new Allowance(1, 0);
        long nowNs = 0;
        double used = 0;
        double last = 0;
        while (nowNs < 100 * SECOND_NS) {
            last = random.nextDouble() * rate;
            used += last;
            nowNs += allowance.use(last, rate, nowNs) + random.nextInt(1_000);
        }
        double allowed = rate * nowNs / SECOND_NS;
        assertThat(used).isBetween(allowed * 0.98, allowed + rate + last);
    }
}
