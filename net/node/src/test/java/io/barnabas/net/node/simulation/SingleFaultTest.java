package io.barnabas.net.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tries ordinary operations with each single fault of each node at each step. */
class SingleFaultTest {

    @Test
    void aSlowLeaderBecomesTheOnlyReplica() {
        assertThat(violations(1, "nothing", Fault.SLOW_SENDER)).contains(Violation.Kind.UNAVAILABLE);
    }

    @Test
    void aPlannedStopLeavesOneReplica() {
        assertThat(violations(2, "full stop [1, 2, 3] with pauses of 12 s", Fault.CRASH))
                .contains(Violation.Kind.UNAVAILABLE);
    }

    @Test
    void anOldDiskOverrulesNewerReplicas() {
        assertThat(violations(2, "full stop [1, 2, 3] with pauses of 12 s", Fault.OLD_DISK))
                .contains(Violation.Kind.LOSS);
    }

    private static Set<Violation.Kind> violations(int minInsyncReplicas, String operation, Fault fault) {
        return Scenario.withEachFault(new Scenario.Setup(1, true, minInsyncReplicas), Operation.named(operation))
                .stream()
                .filter(scenario -> scenario.faults().getFirst().fault() == fault)
                .flatMap(scenario -> scenario.run().stream())
                .map(Scenario.Failure::kind)
                .collect(Collectors.toSet());
    }
}
