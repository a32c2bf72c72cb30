package io.barnabas.net.node.recovery.rules;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.node.recovery.rules.RecoverySimulation.Omitted;
import io.barnabas.seeds.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("search")
class RecoverySimulationTest {

    @Test
    void staleRepeatedAndRivalRecoveriesKeepWhatTheSurvivorsHeld() throws Exception {
        Seeds.run(
                "recoveries", Seeds.bound(100, 1_500), random -> new RecoverySimulation(random, Omitted.NOTHING).run());
    }

    @ParameterizedTest
    @CsvSource({"ANCESTRY, a node stops only for a descendant", "LEARNERS, the records that the survivors held"})
    void theSimulationFailsWithoutARule(Omitted omitted, String check) {
        assertThatThrownBy(() -> {
                    for (int seed = 0; seed < 2_000; seed++) {
                        new RecoverySimulation(new SplittableRandom(seed), omitted).run();
                    }
                })
                .hasMessageContaining(check);
    }
}
