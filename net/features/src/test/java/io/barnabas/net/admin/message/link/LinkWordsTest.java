package io.barnabas.net.admin.message.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.copy.link.status.rules.GapProblems;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkWordsTest {

    @Test
    void aReverseAdvisesDeletingADivergedTopicOnTheOldCluster() {
        var diverged = GapProblems.DIVERGED;
        var problem = new LinkStatus.Problem(diverged.kind(), diverged.text(), diverged.advice(), List.of("t:0"));

        assertThat(LinkWords.ofOldCluster(problem))
                .contains("'barnabas topic delete TOPIC' on the old cluster")
                .doesNotContain(" here");
    }
}
