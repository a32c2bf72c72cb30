package io.barnabas.net.feature.balance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.NodeOverrides;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One of three voters is decommissioned right after node 4 has joined, which has not caught up yet. */
class VoterSuccessionTest {

    private final ModelCluster cluster = new ModelCluster().nodes(1, 2, 3);

    @BeforeEach
    void joinAndDecommission() {
        cluster.apply(new MetadataCommand.RegisterNode(
                "cluster", 4, new UUID(1, 4), List.of(), "m", "p", Optional.empty(), new UUID(0, 4)));
        cluster.capacities.put(4, ModelCluster.GB);
        cluster.set(1, NodeOverrides.DECOMMISSIONED, "true");
    }

    private Optional<VoterRule.Change> next() {
        return VoterRule.next(cluster.input(), Set.of(1, 2, 3));
    }

    private static VoterRule.Change handsOverTo(Optional<Integer> successor) {
        return new VoterRule.Change(successor, Optional.of(1), "node 1 is decommissioned");
    }

    @Test
    void itKeepsItsVoteUntilTheNewNodeCanTakeIt() {
        assertThat(next()).isEmpty();

        cluster.apply(new MetadataCommand.NodeCaughtUp(
                4, cluster.image.node(4).orElseThrow().epoch()));
        assertThat(next()).contains(handsOverTo(Optional.of(4)));
    }

    @Test
    void itDoesNotWaitForEver() {
        cluster.after(VoterRule.SUCCESSOR_WAIT_MS);
        assertThat(next()).contains(handsOverTo(Optional.empty()));
    }

    @Test
    void itDoesNotWaitForANodeThatIsDown() {
        cluster.kill(4);
        assertThat(next()).contains(handsOverTo(Optional.empty()));
    }

    @Test
    void itDoesNotWaitWhenItIsDownItself() {
        cluster.kill(1);
        assertThat(next()).contains(handsOverTo(Optional.empty()));
    }
}
