package io.barnabas.chaos.rules.everything;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RedriveCountsTest {
    private static List<String> violations(int lettersBefore, int queued, int lettersAfter) {
        return new RedriveCounts(Map.of("job", lettersBefore), Map.of("job", queued), Map.of("job", lettersAfter))
                .violations(Set.of("job"));
    }

    @Test
    void eachLetterMustBeRedrivenOnce() {
        assertThat(violations(2, 3, 2)).isEmpty();
        assertThat(violations(2, 2, 2)).hasSize(1);
        assertThat(violations(2, 4, 2)).containsExactly("job has 2 dead letters, and was redriven 3 times");
    }

    @Test
    void aRejectedJobMustHaveALetter() {
        assertThat(violations(0, 1, 0)).hasSize(1);
    }

    @Test
    void aLetterThatArrivesDuringTheRedriveMayBeLeft() {
        assertThat(violations(1, 2, 2)).isEmpty();
        assertThat(violations(1, 3, 2)).isEmpty();
    }
}
