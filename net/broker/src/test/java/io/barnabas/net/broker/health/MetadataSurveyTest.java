package io.barnabas.net.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.common.text.CatchUp;
import org.junit.jupiter.api.Test;

class MetadataSurveyTest {

    private static Finding after(long gainedBytes) {
        return MetadataSurvey.finding(4, new CatchUp.Trend(60 << 20, gainedBytes, 20_000));
    }

    @Test
    void aNodeThatGainsIsANoteWithTheTimeLeft() {
        assertThat(after(10 << 20).severity()).isEqualTo(Severity.OK);
        assertThat(after(10 << 20).text()).startsWith("Node 4 is fetching").containsPattern("about 2 min.* left");
    }

    @Test
    void aGrowingGapIsAWarning() {
        assertThat(after(-1).severity()).isEqualTo(Severity.WARNING);
        assertThat(after(-1).text()).endsWith("the gap is growing.");
    }
}
