package io.barnabas.chaos.rules.plan;

import static io.barnabas.chaos.rules.plan.RoundPlan.Kind.CUT;
import static io.barnabas.chaos.rules.plan.RoundPlan.Kind.DRAIN;
import static io.barnabas.chaos.rules.plan.RoundPlan.Kind.KILL;
import static io.barnabas.chaos.rules.plan.RoundPlan.Kind.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RoundPlanTest {

    @Test
    void theSeedDecidesTheRounds() {
        assertThat(RoundPlan.of(1, 20))
                .startsWith(RoundPlan.of(1, 5).toArray(RoundPlan[]::new))
                .isNotEqualTo(RoundPlan.of(2, 20));
    }

    @Test
    void fourRoundsHaveEachFaultAndADrain() {
        for (long seed = 0; seed < 100; seed++) {
            assertThat(RoundPlan.of(seed, 4))
                    .extracting(RoundPlan::kind)
                    .containsExactlyInAnyOrder(KILL, CUT, NODE, DRAIN);
        }
    }

    @Test
    void oneRoundInSevenIsADrain() {
        assertThat(RoundPlan.of(3, 56)).filteredOn(plan -> plan.kind() == DRAIN).hasSize(8);
    }
}
