package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.QuorumSurvey.Answer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuorumSurveyTest {

    private static final Set<Integer> THREE = Set.of(1, 2, 3);
    private static final Answer SILENT = new Answer.Silent("connection refused", false);
    private static final Answer LOG = holds(4, 100);

    private static Answer holds(long term, long index) {
        return new Answer.Holds(term, index, Optional.empty());
    }

    private static Optional<String> objection(int self, Set<Integer> voters, Map<Integer, Answer> answers) {
        return new QuorumSurvey(self, voters, Set.of(), new TreeMap<>(answers)).objection();
    }

    @Test
    void onlyVotersWithMetadataCountTowardsAMajority() {
        assertThat(objection(1, THREE, Map.of(1, LOG, 2, LOG, 3, SILENT)))
                .get()
                .asString()
                .contains("[1, 2]");
        assertThat(objection(1, THREE, Map.of(1, LOG, 2, new Answer.Empty(), 3, SILENT, 4, LOG)))
                .isEmpty();
        assertThat(objection(1, Set.of(1), Map.of(1, LOG))).get().asString().contains("needs no recovery");
        assertThat(objection(4, Set.of(1), Map.of(1, SILENT, 4, LOG))).isEmpty();
        assertThat(objection(1, Set.of(1, 2), Map.of(1, LOG, 2, SILENT))).isEmpty();
    }

    @Test
    void aCopyContinuesOnlyIfNoOtherNodeMayHaveNewerMetadata() {
        assertThat(objectionToCopy(Set.of(1), SILENT)).isEmpty();
        assertThat(objectionToCopy(Set.of(1), LOG)).isPresent();
        assertThat(objectionToCopy(Set.of(1, 2), SILENT)).isPresent();
    }

    private static Optional<String> objectionToCopy(Set<Integer> voters, Answer second) {
        return new QuorumSurvey(1, voters, Set.of(), new TreeMap<>(Map.of(1, LOG, 2, second))).objectionToCopy();
    }

    @Test
    void aChangeOfVotersNeedsBothMajorities() {
        TreeMap<Integer, Answer> answers = new TreeMap<>(Map.of(1, LOG, 2, SILENT, 3, SILENT, 4, LOG));
        assertThat(new QuorumSurvey(1, Set.of(1, 2, 4), THREE, answers).objection())
                .isEmpty();
        answers.put(2, LOG);
        assertThat(new QuorumSurvey(1, Set.of(1, 2, 4), THREE, answers).objection())
                .isPresent();
    }

    @Test
    void aLeaderThatOnlyAnotherNodeReachesCounts() {
        assertThat(objection(1, THREE, Map.of(1, LOG, 2, SILENT, 4, new Answer.Holds(4, 1, Optional.of(2)))))
                .get()
                .asString()
                .contains("has a leader, node 2");
    }

    @Test
    void theLaterTermWinsOverTheLongerLogAndEqualLogsMayBothRecover() {
        Map<Integer, Answer> answers = Map.of(1, holds(4, 900), 4, holds(5, 100), 5, holds(5, 100));
        assertThat(objection(1, THREE, answers)).get().asString().contains("node 4 has newer metadata");
        assertThat(objection(4, THREE, answers)).isEmpty();
        assertThat(objection(5, THREE, answers)).isEmpty();
    }
}
