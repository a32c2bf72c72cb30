package io.barnabas.metadata.rules.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.barnabas.seeds.Seeds;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("search")
class OwnershipSearchTest {

    private static final int STEPS = 150;

    private static Set<List<Object>> search(int seeds, boolean trustsCounters) throws Exception {
        Set<List<Object>> shapes = new HashSet<>();
        Seeds.run("ownership", seeds, random -> {
            OwnershipWorld world = new OwnershipWorld(random, trustsCounters);
            try {
                for (int step = 0; step < STEPS; step++) {
                    world.step();
                    shapes.add(world.shape());
                }
            } catch (AssertionError e) {
                throw new AssertionError("after " + world.steps(), e);
            }
        });
        return shapes;
    }

    @Test
    void everyStepKeepsTheInvariants() throws Exception {
        int seeds = Seeds.bound(300, 20_000);
        Set<List<Object>> shapes = search(seeds, false);
        System.out.println(Seeds.count(seeds) * STEPS + " steps, " + shapes.size() + " states");
        assertThat(shapes).hasSizeGreaterThan(Seeds.isReplay() ? 0 : seeds);
    }

    @Test
    void theSearchFindsThatALowerCounterProvesNoAncestor() {
        assumeFalse(Seeds.isReplay());
        assertThatThrownBy(() -> search(300, true))
                .rootCause()
                .hasMessageContaining("a record that is replaced without an order");
    }
}
