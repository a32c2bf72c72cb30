package io.barnabas.cli.partition.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MoveTargetsTest {

    private static MoveTargets ofTopic(Integer... nodes) {
        return new MoveTargets(List.of(nodes), true);
    }

    @Test
    void thePartitionsOfATopicTakeTurnsAsPreferredLeader() {
        assertThat(IntStream.range(0, 4).mapToObj(ofTopic(5, 2, 3)::of))
                .containsExactly(List.of(5, 2, 3), List.of(2, 3, 5), List.of(3, 5, 2), List.of(5, 2, 3));
    }

    @Test
    void aNamedPartitionGetsTheListAsItIs() {
        assertThat(new MoveTargets(List.of(5, 2, 3), false).of(1)).containsExactly(5, 2, 3);
    }

    @Test
    void onlyNewReplicasNeedANodeThatTakesThem() {
        Set<Integer> registered = Set.of(1, 2, 3);
        Set<Integer> decommissioned = Set.of(3);

        assertThat(ofTopic(2, 3, 4).validationError(List.of(3, 4), registered, decommissioned))
                .isEmpty();
        assertThat(ofTopic(2, 3).validationError(List.of(1), registered, decommissioned))
                .hasValue("node 3 is being decommissioned and cannot take new replicas");
        assertThat(ofTopic(2, 4).validationError(List.of(1), registered, decommissioned))
                .hasValue("node 4 is not registered");
        assertThat(ofTopic(1, 1).validationError(List.of(1), registered, decommissioned))
                .hasValue("the replica list [1, 1] is empty or contains a node twice");
    }

    @Test
    void onlyFewerReplicasAreALoss() {
        assertThat(ofTopic(4, 5).losses(Map.of("a:0", 1, "a:1", 2))).isEmpty();
        assertThat(ofTopic(4, 5).losses(Map.of("a:0", 3, "a:1", 2)))
                .singleElement()
                .asString()
                .contains("a:0 from 3 to 2")
                .doesNotContain("a:1");
    }
}
