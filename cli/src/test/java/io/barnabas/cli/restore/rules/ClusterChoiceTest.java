package io.barnabas.cli.restore.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterChoiceTest {

    private static final ClusterChoice.Candidate OWN = new ClusterChoice.Candidate("own", true, false, true, false);
    private static final ClusterChoice.Candidate LOST = new ClusterChoice.Candidate("lost", false, false, true, false);

    @Test
    void aTopicComesFromTheClusterItselfAndAWholeClusterFromTheOther() {
        assertThat(ClusterChoice.of(List.of(LOST, OWN), false)).contains("own");
        assertThat(ClusterChoice.of(List.of(LOST, OWN), true)).contains("lost");
    }

    @Test
    void aClusterThatLacksWhatIsWantedIsPassedOver() {
        assertThat(ClusterChoice.of(
                        List.of(LOST, new ClusterChoice.Candidate("own", true, false, false, false)), false))
                .contains("lost");
    }

    @Test
    void anUnfinishedCopyGoesOnFromWhereItBegan() {
        assertThat(ClusterChoice.of(List.of(OWN, new ClusterChoice.Candidate("lost", false, true, true, false)), false))
                .contains("lost");
    }

    @Test
    void betweenTwoOthersTheUserChooses() {
        assertThat(ClusterChoice.of(
                        List.of(OWN, LOST, new ClusterChoice.Candidate("third", false, false, true, false)), true))
                .isEmpty();
    }

    @Test
    void aNeighborsTopicIsTakenOnlyToResumeARestore() {
        ClusterChoice.Candidate lacking = new ClusterChoice.Candidate("own", true, false, false, false);

        assertThat(ClusterChoice.of(
                        List.of(lacking, new ClusterChoice.Candidate("staging", false, false, true, true)), false))
                .isEmpty();
        assertThat(ClusterChoice.of(
                        List.of(lacking, new ClusterChoice.Candidate("staging", false, true, true, true)), false))
                .contains("staging");
    }
}
