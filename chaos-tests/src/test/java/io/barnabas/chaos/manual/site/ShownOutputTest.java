package io.barnabas.chaos.manual.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ShownOutputTest {

    @Test
    void timesSizesIdsAndSpacingMayDiffer() {
        ShownOutput shown = new ShownOutput("""
                cluster  q1Sh-9_ISia_zwGINzRvyQ
                ...
                restored 3 records (1.2 KiB) in 0.4 s ... 2026-01-02T03:04:05Z
                """);

        assertThat(shown.missingFrom("""
                cluster MkU3OEVBNTcwNTJENDM2Qk
                another line
                restored 3 records (980 B) in 950 ms up to 2027-11-12T13:14:15.160Z
                """)).isEmpty();
    }

    @Test
    void anotherWordNumberOrOrderIsFound() {
        ShownOutput shown = new ShownOutput("node 2 is down\n0 records lost\n");

        assertThat(shown.missingFrom("node 2 is up\n0 records lost")).contains("node 2 is down");
        assertThat(shown.missingFrom("node 2 is down\n5 records lost")).contains("0 records lost");
        assertThat(shown.missingFrom("0 records lost\nnode 2 is down")).contains("0 records lost");
        assertThat(shown.missingFrom("node 2 is down for good\n0 records lost")).contains("node 2 is down");
        assertThat(shown.asExample().missingFrom("node 3 is down\n5 records lost"))
                .isEmpty();
    }

    @Test
    void onlyTheMarkedNumbersMayDiffer() {
        ShownOutput table = new ShownOutput("orders  leader 2  3 replicas\nvisits  leader 1  3 replicas");
        ShownOutput shown = table.varying("leader # 3");

        assertThat(shown.missingFrom("orders leader 12 3 replicas\nvisits leader 2 3 replicas"))
                .isEmpty();
        assertThat(shown.missingFrom("orders leader 2 3 replicas\nvisits leader 1 2 replicas"))
                .contains("visits leader # 3 replicas");
        assertThat(shown.missingFrom("orders leader none 3 replicas")).contains("orders leader # 3 replicas");
        assertThatThrownBy(() -> table.varying("follower #")).hasMessageContaining("marks no number");
    }
}
