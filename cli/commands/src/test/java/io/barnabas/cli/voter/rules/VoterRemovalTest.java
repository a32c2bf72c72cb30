package io.barnabas.cli.voter.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VoterRemovalTest {

    private static final List<Integer> THREE = List.of(1, 2, 3);

    @Test
    void theOtherVotersNeedALiveMajority() {
        assertThat(new VoterRemoval(3, THREE, Set.of(1, 2)).validationError()).isEmpty();
        assertThat(new VoterRemoval(3, THREE, Set.of(1, 3)).validationError().orElseThrow())
                .contains("would be [1, 2], of which only [1] are live");
    }

    @Test
    void theConsequenceCountsTheFailuresThatAreTolerated() {
        assertThat(new VoterRemoval(3, THREE, Set.of(1, 2, 3)).consequence())
                .contains("[1, 2]", "stops if one more of them fails; it currently tolerates 1");
        assertThat(new VoterRemoval(4, List.of(1, 2, 3, 4), Set.of(1, 2, 3)).consequence())
                .contains("tolerates 1 more failure; it currently tolerates 0");
    }
}
